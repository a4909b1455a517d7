import { canonicalJson } from '../../../bricks/kit'
import type { OwnerAct } from '../../protocol/deploy/act'
import { formatTime } from '../../protocol/deploy/format-time'
import { maxProposalLifeMs } from '../../protocol/deploy/verify-act'
import { withoutSealHashes } from '../../protocol/sealing/ciphertexts'
import type { Client, InputOf, ReplyOf } from '../../sdk/client'
import { EXIT } from '../command'
import type { Signer } from '../deploying/read-key'
import { warnOnFailure } from '../deploying/sender'
import { quoteWord } from '../terminal/quote-word'
import { oneLine } from '../terminal/safe-console'

export type Proposal = ReplyOf<'createProposal'>
type Request = Omit<InputOf<'createProposal'>['body'], 'signed'>

/** The expiry of `nextAction` is up to 6 minutes ahead, and the sum must stay within the limit. */
const EXPIRY_MARGIN_MS = 10 * 60_000

/** Signs an act from `nextAction` with an expiry that leaves approvers the most time. */
export const signProposal = (signer: Signer, act: OwnerAct) =>
  signer.sign({ ...act, expiryMs: act.expiryMs + maxProposalLifeMs(act) - EXPIRY_MARGIN_MS })

/** Whether two acts ask for the same, although they were drafted at different times. */
export function isSameRequest(a: OwnerAct, b: OwnerAct): boolean {
  const requestOf = (act: OwnerAct) => canonicalJson({ ...act, nonce: 0, expiryMs: 0, text: act.text?.name ?? null })
  return requestOf(a) === requestOf(b)
}

/** Proposes an act, unless an open proposal asks for the same. So a CI job can repeat a command, also after a lost reply. */
export async function propose(client: Client, signer: Signer, act: OwnerAct, request: Request = {}): Promise<Proposal> {
  const { proposals = [] } = act.action === 'deploy' ? {} : await client.listProposals({ params: { id: act.deployment } })
  const same = proposals.find(({ signed }) => isSameRequest(signed.act, act))
  if (same) return same
  const created = await client.createProposal({ body: { ...request, signed: signProposal(signer, act) } })
  // Each new seal has a new hash. So a proposal replaces those that differ from it only in secrets that it seals itself, and no other.
  const resealed = request.ciphertexts?.map(({ name }) => name) ?? []
  const withoutNewSeals = (one: OwnerAct): OwnerAct => ('terms' in one ? { ...one, terms: withoutSealHashes(one.terms, resealed) } : one)
  for (const { id, url, signed } of proposals) {
    if (!isSameRequest(withoutNewSeals(signed.act), withoutNewSeals(act))) continue
    const notice = oneLine(`Withdrew the earlier proposal ${url}, because the new one seals ${resealed.join(', ')} again.`)
    const withdrawal = client.withdrawProposal({ params: { id } }).then(() => console.error(notice))
    await warnOnFailure(withdrawal, oneLine(`the earlier proposal ${url} is still open`))
  }
  return created
}

/** Returns a proposal as `--json` prints it. */
export const summarizeProposal = ({ id, url, status, signed, approvers, problem }: Proposal) => ({
  id,
  url,
  action: signed.act.action,
  status,
  approvals: signed.approvals?.length ?? 0,
  threshold: approvers.threshold,
  expiryMs: signed.act.expiryMs,
  problem,
})
export type ProposalSummary = ReturnType<typeof summarizeProposal>

/** Returns the lines that say that a proposal has changed nothing, and how to approve it. */
export function proposalLines({ url, approvals, threshold, expiryMs, problem }: ProposalSummary): string[] {
  const state = problem
    ? `The proposal is approved, but could not be applied: ${problem.message} ${problem.remedy} An approver can try again`
    : `The proposal has ${approvals} of the ${threshold} approvals that it needs. Approvers can sign`
  return [
    `Nothing has changed yet. ${state} until ${formatTime(expiryMs)}, with this link or command:`,
    `  ${url}`,
    `  phat approve ${quoteWord(url)} --key-file KEY`,
  ].map(oneLine)
}

/** Prints that an action waits for its approvers, and returns the exit code. `ok` is false, so that no script takes it for done. */
export function printProposed(proposal: Proposal, json: boolean, fields: object = {}): number {
  const summary = summarizeProposal(proposal)
  console[json ? 'error' : 'log'](proposalLines(summary).join('\n'))
  if (json) console.log(JSON.stringify({ ok: false, ...fields, changed: false, proposal: summary }))
  return EXIT.proposed
}
