import type { Quote } from '@/app/_schemas'
import {
  type Consequence,
  type ConsequenceText,
  catalogue,
  consequenceKey,
  listRehearsedDifference,
  listUpgradeConsequences,
  listWeakCommittee,
  sharedTexts,
} from '@/engine/analysis/consequences'
import {
  type BundleContent,
  type DeploymentTerms,
  type Diagnostic,
  dependsOnOneSource,
  type Graph,
  HARMS,
  isSevere,
  type Rehearsal,
  type StressResult,
  withoutConfirmed,
} from '@/engine/core'
import type { OfferedChain } from '../chain-terms'
import type { LastDryRun } from '../checks/dry-run-check'
import { type DeployForm, isChangeover, mayRewindState, readDestinations } from '../deploy-form'
import { listDiagnostics, listQuotedWarnings, listThrowawayControllers } from './other-warnings'
import { consequenceTexts as texts } from './texts'

/** Everything that the sheet knows about what would be signed. A check without a result yet is undefined. */
export interface ConsequenceFacts {
  graph: Graph
  content: BundleContent | undefined
  form: DeployForm
  chains: readonly OfferedChain[]
  /** The signing account is a throwaway key. */
  isThrowaway: boolean
  /** The version that an upgrade replaces. Its content is undefined if this release cannot compile it. */
  running: { terms: DeploymentTerms; content: BundleContent | undefined } | undefined
  quote: (Parameters<typeof listQuotedWarnings>[0] & Pick<Quote, 'carriesState' | 'change'>) | undefined
  diagnostics: readonly Diagnostic[]
  dryRun: LastDryRun['state'] | undefined
  stress: Pick<StressResult, 'verdict' | 'summary'> | undefined
  rehearsal: Rehearsal | undefined
}

/** Lists what signing would bring about, worst first. The sheet’s count, its first section and its sign button all follow from this list. */
export function listConsequences(facts: ConsequenceFacts): Consequence[] {
  const { graph, content, form, running, quote, diagnostics, dryRun, stress, rehearsal } = facts
  // A standing risk is an item of the go-live checklist. It is a warning only for the upgrade that introduces it.
  const introduces = (hasRisk: (version: BundleContent) => boolean) =>
    content && running && hasRisk(content) && !(running.content && hasRisk(running.content))
  const risks: ConsequenceText[] = [
    ...listWeakCommittee(committeeOf(form), running?.terms),
    ...(dryRun === 'refused' ? [texts.data.dryRunRefused] : []),
    ...(stress?.verdict === 'reached' ? [texts.data.stress(stress.summary)] : []),
    ...(rehearsal ? listRehearsedDifference(rehearsal) : []),
    ...(introduces(({ permissions }) => permissions.gatewayTrust) ? [sharedTexts.data.gateway] : []),
    ...(introduces((version) => dependsOnOneSource(version, catalogue)) ? [texts.data.oneSource] : []),
  ]
  const all = [
    ...listDraftedUpgrade(facts),
    ...risks.map((text): Consequence => ({ harm: 'data', ...text })),
    ...(quote ? listQuotedWarnings(quote) : []),
    ...(facts.isThrowaway ? listThrowawayControllers(form, facts.chains) : []),
    ...listDiagnostics(graph, withoutConfirmed(diagnostics, quote?.warnings ?? [])),
  ]
  const distinct = [...new Map(all.map((consequence) => [consequenceKey(consequence), consequence])).values()]
  const needsNoConfirmation = (consequence: Consequence) => Number(confirmationOf(consequence) === undefined)
  return distinct.sort((a, b) => HARMS.indexOf(a.harm) - HARMS.indexOf(b.harm) || needsNoConfirmation(a) - needsNoConfirmation(b))
}

function listDraftedUpgrade({ content, form, chains, running, quote }: ConsequenceFacts): Consequence[] {
  if (!running || !content || !quote?.change) return []
  const { terms } = running
  const versions = running.content && { was: running.content, now: content }
  const destinations = readDestinations(form, { chains, running: terms })
  const next = destinations.ok ? destinations.terms : terms
  const isRewound = form.state !== 'keep' && mayRewindState(terms)
  const isDropped = isChangeover(form, terms) && !quote.carriesState
  const stateReset = isRewound ? (form.state === 'empty' ? 'empty' : 'earlier') : isDropped ? 'changeover' : undefined
  const now = { targets: form.targets, chains: next.chains }
  return listUpgradeConsequences({ was: terms, now, versions, stateReset, feeds: quote.change.feeds, warnings: quote.warnings }, chains)
}

const committeeOf = ({ runBy, n, operators, minConfidence, validityMinutes }: DeployForm) => ({
  size: runBy === 'workers' ? n : operators.length,
  minConfidence: runBy === 'workers' ? minConfidence : undefined,
  validityMs: validityMinutes * 60_000,
})

/** The checkbox that must be selected before signing, or undefined if the consequence only informs. */
export const confirmationOf = ({ harm, confirmation }: Consequence): Consequence['confirmation'] =>
  isSevere(harm) ? texts.confirm[harm] : confirmation

/** Says which confirmation is still missing, or returns undefined if the owner may sign. */
export const explainUnconfirmed = (consequences: readonly Consequence[], confirmed: readonly string[]): string | undefined =>
  consequences
    .filter((consequence) => !confirmed.includes(consequenceKey(consequence)))
    .map(confirmationOf)
    .find((confirmation) => confirmation !== undefined)?.missing
