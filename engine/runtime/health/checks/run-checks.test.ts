import { expect, test, vi } from 'vitest'
import { NODE_DOWN } from '../../testing/stand-ins.fixture'
import { runChecks } from './run-checks'

const problemOf = (cause, change) => ({ cause, subject: cause, chain: 'A', check: 'funds', sinceMs: 5, ...change })
const [low, failed] = [problemOf('relayer_low'), problemOf('check_failed', { subject: '(check) funds A' })]
const [finds, fails] = [
  (...causes) =>
    () =>
      causes.map((cause) => ({ cause, subject: cause })),
  () => Promise.reject(NODE_DOWN),
]
const hangs = () => new Promise(() => {})

/** Runs a check at time 9. A reading that has not ended at once times out. */
async function run(scope, checked, plan) {
  const store = { saveCheckedProblems: vi.fn() }
  const clock = { nowMs: () => 9, monotonicMs: () => 0, sleep: () => new Promise((resolve) => setImmediate(resolve)) }
  const found = await runChecks({ store, clock }, [{ name: 'funds', plan }], [{ id: 'one', checked }], scope)
  const problems = found.get('one').map(({ cause, sinceMs }) => `${cause} ${sinceMs}`)
  return { problems, isSaved: store.saveCheckedProblems.mock.lastCall?.[0].length === 1 }
}

test.each([
  ['a scan dates a new problem', 'full', [], finds('relayer_low'), ['relayer_low 9'], true],
  ['a page neither dates nor stores it', 'page', [], finds('relayer_low'), ['relayer_low null'], false],
  ['a known problem keeps its time', 'quick', [low], finds('relayer_low'), ['relayer_low 5'], true],
  ['a problem that has ended is cleared', 'full', [low, failed], finds(), [], true],
  ['a healthy deployment is not written', 'full', [], finds(), [], false],
  ['the problems of other checks stay', 'page', [problemOf('source_gone', { check: 'sources' })], finds(), ['source_gone 5'], false],
  ['a scan that fails keeps the problem, and says so', 'full', [low], fails, ['check_failed 9', 'relayer_low 5'], true],
  ['so does one that times out', 'full', [low], hangs, ['check_failed 9', 'relayer_low 5'], true],
  ['a second failure is not added', 'full', [failed], fails, ['check_failed 5'], true],
  ['a page that fails shows what is stored', 'page', [low], fails, ['relayer_low 5'], false],
  ['a reading does not get the problems of another chain', 'full', [{ ...low, chain: 'B' }], (previous) => previous, [], true],
])('%s', async (_, scope, checked, read, problems, isSaved) => {
  expect(await run(scope, checked, async () => [{ ids: ['one'], chain: 'A', read }])).toEqual({ problems, isSaved })
})

test('a check that cannot be planned keeps its problems', async () => {
  expect((await run('full', [low], fails)).problems).toEqual(['check_failed 9', 'relayer_low 5'])
})
