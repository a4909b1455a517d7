import { expect, test, vi } from 'vitest'
import * as fence from '../fence/check-calls'
import * as advance from '../runs/advance'
import * as finish from '../runs/finish'
import * as policy from '../runs/policy'
import * as adopt from './adopt-delivery'
import { cancelHeldRun, withoutHeldCalls } from './hold-calls'

/** `codes` has the hold of each report, or null for one that may be made. */
function setUp(codes, kind = 'message') {
  const holds = codes.flatMap((code, slot) => (code ? [[slot, { code, message: 'Held.', remedy: 'Look.', repeated: [slot] }]] : []))
  vi.spyOn(fence, 'findCallHolds').mockResolvedValue(new Map(holds))
  const matchCalls = vi.spyOn(fence, 'matchCalls').mockResolvedValue()
  return {
    loaded: { run: { kind, prepared: null } },
    outcome: { reports: codes.map((_, slot) => ({ slot })), state: { dedupe: 1 }, stateVersion: 1 },
    matched: () => matchCalls.mock.calls.flatMap(([, , calls]) => calls),
  }
}

const [HELD, REPEATS] = ['calls_held', 'call_repeats']

test.each([
  ['without holds goes on', [null], {}, [], []],
  ['with a held call and a feed goes on', [HELD, null], {}, [], []],
  ['with a repeated call and a new one goes on', [REPEATS, null], {}, [], []],
  ['of a held message has an item, and keeps the state', [HELD], {}, [[HELD, 'openItems']], []],
  ['of a held schedule has no item', [HELD], { kind: 'schedule' }, [[HELD]], []],
  ['of a held block has no item', [HELD], { kind: 'block' }, [[HELD]], []],
  ['with a repeated and a held call keeps the state', [REPEATS, HELD], {}, [[HELD, 'openItems']], []],
  ['that only repeats stores its state', [REPEATS], { kind: 'schedule' }, [[REPEATS, 'openItems', 'states', 'attestations']], [0]],
  ['whose state is not signed accounts for no call', [REPEATS], { proof: null }, [[REPEATS, 'openItems']], []],
  ['that has already ended accounts for no call', [REPEATS], { isEnded: false }, [[REPEATS, 'openItems', 'states', 'attestations']], []],
])('a run %s', async (_, codes, { kind, proof = [], isEnded = true }, ends, accounted) => {
  const { loaded, outcome, matched } = setUp(codes, kind)
  vi.spyOn(adopt, 'completeStateProof').mockResolvedValue(proof)
  const endRun = vi.spyOn(finish, 'endRun').mockResolvedValue(isEnded)
  expect(await cancelHeldRun({}, loaded, outcome)).toBe(ends.length > 0)
  expect(endRun.mock.calls.map(([, , , { code }, change]) => [code, ...Object.keys(change)])).toEqual(ends)
  expect(matched()).toEqual(accounted)
})

test.each([
  ['signed', [1]],
  ['final', []],
])('only the held reports fail, and with a state that is stored when %s they account for %j', async (stateStoredAt, accounted) => {
  const { loaded, outcome, matched } = setUp([null, REPEATS])
  vi.spyOn(policy, 'policyOfRun').mockReturnValue({})
  vi.spyOn(policy, 'ruleOf').mockReturnValue({ stateStoredAt })
  const advanceRun = vi.spyOn(advance, 'advanceRun').mockResolvedValue(true)
  const unsent = outcome.reports.map((report) => ({ report }))
  expect(await withoutHeldCalls({}, loaded, outcome, unsent)).toEqual([unsent[0]])
  expect(advanceRun.mock.calls[0][1].events).toMatchObject([{ type: 'settlement.failed', data: { slot: 1, code: REPEATS, sent: false } }])
  expect(matched()).toEqual(accounted)
})
