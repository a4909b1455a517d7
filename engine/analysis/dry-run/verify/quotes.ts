import { Fault } from '../../../../bricks/kit'
import {
  checkEnclave,
  describeRating,
  EXPERIMENTAL_NOTE,
  KEY_PROVIDER_NOTES,
  type VerifyQuote,
} from '../../../protocol/enclave/check-enclave'
import type { Evidence } from '../../../protocol/record/evidence'
import { operatorsIn, participantsOf } from '../../../protocol/record/evidence-members'
import { throwDifference } from './replay'

/** Loads the quote verifier. Browsers have none. */
export type LoadQuoteVerifier = () => Promise<VerifyQuote>

export const QUOTES_NOT_CHECKED = 'Quotes not checked: the owner requires nodes in enclaves, and only “phat verify” checks their quotes.'
const UNDATED =
  'A quote has no date, so it shows only that the program once reported the key. Revocations after Intel’s rating are not shown.'

function policyIn({ deployment: { signedAct } }: Evidence) {
  return 'terms' in signedAct.act && 'enclave' in signedAct.act.terms ? signedAct.act.terms.enclave : undefined
}

const enclavesIn = (evidence: Evidence) => ('enclaves' in evidence ? evidence.enclaves : undefined)

/** Whether evidence has quotes, or must have them. */
export const involvesQuotes = (evidence: Evidence): boolean => (policyIn(evidence) ?? enclavesIn(evidence)) !== undefined

/** Says what valid evidence does not prove about enclaves. */
export function quoteLimits(evidence: Evidence, areChecked: boolean): string[] {
  const policy = policyIn(evidence)
  if (!policy) return []
  if (areChecked) return [UNDATED, KEY_PROVIDER_NOTES[policy.keyProvider.name], EXPERIMENTAL_NOTE]
  const isIncomplete = enclavesIn(evidence)?.some(({ claim, collateral }) => !claim || !collateral) ?? true
  return [QUOTES_NOT_CHECKED, ...(isIncomplete ? ['The file lacks a quote, or Intel’s collateral for one, so that check will fail.'] : [])]
}

/**
 * Checks that everybody who observed or signed has a quote that meets the signed policy. Each quote is verified as of its collateral’s
 * date, because evidence outlives collateral. A rating below `UpToDate` is reported, and does not fail the run.
 */
export async function checkQuotes(evidence: Evidence, loadVerifier: LoadQuoteVerifier): Promise<string> {
  const policy = policyIn(evidence) ?? throwDifference('The file has quotes, but the signed terms have no enclave policy.')
  const enclaves = enclavesIn(evidence) ?? []
  if (enclaves.map(({ operator }) => operator).join() !== participantsOf(evidence).join())
    throwDifference('enclaves must list exactly the operators that observed or signed, in ascending order.')
  const verifyQuote = await loadVerifier()
  const namesByFinding = new Map<string, string[]>()
  for (const { operator, claim, collateral } of enclaves) {
    const name = operatorsIn(evidence)?.find(({ address }) => address === operator)?.name ?? operator
    try {
      if (!claim) throw new Fault('enclave_missing', 'The installation had no quote of this node.', { remedy: 'Ask its operator why.' })
      if (!collateral)
        throw new Fault('enclave_collateral', 'The installation had not been able to fetch Intel’s collateral for this quote yet.', {
          remedy: 'Download the evidence again later. If that does not help, its admin finds the reason in the engine’s log.',
        })
      const verified = verifyQuote(claim.quote, collateral, 'issued')
      const program = checkEnclave(verified, operator, claim, policy)
      const warning = verified.status === 'UpToDate' ? '' : ', which is NOT up to date'
      const finding = `Program ${program} in a TDX machine that Intel rated ${describeRating(verified)}${warning}, reported the key of`
      namesByFinding.set(finding, [...(namesByFinding.get(finding) ?? []), name])
    } catch (error) {
      const { code, message, remedy } = Fault.from(error)
      throwDifference(`${name} (${operator}), ${code}: ${message}${claim && !collateral ? ` ${remedy}` : ''}`)
    }
  }
  return [...namesByFinding].map(([finding, names]) => `${finding} ${names.join(', ')}.`).join(' ') || 'No node took part.'
}
