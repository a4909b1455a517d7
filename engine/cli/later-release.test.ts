import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { nodeTaskSchema } from '../adapters/nodes/task-schemas'
import evidence from '../analysis/dry-run/verify/evidence-of-picked-total.json'
import { judgeEvidence } from '../analysis/offences/judge-evidence'
import { findActs } from '../host/node/tell'
import { signedActSchema } from '../protocol/deploy/act'
import { draftTransfer } from '../protocol/deploy/draft-transfer'
import { approverText, ownerText, upgradeFields } from '../sdk/run/acts'
import { findUnknownPart, parseKnown } from '../workflow/bundle/unknown-parts'
import { readProposalFile } from './approving/proposal-file'
import { getOwnDeployment, runningVersion } from './deploying/find-deployment'

const folder = mkdtempSync(path.join(tmpdir(), 'phat-later-'))
afterAll(() => rmSync(folder, { recursive: true }))

const { id, owner, name, signedAct: known } = evidence.deployment
const withAct = (change) => ({ ...known, act: { ...known.act, ...change } })
const withTerms = (change) => withAct({ terms: { ...known.act.terms, ...change } })
const described = (signed, keyChanges?) => ({ id, owner, name, version: 1, versions: [{ n: 1, signed }], keyChanges })
const clientOf = (signed) => ({ getDeployment: async () => described(signed) })
const address = `0x${'11'.repeat(20)}`

function readProposal(content) {
  const file = path.join(folder, 'proposal.json')
  writeFileSync(file, JSON.stringify({ format: 'phat.proposal/1', running: { signedAct: known, keyChanges: [known] }, ...content }))
  return readProposalFile(file)
}

const READERS = {
  'a command that selects by name': (signed) => getOwnDeployment(clientOf(signed), id, owner, { name }),
  'a command that reads key changes': (signed) => runningVersion(described(known, [signed])),
  'a recovery': (signedAct) => draftTransfer({ id, name, signedAct }, { owner }, {}),
  'an approver': (signed) => readProposal({ signed }),
  'phat node tell': async (signed) => findActs([known, signed]),
  'the verifier': (signedAct) => judgeEvidence({ ...evidence, deployment: { ...evidence.deployment, signedAct } }, new Map()),
  actMessage: async ({ act }) => ownerText(act),
  approvalMessage: async ({ act }) => approverText(act),
  upgradeFieldsOf: async (signedAct) => upgradeFields({ signedAct, earlierActs: [] }, { owner, nextNonce: 1 }, {}),
}

describe.each([
  ['terms.timelock', withTerms({ timelock: 1 })],
  ['the feature “lanes”', withTerms({ lane: 1, features: ['lanes'] })],
  ['eip155:1.cap', withTerms({ chains: { 'eip155:1': { controller: address, cap: 1 } } })],
  ['operators.0.weight', withTerms({ committee: { operators: [{ name: 'Ada', address, weight: 2 }] } })],
  ['committee.pool', withTerms({ committee: { pool: address } })],
  ['text.version', withAct({ text: { ...known.act.text, version: 4 } })],
  ['“freeze”', withAct({ action: 'freeze' })],
  [`terms.?[2J${'x'.repeat(20)}`, withTerms({ [`\u001b[2J${'x'.repeat(5000)}`]: 1 })],
])('an act of a later release with %s', (part, signed) => {
  test.each(Object.entries(READERS))('makes %s name it and ask for an upgrade', async (_, read) => {
    const fault = await read(signed).catch((error) => error)
    expect(fault).toMatchObject({ code: 'upgrade_needed', message: expect.stringContaining(part) })
    expect(fault.message.length).toBeLessThan(400)
  })

  test('is named by a node', () => {
    const args = [{ deployment: { id, owner, nonce: 0 }, signedAct: signed, newestAct: known, worker: { address } }]
    const task = { id: '', method: 'recall', args }
    expect(findUnknownPart(nodeTaskSchema.safeParse(task).error.issues, task)).toContain(part)
  })

  test('can still be selected by id, for a pause', async () => {
    expect(await getOwnDeployment(clientOf(signed), id, owner)).toMatchObject({ id })
  })
})

test.each([{ stakePha: 'one' }, { committee: { n: 'four', minConfidence: 1 } }, { committee: { operators: [{}] } }, { committee: {} }])(
  'malformed terms ask for no upgrade: %j',
  (change) => expect(parseKnown(signedActSchema, withTerms(change)).success).toBe(false),
)

test('changed terms are still reported as a mismatch', async () => {
  await expect(runningVersion(described(withTerms({ stakePha: 77 })))).rejects.toMatchObject({ code: 'reply_unexpected' })
})

test.each([
  ['phat.proposal/2', 'upgrade_needed'],
  ['phat.evidence/3', 'proposal_invalid'],
])('a proposal in the format %s gives %s', (format, code) => expect(readProposal({ format })).rejects.toMatchObject({ code }))
