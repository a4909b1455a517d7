import { expect, test } from 'vitest'
import { catalogue } from '../../protocol/delivery/workflows.fixture'
import { idOf } from '../testing/stand-ins.fixture'
import { describeMissedPayday } from './payday-item'
import { rentBundle } from './rent.fixture'

test.each([
  ['that is unpaid', {}, /“Rent” .* has not been made\. The deployment was paused/, /Pay now/, true],
  ['whose chain is down', { problem: 'It is down.' }, /may not have been made.*It is down/, /Pay now/, true],
  ['whose run has failed', { run: { reason: 'The source failed.' } }, /not been made\. The source failed\.$/, /Pay now/, true],
  [
    'that no late run may pay',
    { run: {}, signed: [{ slot: 0 }] },
    /has not been made/,
    /^Workers have signed.* could repeat\..*another way/,
    false,
  ],
])('the item of a payday %s', async (_, { problem, run = null, signed = [] }, reason, remedy, canRetry) => {
  const payday = {
    paydayMs: 100,
    triggerKey: 'cron:100',
    run,
    deployment: { id: idOf(1) },
    version: { n: 1 },
    bundle: rentBundle(),
    payments: [{ node: 'pay' }],
  }
  const missed = { cause: 'pause', unpaid: [{ account: { jobName: 'Rent' } }], problem }
  const deps = { catalogue, clock: { nowMs: () => 0 }, store: { drawingText: async () => undefined, attestations: async () => signed } }
  const { item } = await describeMissedPayday(deps, payday, missed)
  expect(item).toMatchObject({ reason: expect.stringMatching(reason), remedy: expect.stringMatching(remedy), canRetry })
})
