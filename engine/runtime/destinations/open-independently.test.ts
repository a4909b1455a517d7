import { expect, test } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { createManualClock } from '../testing/test-clock.fixture'
import { openIndependently } from './open-independently'

const works = async () => 'open'
const hangs = () => new Promise(() => {})
const fails = (code: string) => () => Promise.reject(new Fault(code, 'It failed.', { remedy: 'Fix it.' }))

/** Returns what a run has after `ms`: its chains’ results, a fault’s code, or `waiting`. */
async function outcomeAfter(ms, opens, { canPredict = true, deps = { clock: createManualClock(0) } } = {}) {
  const predict = async () => (canPredict ? 'predicted' : undefined)
  const opening = openIndependently(
    deps,
    opens.map((open, at) => ({ key: String(at), open, predict })),
  ).catch(({ code }) => code)
  await new Promise(setImmediate)
  await deps.clock.advance(ms)
  return Promise.race([opening, new Promise(setImmediate).then(() => 'waiting')])
}

test.each([
  ['goes on without a chain that fails', [fails('chain_unreachable'), works], ['predicted', 'open']],
  ['fails if all of its chains do', [fails('set_unvouched'), fails('chain_unreachable')], 'set_unvouched'],
  ['fails if any chain shows that another copy is running', [works, fails('original_runs')], 'original_runs'],
])('a run %s', async (_, opens, outcome) => {
  expect(await outcomeAfter(0, opens)).toEqual(outcome)
})

test('a chain that hangs delays one run by two seconds, and no other until it has recovered', async () => {
  const deps = { clock: createManualClock(0) }
  expect(await outcomeAfter(2_000, [works, hangs], { deps })).toEqual(['open', 'predicted'])
  expect(await outcomeAfter(0, [works, hangs], { deps })).toEqual(['open', 'predicted'])
  expect(await outcomeAfter(0, [works, works], { deps })).toEqual(['open', 'open'])
  expect(await outcomeAfter(1_999, [works, hangs], { deps })).toBe('waiting')
})

test('a run depends on a chain that has no prediction', async () => {
  expect(await outcomeAfter(60_000, [works, hangs], { canPredict: false })).toBe('waiting')
  expect(await outcomeAfter(0, [works, fails('account_opening')], { canPredict: false })).toBe('account_opening')
})
