import { EXPERIMENTAL_NOTE, KEY_PROVIDER_NOTES, type VerifyQuote } from '../../../protocol/enclave/check-enclave'
import type { Evidence } from '../../../protocol/record/evidence'
import { participantsOf } from '../../../protocol/record/evidence-members'
import { enclavesIn, judgeQuotes, policyIn } from '../../../protocol/record/evidence-quotes'
import { throwDifference } from './replay'

/** Loads the quote verifier. Browsers have none. */
export type LoadQuoteVerifier = () => Promise<VerifyQuote>

export const QUOTES_NOT_CHECKED = 'Quotes not checked: the owner requires nodes in enclaves, and only “phat verify” checks their quotes.'
const UNDATED =
  'A quote has no date, so it shows only that the program once reported the key. Revocations after Intel’s rating are not shown.'

/** Whether evidence has quotes, or must have them. */
export const involvesQuotes = (evidence: Evidence): boolean => (policyIn(evidence) ?? enclavesIn(evidence)) !== undefined

/** Says what valid evidence does not prove about enclaves. */
export function quoteLimits(evidence: Evidence, areChecked: boolean): string[] {
  const policy = policyIn(evidence)
  if (!policy) return []
  if (areChecked) return [UNDATED, KEY_PROVIDER_NOTES[policy.keyProvider.name], EXPERIMENTAL_NOTE]
  const isIncomplete = enclavesIn(evidence)?.some(({ claim, collateral }) => !claim || !collateral) ?? true
  return [QUOTES_NOT_CHECKED, ...(isIncomplete ? ['The file lacks a quote, or Intel’s collateral for one, so that check may fail.'] : [])]
}

/** Checks that the file lists everybody who observed or signed, and that a quorum of them meets the signed policy. */
export async function checkQuotes(evidence: Evidence, loadVerifier: LoadQuoteVerifier): Promise<string> {
  const policy = policyIn(evidence) ?? throwDifference('The file has quotes, but the signed terms have no enclave policy.')
  const enclaves = enclavesIn(evidence) ?? []
  if (enclaves.map(({ operator }) => operator).join() !== participantsOf(evidence).join())
    throwDifference('enclaves must list exactly the operators that observed or signed, in ascending order.')
  const { ok, summary } = judgeQuotes(evidence, policy, await loadVerifier())
  return ok ? summary : throwDifference(summary)
}
