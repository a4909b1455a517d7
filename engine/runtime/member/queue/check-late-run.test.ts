import { zeroHash } from 'viem'
import { expect, test, vi } from 'vitest'
import { OUTCOME_SLOT } from '../../../protocol/attest/attestation'
import { runIdOf } from '../../../protocol/observe/witness'
import { replacedRunBindingOf } from '../../../protocol/paydays/late-run'
import * as owed from '../../../protocol/paydays/owed-writes'
import * as targetReader from '../../runs/target-reader'
import { ACCEPTED, verdictOf } from '../fake-deps.fixture'
import { checkLateRun } from './check-late-run'

const [FIRST, SECOND] = ['payday', 'payday:retry1'].map((key) => runIdOf(zeroHash, key))
const task = {
  run: { triggerKey: 'payday:retry2' },
  deployment: { id: zeroHash },
  worker: {},
  prepared: { targets: { feed: [{ feed: true }] } },
}

async function check({ node = 'plain', signed = {}, delivered }) {
  vi.spyOn(owed, 'owedWritesOf').mockReturnValue([
    { node: 'keyed', account: { ids: {} } },
    { node: 'plain', account: {} },
  ])
  vi.spyOn(targetReader, 'targetReaderOf').mockReturnValue({ isDelivered: async ({ run }) => run === delivered })
  const sign = vi.fn(async (run) => ({ standing: (signed[run] ?? []).map((slot) => ({ slot })) }))
  const outcome = { reports: [{ node, targetIndex: 0, report: {} }] }
  const verdict = await verdictOf(checkLateRun(task, { bundle: {}, outcome }, { journal: { sign }, clock: { nowMs: () => 0 } }))
  return { verdict, bindings: sign.mock.calls.map(([, , binding]) => binding) }
}

test.each([
  ['an attempt without reports', { signed: { [FIRST]: [OUTCOME_SLOT] } }, ACCEPTED],
  ['a signed call', { signed: { [FIRST]: [0] } }, `This worker has signed the same payday in run ${FIRST}.`],
  ['a signed late run', { signed: { [SECOND]: [OUTCOME_SLOT, 0] } }, `This worker has signed the same payday in run ${SECOND}.`],
  ['another committee’s call', { delivered: SECOND }, `Run ${SECOND} has already made a call of this payday.`],
  ['a call that its id protects', { node: 'keyed', signed: { [FIRST]: [0] }, delivered: FIRST }, ACCEPTED],
  ['a feed’s write', { node: 'feed', signed: { [FIRST]: [0] }, delivered: FIRST }, ACCEPTED],
])('the verdict on a late run after %s', async (_, given, verdict) => {
  expect((await check(given)).verdict).toBe(verdict)
})

test('a member that accepts a late run binds its journal for every earlier attempt', async () => {
  expect(await check({})).toEqual({ verdict: ACCEPTED, bindings: [FIRST, SECOND].map(replacedRunBindingOf) })
})
