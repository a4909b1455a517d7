import { Fault } from '../../../bricks/kit'
import type { Hex } from '../../../bricks/kit/chains/hex'
import { OUTCOME_SLOT } from '../attest/attestation'
import type { EnclavePolicy } from '../deploy/enclave-policy'
import { quorumOf } from '../deploy/quorum'
import { checkEnclave, describeRating, type VerifyQuote } from '../enclave/check-enclave'
import type { EvidenceEnclave } from '../enclave/claim'
import type { Evidence } from './evidence'
import { labelIn, operatorsIn } from './evidence-members'

/** Returns the enclave policy in a run’s signed terms. */
export function policyIn({ deployment: { signedAct } }: Evidence): EnclavePolicy | undefined {
  return 'terms' in signedAct.act ? signedAct.act.terms.enclave : undefined
}

export const enclavesIn = (evidence: Evidence): EvidenceEnclave[] | undefined => ('enclaves' in evidence ? evidence.enclaves : undefined)

/** Checks that a node’s stored quote meets a policy. @throws {Fault} `enclave_missing`, `enclave_collateral`, and those of `checkEnclave`. */
export function checkStoredQuote({ operator, claim, collateral }: EvidenceEnclave, policy: EnclavePolicy, verifyQuote: VerifyQuote) {
  if (!claim) throw new Fault('enclave_missing', 'The installation had no quote of this node.', { remedy: 'Ask its operator why.' })
  if (!collateral)
    throw new Fault('enclave_collateral', 'The installation had not been able to fetch Intel’s collateral for this quote yet.', {
      remedy: 'Download the evidence again later. If that does not help, its admin finds the reason in the engine’s log.',
    })
  const verified = verifyQuote(claim.quote, collateral, 'issued')
  return { verified, program: checkEnclave(verified, operator, claim, policy) }
}

type QuotedRun = Pick<Evidence, 'committee' | 'observations' | 'agreement' | 'attestations'> & { enclaves?: readonly EvidenceEnclave[] }

/**
 * Checks that the signers of each attested slot include a quorum of nodes that meet the policy, so that one faulty node cannot invalidate
 * a run. Each quote is verified as of its collateral’s date, because evidence outlives collateral. A rating below `UpToDate` is reported,
 * and still counts. `summary` says how many nodes met the policy, and why each of the others did not.
 */
export function judgeQuotes(run: QuotedRun, policy: EnclavePolicy, verifyQuote: VerifyQuote): { ok: boolean; summary: string } {
  const { enclaves = [] } = run
  const met = new Set<Hex>()
  const namesByFinding = new Map<string, string[]>()
  const failures: string[] = []
  let outdated = 0
  for (const { operator, claim, collateral } of enclaves)
    try {
      const { verified, program } = checkStoredQuote({ operator, claim, collateral }, policy, verifyQuote)
      const finding = `Program ${program}, in a TDX machine that Intel rated ${describeRating(verified)}, reported the key of`
      const name = operatorsIn(run)?.find(({ address }) => address === operator)?.name ?? operator
      namesByFinding.set(finding, [...(namesByFinding.get(finding) ?? []), name])
      met.add(operator)
      if (verified.status !== 'UpToDate') outdated++
    } catch (error) {
      const { code, message, remedy } = Fault.from(error)
      failures.push(`NOT shown for ${labelIn(run, operator)}, ${code}: ${message}${claim && !collateral ? ` ${remedy}` : ''}`)
    }
  const { ok, text } = judgeQuorums(run, met)
  const count = `${met.size} of the ${enclaves.length} that took part${outdated > 0 ? `, ${outdated} of them NOT up to date` : ''}.`
  const findings = [...namesByFinding].map(([finding, names]) => `${finding} ${names.join(', ')}.`)
  return { ok, summary: [count, text, ...failures, ...findings].join(' ') }
}

function judgeQuorums({ committee, observations, agreement, attestations }: QuotedRun, met: ReadonlySet<Hex>) {
  const { q } = quorumOf(committee.members.length)
  const countMet = (nodes: Iterable<Hex>) => [...nodes].filter((node) => met.has(node)).length
  const signersBySlot = new Map<number, Set<Hex>>()
  for (const { slot, worker } of attestations) signersBySlot.set(slot, (signersBySlot.get(slot) ?? new Set<Hex>()).add(worker))
  const attested = [...signersBySlot].filter(([, signers]) => signers.size >= q)
  for (const [slot, signers] of attested)
    if (countMet(signers) < q) {
      const subject = slot === OUTCOME_SLOT ? 'the outcome' : `slot ${slot}`
      return { ok: false, text: `They gave ${countMet(signers)} of the signatures over ${subject}, and ${q} are needed.` }
    }
  if (attested.length > 0) return { ok: true, text: `At least a quorum of them, ${q}, signed everything that was attested.` }
  if (!agreement) return { ok: true, text: 'Nothing was agreed or attested.' }
  // Anyone can remove attestations from a file, so an agreement without them must not pass unchecked.
  const observers = countMet(new Set(observations.map(({ observation }) => observation.body.worker)))
  return { ok: observers >= q, text: `Nothing was attested. They made ${observers} of the observations, and the quorum is ${q}.` }
}
