import { expect, test } from 'vitest'
import { CHAINS } from '../../../protocol/delivery/workflows.fixture'
import { idOf } from '../../testing/stand-ins.fixture'
import { describeRecoveredCall } from './call-item'

test.each([
  ['that was not delivered', {}, /It has not been delivered\.$/, /^Once the report has expired/],
  ['whose chain is down', { problem: 'It is down.' }, /cannot be checked: It is down\.$/, /^Once the report has expired/],
  ['whose slot is taken', { failure: { message: 'It differs.', remedy: 'Look.' } }, /It differs\.$/, /^Look\..*declare the call unpaid/],
])('the item of a recovered call %s', async (_, given, reason, remedy) => {
  const call = {
    chain: CHAINS.A,
    kind: 'stateful',
    payload: '0x12',
    report: { deployment: idOf(1) },
    run: { triggerKey: 'key', dueMs: 0, input: null },
  }
  const { item } = await describeRecoveredCall({}, { call, isCounted: true }, { version: 1, atMs: 0, ...given })
  expect(item).toMatchObject({ canRetry: true, reason: expect.stringMatching(reason), remedy: expect.stringMatching(remedy) })
})
