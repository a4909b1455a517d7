import { expect, test, vi } from 'vitest'
import * as load from '../runs/load'
import * as outcomes from '../runs/outcome'
import * as uploads from '../runs/precedes-settlement'
import * as results from '../runs/results/write-results'
import * as superseded from '../runs/superseded-effect'
import * as owned from './own-run'
import { resendEffect } from './resend-effect'

test.each([
  ['message', 'effect_failed', 'effect_attempt'],
  ['write', 'effect_failed', 'write_result'],
  ['upload', 'upload_failed', undefined],
])('a run that is reopened for its %s after %s waits for %s', async (step, code, waitsFor) => {
  vi.spyOn(owned, 'loadOwnedRun').mockResolvedValue({ status: 'failed', endedMs: 0, clearedMs: null })
  vi.spyOn(outcomes, 'agreementOf').mockResolvedValue({ nowMs: 0 })
  vi.spyOn(load, 'loadVersion').mockResolvedValue({ terms: { validityMs: 10 } })
  vi.spyOn(results, 'isWriteRow').mockReturnValue(step === 'write')
  vi.spyOn(results, 'loadResultBefore').mockResolvedValue(undefined)
  vi.spyOn(superseded, 'findSupersedingRun').mockResolvedValue(null)
  vi.spyOn(uploads, 'stepsBeforeSettlement').mockReturnValue(['upload'])
  const store = {
    effects: async () => [{ step, status: 'failed' }],
    events: async () => [{ type: 'run.ended', data: { code } }],
    deployment: async () => ({}),
    advance: vi.fn(async () => true),
  }
  expect(await resendEffect({ store, clock: { nowMs: () => 0 } }, '0x', '0x', step)).toBe('settling')
  expect(store.advance.mock.lastCall[0].waitsFor).toBe(waitsFor)
})
