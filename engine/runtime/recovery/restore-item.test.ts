import { zeroHash } from 'viem'
import { expect, test, vi } from 'vitest'
import { catalogue } from '../../analysis/backtest/workflows.fixture'
import { bundleOf, graphOf } from '../../analysis/rehearse/record.fixture'
import { workflowOf } from '../../protocol/delivery/workflows.fixture'
import * as due from '../../protocol/schedule/due'
import { restoreItemRun } from './restore-item'

function reasonOf(nodes, wires: string) {
  const hook = ['webhook', { trustGateway: true, payload: 'fields', fields: { price: 'decimal' }, sample: '{"price":"7"}' }]
  const { content } = bundleOf(graphOf({ hook, feed: ['feed-write'], ...nodes }, wires))
  const place = { deployment: `0x${'11'.repeat(32)}`, version: 1, name: 'restore', atMs: 2_000 }
  return restoreItemRun(place, content, catalogue, { backupMs: 1_000 }).openItems[0].reason
}

test('the item of a restore says that a feed behind Deviation can be set back', () => {
  expect(reasonOf({ gate: ['deviation'] }, 'hook.price>gate.value gate.value>feed.value gate.pass>feed.run')).toContain('set its feed back')
  expect(reasonOf({}, 'hook.price>feed.value')).not.toContain('set its feed back')
})

const [SCHEDULED, MANUAL] = [{ next: () => 5 }, { next: () => null }]
const queue = { sinceMs: 0, failures: '' }

test.each([
  ['interval feed', SCHEDULED, undefined, undefined],
  ['interval call', SCHEDULED, undefined, undefined],
  ['interval feed', MANUAL, undefined, undefined],
  ['interval call', MANUAL, undefined, /Runs that you started/],
  ['interval call', { ...MANUAL, watch: {} }, undefined, undefined],
  ['form feed', { ...MANUAL, form: {} }, undefined, /Runs that you started/],
  ['interval notify', SCHEDULED, undefined, /may not have sent their messages/],
  ['interval read-latest dedupe call', SCHEDULED, undefined, /only if the source still shows/],
  ['interval read-latest dedupe call', SCHEDULED, queue, undefined],
  ['interval read-latest dedupe feed', SCHEDULED, undefined, undefined],
  ['interval read-latest call', SCHEDULED, undefined, undefined],
  ['interval dedupe call', SCHEDULED, undefined, undefined],
])('the item of a restored “%s” with the trigger %o and the nodes’ queue %j', (text, trigger, queue, reason) => {
  vi.spyOn(due, 'triggerOf').mockReturnValue(trigger)
  const place = { deployment: zeroHash, version: 1, name: 'restore', atMs: 2_000 }
  const run = restoreItemRun(place, workflowOf(text).content, catalogue, { backupMs: 1_000, queue })
  expect(run?.openItems[0].reason).toEqual(reason && expect.stringMatching(reason))
})
