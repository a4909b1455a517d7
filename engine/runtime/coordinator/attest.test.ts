import { expect, test, vi } from 'vitest'
import * as outcomes from '../runs/outcome'
import { NODE_DOWN, resultOrCode } from '../testing/stand-ins.fixture'
import * as asking from './ask-members'
import { attest } from './attest'
import * as holds from './hold-calls'
import * as late from './late-message'

test.each([
  ['a new run whose calls are held', true, true, false],
  ['a new run whose calls are not held', true, false, true],
  ['a resumed run, which they may have signed, although its calls are held', false, true, true],
])('whether members are asked to sign %s', async (_, isFresh, isHeld, isAsked) => {
  vi.spyOn(outcomes, 'agreementOf').mockResolvedValue({})
  vi.spyOn(outcomes, 'outcomeOf').mockResolvedValue({})
  vi.spyOn(late, 'cancelLateMessage').mockResolvedValue(false)
  vi.spyOn(holds, 'cancelHeldRun').mockResolvedValue(isHeld)
  vi.spyOn(asking, 'askMembers').mockImplementation(() => {
    throw NODE_DOWN
  })
  const deps = { clock: { nowMs: () => 0 }, store: { attestations: async () => [] } }
  const loaded = { run: { prepared: { committee: { members: [] } } } }
  expect(await resultOrCode(attest(deps, loaded, {}, isFresh))).toBe(isAsked ? NODE_DOWN.code : null)
})
