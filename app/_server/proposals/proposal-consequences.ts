import type { DeploymentWarning } from '@/app/_schemas'
import {
  isConsequenceCode,
  listProposedConsequences,
  listReplacementConsequences,
  type ProposedConsequence,
  sharedTexts,
  splitFirstSentence,
} from '@/engine/analysis/consequences'
import { harmOf, loadBundle, type OwnerAct } from '@/engine/core'
import { createLruCache, type ProposalView } from '@/engine/server'
import { catalogue } from '../catalogue'
import { database } from '../database'
import { withConsumerWarnings } from '../deployments/warnings/consumer-warnings'
import { termsWarnings } from '../deployments/warnings/terms-warnings'
import { installation } from '../installation'
import { findConsumers } from '../queries/consumer-rows'
import { type CheckedGrants, checkDraftGrants, findingWarnings, usesSafe } from '../safe-grants/check-grants'
import { otherJobWarnings } from '../safe-grants/other-jobs'

/** The approver’s page polls, and comparing hundreds of feeds takes a while. */
const cache = createLruCache<ProposedConsequence[]>(100)

/** Lists the consequences of a proposed upgrade, with the warnings that its owner had to confirm. */
export async function consequencesOf(
  { id, signed: { act } }: ProposalView,
  replaced: OwnerAct,
  { before, after }: Record<'before' | 'after', { bundle: string }>,
): Promise<ProposedConsequence[]> {
  if (act.action !== 'upgrade' || !('terms' in replaced)) return []
  const [consumer] = (await findConsumers(database(), [act.deployment])).values()
  return cache.once(JSON.stringify([id, consumer]), () => {
    const was = { terms: replaced.terms, content: loadBundle(before.bundle, catalogue).content }
    const now = { terms: act.terms, content: loadBundle(after.bundle, catalogue).content }
    const { chains, substrateChains } = installation()
    const named = [...chains.values(), ...substrateChains.values()].map(({ settings: { id, name, local } }) => ({ id, name, local }))
    const confirmed = withConsumerWarnings(termsWarnings(now, was, named), { ...now, consumer }, { ...was, consumer }, [])
      .filter(({ code, needsConfirmation }) => needsConfirmation && !isConsequenceCode(code))
      .map(({ code, message }) => {
        const [first, rest = ''] = splitFirstSentence(message)
        const words = code === 'demo_data' ? { result: sharedTexts.demoData, cause: first } : { result: first, cause: rest }
        return { harm: harmOf(code), ...words, needsAcceptance: true, isFromInstallation: true }
      })
    return [...listReplacementConsequences(act, was.terms), ...listProposedConsequences(act.deployment, { was, now }, named), ...confirmed]
  })
}

/** Lists what the chain says about the Safes of a proposed upgrade. It is not cached, because their owners can change that at any time. */
export async function safeConsequencesOf(
  { signed: { act } }: ProposalView,
  { before, after }: Record<'before' | 'after', { bundle: string }>,
): Promise<ProposedConsequence[]> {
  if (act.action !== 'upgrade') return []
  const grants = await checkDraftGrants(act.deployment, act.terms, () => loadBundle(after.bundle, catalogue).content)
  const repeats = usesSafe(act.terms)
    ? await otherJobWarnings(loadBundle(after.bundle, catalogue).content, loadBundle(before.bundle, catalogue).content)
    : []
  return describeSafes(grants, repeats)
}

/** Turns repeated payments, the findings about grants and the Safes’ balances into consequences. */
export function describeSafes(grants: CheckedGrants, repeats: readonly DeploymentWarning[]): ProposedConsequence[] {
  const balances = grants.reviews.flatMap(({ account, balances }) =>
    balances.length > 0 ? `The Safe ${account.safe} holds ${balances.join(' and ')}.` : [],
  )
  return [
    ...[...repeats, ...findingWarnings(grants)].map(({ message, needsConfirmation = false }) => ({
      message,
      needsAcceptance: needsConfirmation,
    })),
    ...[...new Set(balances)].map((message) => ({ message, needsAcceptance: false })),
  ].map(({ message, needsAcceptance }) => {
    const [result, cause = ''] = splitFirstSentence(message)
    return { harm: 'other', result, cause, needsAcceptance, isFromInstallation: true }
  })
}
