import { expect, test, vi } from 'vitest'
import * as afterWrite from '../../protocol/attest/after-write'
import * as evaluation from '../../protocol/attest/evaluate-signed'
import * as signatures from '../../protocol/deploy/approvers/signature-features'
import * as format from '../../protocol/record/evidence'
import * as bundles from '../../workflow/bundle/make-bundle'
import { taskOf } from '../member/task.fixture'
import * as states from '../runs/state'
import { collectEvidence } from './evidence'

const task = taskOf('named')

/** Collects the evidence of a run of operators, whose slot 0 has a final transaction. It is not checked against its schema. */
function collect({ act, dueRows, events = [], isPersonal = false, effects = [] }) {
  vi.spyOn(format, 'evidenceSchema', 'get').mockReturnValue({ parse: (evidence) => evidence })
  vi.spyOn(states, 'loadState').mockResolvedValue(task.state)
  vi.spyOn(evaluation, 'evaluateSigned').mockResolvedValue({ reports: [] })
  vi.spyOn(signatures, 'hasLedgerSignature').mockResolvedValue(false)
  vi.spyOn(signatures, 'hasPersonalSignature').mockResolvedValue(isPersonal)
  const store = {
    run: async () => ({ ...task.run, act: act ? { act } : null, prepared: task.prepared, reason: '', clearedMs: null }),
    version: async () => ({ deployment: task.deployment, version: { signedAct: task.signedAct, bundleText: task.bundleText } }),
    recordings: async () => [],
    agreement: async () => ({ set: [], dueRows }),
    attestations: async () => [],
    settlements: async () => [{ slot: 0, status: 'final', txHash: '0xaa', blockNumber: 1n }],
    events: async () => events,
    effects: async () => effects,
  }
  return collectEvidence({ store, chains: new Map(), substrateChains: new Map() }, task.run.id)
}

test.each([
  ['a scheduled run', {}, undefined],
  ['a pay list without a due row', { dueRows: {} }, ['pay-lists']],
  ['a late payday', { act: { action: 'retry', slot: -1, paydayMs: 0 } }, ['late-paydays']],
  ['a call that is declared unpaid', { act: { action: 'run', unpaid: true } }, ['unpaid-calls']],
  ['terms with a personal signature', { isPersonal: true }, ['personal-signatures']],
])('the features that a verifier needs for %s', async (_, given, features) => {
  expect((await collect(given)).features).toEqual(features)
})

test('evidence names the rows that were due', async () => {
  expect((await collect({ dueRows: { pay: [1] } })).run.dueRows).toEqual({ pay: [1] })
})

test.each([
  ['call_differs', 0, ['0 call_differs null']],
  ['call_unverified', 0, ['0 call_unverified null']],
  ['call_differs', 1, ['1 call_differs null', '0 final 0xaa']],
  ['delivery_reverted', 0, ['0 final 0xaa']],
])('the settlements after the failure %s in slot %i', async (code, slot, expected) => {
  const { settlements } = await collect({ events: [{ type: 'settlement.failed', data: { slot, code } }] })
  expect(settlements.map(({ slot, status, txHash }) => `${slot} ${status} ${txHash}`)).toEqual(expected)
})

test('a write without a report counts as awaited if it has a result', async () => {
  const bundle = bundles.readBundle(task.bundleText)
  vi.spyOn(bundles, 'readBundle').mockReturnValue({ ...bundle, content: { ...bundle.content, settlements: [{ outcomePort: 'result' }] } })
  const awaited = vi.spyOn(afterWrite, 'awaitedWrites').mockReturnValue([])
  await collect({ effects: [{ step: 'pay' }] })
  expect(awaited.mock.lastCall[1]).toEqual([{ node: 'pay' }])
})
