import { expect, test } from 'vitest'
import { Fault } from '../../../bricks/kit'
import type { BrickRename } from '../../workflow/upgrade/carry-state'
import type { Warning } from './plan-deployment'
import { refuseHarm } from './refuse-harm'

function remedyFor(code: Warning['code'], remembered: BrickRename[]) {
  const warnings: Warning[] = [{ code, harm: 'state', message: 'A brick loses its state.', remedy: 'Keep the brick.' }]
  try {
    refuseHarm({ warnings, terms: {}, carried: { remembered } }, { mayAbandonFeeds: false, mayDiscardState: false, isStrict: true })
  } catch (error) {
    return Fault.from(error).remedy
  }
  throw new Error('The plan was not refused.')
}

test.each(['state_discarded', 'safe_paid_by_other_job', 'state_restarted'] as const)(
  'the refusal for %s names the remembered renames that --discard-state would drop',
  (code) => {
    expect(remedyFor(code, [{ id: 'once', formerId: 'dedupe' }])).toMatch(
      /“once”.* add --carry-state once=dedupe beside --discard-state\.$/,
    )
    expect(remedyFor(code, [])).toMatch(/anyway, add --discard-state\.$/)
  },
)

const [abandon, discard, strict] = [{ mayAbandonFeeds: true }, { mayDiscardState: true }, { isStrict: true }]

test.each([
  ['feed_left', 'consumers', discard, 'feed_left'],
  ['feed_writer_changed', 'consumers', {}, 'feed_writer_changed'],
  ['feed_left', 'consumers', { ...abandon, ...strict }, 'signed'],
  ['router_moved', 'consumers', {}, 'signed'],
  ['router_moved', 'consumers', { ...abandon, ...discard, ...strict }, 'harm_refused'],
  ['deduplication_changed', 'state', abandon, 'deduplication_changed'],
  ['safe_paid_by_other_job', 'state', abandon, 'safe_paid_by_other_job'],
  ['safe_paid_by_other_job', 'state', { ...discard, ...strict }, 'signed'],
  ['state_restarted', 'state', { ...abandon, ...strict }, 'harm_refused'],
  ['state_reset', 'state', strict, 'signed'],
  ['changeover_final', 'state', strict, 'harm_refused'],
  ['changeover_final', 'state', { ...strict, stateFrom: 0 }, 'signed'],
  ['demo_data', 'data', strict, 'signed'],
])('%s, which harms %s, with %j: %s', async (code, harm, { stateFrom, ...policy }, verdict) => {
  const sign = async () => refuseHarm({ warnings: [{ code, harm }], terms: { stateFrom } }, policy)
  expect(
    await sign()
      .then(() => 'signed')
      .catch((fault) => fault.code),
  ).toBe(verdict)
})

test('--strict offers --discard-state only if that accepts every consequence', () => {
  const warnings = [
    { code: 'state_restarted', harm: 'state' },
    { code: 'router_moved', harm: 'consumers' },
  ]
  expect(() => refuseHarm({ warnings, terms: {} }, strict)).toThrow(
    expect.objectContaining({ remedy: expect.stringMatching(/without --strict\.$/) }),
  )
})
