import { expect, test } from 'vitest'
import { OLDEST_NODE_RELEASE } from '../../../protocol/deploy/node-release'
import { committeeCheck } from './committee'

const NOW_MS = 1_000_000
const [gone, restarting, silent] = [{ seenMs: NOW_MS - 90_001 }, { seenMs: NOW_MS - 90_000 }, { missedRuns: 3 }]
const known = { previous: [{ cause: 'committee_degraded', harm: 'Known.' }] }

test.each([
  ['four online', 4, [], {}, []],
  ['one of four offline', 4, [gone], {}, ['A run needs 3, so one more failure stops the deployment.']],
  ['two of four offline', 4, [gone, gone], {}, ['A run needs 3, so no run can succeed.']],
  ['one of seven offline', 7, [gone], {}, []],
  ['two of seven offline', 7, [gone, gone], {}, ['A run needs 5, so one more failure stops the deployment.']],
  ['its only member online', 1, [], {}, []],
  ['one that may be restarting', 4, [restarting], {}, []],
  ['one that was never seen, just after the deployment', 4, [{ seenMs: null }], {}, []],
  ['one that is away again during its alert', 4, [restarting], known, [expect.stringContaining('one more failure')]],
  ['one that has missed three runs', 4, [silent], {}, [expect.stringContaining('one more failure')]],
  ['one that has missed two runs', 4, [{ missedRuns: 2 }], {}, []],
  ['all back, and a good run', 4, [], known, []],
  ['all back, but failing runs', 4, [], { ...known, failures: 1 }, ['ending']],
])('the harm to a committee with %s', async (_, n, changes, { previous = [], failures = 0 }, harms) => {
  const members = Array.from({ length: n }, (_, at) => ({
    deployment: 'one',
    address: at,
    name: `node${at}`,
    seenMs: NOW_MS,
    missedRuns: 0,
    ...changes[at],
  }))
  const store = { committeeMembers: async () => members, saveOperatorCounts() {} }
  const [{ read }] = await committeeCheck.plan({ store, clock: { nowMs: () => NOW_MS } }, [{ id: 'one', failures, changedMs: NOW_MS - 1 }])
  expect(read(previous).map(({ harm, isEnding }) => (isEnding ? 'ending' : harm))).toEqual(harms)
})

test('a node that is too old is named with its version, and its finding does not prolong that of a missing member', async () => {
  const members = ['0.5.0', OLDEST_NODE_RELEASE, null, OLDEST_NODE_RELEASE].map((program, at) => ({
    deployment: 'one',
    address: at,
    name: `node${at}`,
    seenMs: at === 0 ? restarting.seenMs : NOW_MS,
    missedRuns: 0,
    program,
  }))
  const store = { committeeMembers: async () => members, saveOperatorCounts() {} }
  const [{ read }] = await committeeCheck.plan({ store, clock: { nowMs: () => NOW_MS } }, [{ id: 'one', failures: 1, changedMs: 0 }])
  expect(read(read([]))).toMatchObject([{ cause: 'operator_outdated', detail: 'node0 runs 0.5.0.' }])
})
