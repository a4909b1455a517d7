import { expect, test, vi } from 'vitest'
import { catalogue } from '../../protocol/delivery/workflows.fixture'
import * as due from '../../protocol/schedule/due'
import { idOf } from '../testing/stand-ins.fixture'
import * as loadPayday from './load-payday'
import { describeMissedPayday } from './payday-item'

test.each([
  ['that is unpaid', {}, /“Rent” .* has not been made\. The deployment was paused/, /Pay now/, true],
  ['whose chain is down', { problem: 'It is down.' }, /may not have been made.*It is down/, /Pay now/, true],
  ['whose run has failed', { run: { reason: 'The source failed.' } }, /not been made\. The source failed\.$/, /Pay now/, true],
  ['that no late run may pay', { obstacle: 'It would repeat.' }, /has not been made/, /^It would repeat\..*another way/, false],
])('the item of a payday %s', async (_, { problem, run = null, obstacle }, reason, remedy, canRetry) => {
  vi.spyOn(loadPayday, 'explainUnpayable').mockResolvedValue(obstacle)
  vi.spyOn(due, 'triggerOf').mockReturnValue({ input: () => ({}) })
  const payday = {
    paydayMs: 100,
    triggerKey: 'cron:100',
    run,
    deployment: { id: idOf(1) },
    version: { n: 1 },
    bundle: { content: { plan: { steps: [] } } },
  }
  const missed = { cause: 'pause', unpaid: [{ account: { jobName: 'Rent' } }], problem }
  const deps = { catalogue, clock: { nowMs: () => 0 }, store: { drawingText: async () => undefined } }
  const { item } = await describeMissedPayday(deps, payday, missed)
  expect(item).toMatchObject({ reason: expect.stringMatching(reason), remedy: expect.stringMatching(remedy), canRetry })
})
