import type { Quote } from '@/app/_schemas'
import {
  type BundleContent,
  type DeploymentTerms,
  type Diagnostic,
  dependsOnOneSource,
  type Graph,
  HARMS,
  type Rehearsal,
  type StressResult,
} from '@/engine/core'
import type { OfferedChain } from '../chain-terms'
import type { LastDryRun } from '../checks/dry-run-check'
import { type DeployForm, readDestinations } from '../deploy-form'
import { listBrokenCallers } from './broken-callers'
import { listBrokenFeeds, nameKeptFeeds } from './broken-feeds'
import { listChangedOutputs } from './changed-outputs'
import { type Consequence, type ConsequenceText, consequenceKey } from './consequence'
import { listLostState } from './lost-state'
import { listDiagnostics, listQuotedWarnings, listThrowawayControllers } from './other-warnings'
import { listRehearsedDifference, listWeakCommittee } from './risky-data'
import { summarizeFeeds } from './summarize-feeds'
import { consequenceTexts as texts } from './texts'
import { catalogue } from './version'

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
  quote: (Parameters<typeof listQuotedWarnings>[0] & Pick<Quote, 'change'>) | undefined
  diagnostics: readonly Diagnostic[]
  dryRun: LastDryRun['state'] | undefined
  stress: Pick<StressResult, 'verdict' | 'summary'> | undefined
  rehearsal: Rehearsal | undefined
}

/** Lists what signing would bring about, worst first. The sheet’s count, its first section and its sign button all follow from this list. */
export function listConsequences(facts: ConsequenceFacts): Consequence[] {
  const { graph, content, form, running, quote, diagnostics, dryRun, stress, rehearsal } = facts
  const risks: ConsequenceText[] = [
    ...listWeakCommittee(form, running?.terms),
    ...(dryRun === 'refused' ? [texts.data.dryRunRefused] : []),
    ...(stress?.verdict === 'reached' ? [texts.data.stress(stress.summary)] : []),
    ...(rehearsal ? listRehearsedDifference(rehearsal) : []),
    ...(content?.permissions.gatewayTrust ? [texts.data.gateway] : []),
    ...(content && dependsOnOneSource(content, catalogue) ? [texts.data.oneSource] : []),
  ]
  const all = [
    ...summarizeFeeds(listUpgradeConsequences(facts)),
    ...risks.map((text): Consequence => ({ harm: 'data', ...text })),
    ...(quote ? listQuotedWarnings(quote) : []),
    ...(facts.isThrowaway ? listThrowawayControllers(form, facts.chains) : []),
    ...listDiagnostics(graph, diagnostics),
  ]
  const distinct = [...new Map(all.map((consequence) => [consequenceKey(consequence), consequence])).values()]
  const needsNoConfirmation = (consequence: Consequence) => Number(confirmationOf(consequence) === undefined)
  return distinct.sort((a, b) => HARMS.indexOf(a.harm) - HARMS.indexOf(b.harm) || needsNoConfirmation(a) - needsNoConfirmation(b))
}

function listUpgradeConsequences({ content, form, chains, running, quote }: ConsequenceFacts): Consequence[] {
  if (!running || !content || !quote?.change) return []
  const { terms } = running
  const versions = running.content && { was: running.content, now: content }
  const destinations = readDestinations(form, { chains, running: terms })
  const next = destinations.ok ? destinations.terms : terms
  const listed = [
    ...listBrokenFeeds(quote.change.feeds, versions, { was: terms.chains, now: next.chains }),
    ...(versions
      ? listBrokenCallers(versions, { was: terms.targets, now: form.targets }, quote.change, chains)
      : [{ harm: 'consumers' as const, ...texts.notCompared }]),
    ...listLostState(quote.warnings, form, terms, versions),
  ]
  return versions ? [...listed, ...listChangedOutputs(versions, listed, nameKeptFeeds(quote.change.feeds))] : listed
}

/** The checkbox that must be selected before signing, or undefined if the consequence only informs. */
export const confirmationOf = ({ harm, confirmation }: Consequence): Consequence['confirmation'] =>
  harm === 'consumers' || harm === 'state' ? texts.confirm[harm] : confirmation

/** Says which confirmation is still missing, or returns undefined if the owner may sign. */
export const explainUnconfirmed = (consequences: readonly Consequence[], confirmed: readonly string[]): string | undefined =>
  consequences
    .filter((consequence) => !confirmed.includes(consequenceKey(consequence)))
    .map(confirmationOf)
    .find((confirmation) => confirmation !== undefined)?.missing
