import { expect, test } from 'vitest'
import { decodeSafePayload } from '../../../bricks/kit/safe/payload'
import { evaluateTail } from '../../protocol/attest/evaluate-tail'
import { payListGraph, payListSettings, VAULT } from '../../workflow/compile/safe-calls.fixture'
import { checkAgreement } from '../dry-run/verify/replayed'
import { catalogue } from '../stress/stress.fixture'
import { record, TERMS } from './record.fixture'
import { reproduce } from './reproduce'

const rows = ['a', 'b', 'c'].map((id) => ({ id, to: VAULT, amount: '1' }))
const dueRows = { pay: [1] }

/** Records a run in which one of three rows was due. */
async function recordOneDue() {
  const run = await record(payListGraph('https://books.example', payListSettings()), { respond: () => rows })
  const agreement = { ...run.agreement, dueRows }
  const tail = await evaluateTail({ ...run, catalogue, run: run.id, trigger: run.input, validityMs: TERMS.validityMs, agreement })
  return { ...run, agreement, attestations: tail.reports.map(({ digest }) => ({ worker: VAULT, digest })) }
}

test('a rehearsal checks the signatures against the due rows, and compares versions by the whole list', async () => {
  const run = await recordOneDue()
  const { tail } = await reproduce(run, catalogue)
  expect(tail.reports.map(({ payload }) => decodeSafePayload(payload).items.length)).toEqual([3])
  const other = { ...run, agreement: { ...run.agreement, dueRows: { pay: [2] } } }
  await expect(reproduce(other, catalogue)).rejects.toThrow('signed another result')
})

test.each([[{ dueRows }], [{}]])('a verification replays the due rows that its file states: %j', async (stated) => {
  const { bundle, agreement, observations, state, id, input, dueMs } = await recordOneDue()
  const members = agreement.set.map(({ body }) => body.worker)
  const evidence = {
    state,
    committee: { members },
    agreement: { ...agreement, members },
    deployment: { signedAct: { act: {} } },
    observations: observations.map((observation) => ({ observation })),
    run: { id, input, dueMs, end: 'settled', ...stated },
  }
  const replay = { evidence, bundle, catalogue }
  checkAgreement(replay)
  expect(replay.agreement.dueRows).toEqual(stated.dueRows)
})
