import {
  listProposedConsequences,
  listReplacementConsequences,
  type ProposedConsequence,
  sharedTexts,
  splitFirstSentence,
} from '@/engine/analysis/consequences'
import { harmOf, type OwnerAct, readBundle } from '@/engine/core'
import { createLruCache, type ProposalView } from '@/engine/server'
import { termsWarnings } from '../deployments/warnings/terms-warnings'
import { installation } from '../installation'

/** The approver’s page polls, and comparing hundreds of feeds takes a while. */
const cache = createLruCache<ProposedConsequence[]>(100)

/** Lists the consequences of a proposed upgrade, with the warnings that its owner had to confirm. */
export function consequencesOf(
  { id, signed: { act } }: ProposalView,
  replaced: OwnerAct,
  { before, after }: Record<'before' | 'after', { bundle: string }>,
): ProposedConsequence[] {
  if (act.action !== 'upgrade' || !('terms' in replaced)) return []
  return cache.once(id, () => {
    const was = { terms: replaced.terms, content: readBundle(before.bundle).content }
    const now = { terms: act.terms, content: readBundle(after.bundle).content }
    const { chains, substrateChains } = installation()
    const named = [...chains.values(), ...substrateChains.values()].map(({ settings: { id, name, local } }) => ({ id, name, local }))
    const confirmed = termsWarnings(now, was, named)
      .filter(({ needsConfirmation }) => needsConfirmation)
      .map(({ code, message }) => {
        const [first, rest = ''] = splitFirstSentence(message)
        const words = code === 'demo_data' ? { result: sharedTexts.demoData, cause: first } : { result: first, cause: rest }
        return { harm: harmOf(code), ...words, needsAcceptance: true, isFromInstallation: true }
      })
    return [...listReplacementConsequences(act, was.terms), ...listProposedConsequences(act.deployment, { was, now }, named), ...confirmed]
  })
}
