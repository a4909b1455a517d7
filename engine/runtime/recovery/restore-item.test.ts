import { zeroHash } from 'viem'
import { expect, test } from 'vitest'
import { catalogue } from '../../analysis/backtest/workflows.fixture'
import { bundleOf, graphOf } from '../../analysis/rehearse/record.fixture'
import { workflowOf } from '../../protocol/delivery/workflows.fixture'
import { findBrick } from '../../workflow/compile/catalogue'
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

const TRIGGER_SETTINGS = { 'new-block': { chain: 'eip155:1' }, form: { fields: { value: 'decimal' } } }
const queue = { sinceMs: 0, failures: '' }

test.each([
  ['interval feed', undefined, undefined],
  ['interval call', undefined, undefined],
  ['manual feed', undefined, undefined],
  ['manual call', undefined, /Runs that you started/],
  ['new-block call', undefined, undefined],
  ['form feed', undefined, /Runs that you started/],
  ['interval notify', undefined, /may not have sent their messages/],
  ['interval read-latest dedupe call', undefined, /only if the source still shows/],
  ['interval read-latest dedupe call', queue, undefined],
  ['interval read-latest dedupe feed', undefined, undefined],
  ['interval read-latest call', undefined, undefined],
  ['interval dedupe call', undefined, undefined],
])('the item of a restored “%s” with the nodes’ queue %j', (text, queue, reason) => {
  const { content } = workflowOf(text)
  const [trigger] = content.plan.steps
  trigger.config = findBrick(catalogue, trigger.brick, trigger.version).config.parse(TRIGGER_SETTINGS[trigger.brick] ?? {})
  const place = { deployment: zeroHash, version: 1, name: 'restore', atMs: 2_000 }
  const run = restoreItemRun(place, content, catalogue, { backupMs: 1_000, queue })
  expect(run?.openItems[0].reason).toEqual(reason && expect.stringMatching(reason))
})
