import type { DeploymentTerms } from '../../protocol/deploy/act'
import { listBrokenCallers, type Targets } from './broken-callers'
import { listBrokenFeeds, nameKeptFeeds } from './broken-feeds'
import { listChangedOutputs } from './changed-outputs'
import type { Consequence, NamedChains, VersionWarning } from './consequence'
import type { FeedChange } from './feed-changes'
import { listLostState, type StateReset } from './lost-state'
import { summarizeFeeds } from './summarize-feeds'
import { consequenceTexts } from './texts'
import type { Versions } from './version'

/** An upgrade, which may still be a draft. */
interface Upgrade extends Record<'was' | 'now', { targets: Targets; chains?: DeploymentTerms['chains'] | undefined }> {
  /** Undefined if the running version is not available. */
  versions: Versions | undefined
  feeds: readonly FeedChange[]
  warnings: readonly VersionWarning[]
  stateReset: StateReset | undefined
}

/** Lists what an upgrade does to consumers, state and values. The deploy sheet, the approver’s page and `phat approve` all show this list. */
export function listUpgradeConsequences({ was, now, versions, feeds, warnings, stateReset }: Upgrade, chains: NamedChains): Consequence[] {
  const listed = [
    ...listBrokenFeeds(feeds, versions, { was: was.chains, now: now.chains }),
    ...(versions
      ? listBrokenCallers(versions, { was: was.targets, now: now.targets }, chains)
      : [{ harm: 'consumers' as const, ...consequenceTexts.notCompared }]),
    ...listLostState(warnings, stateReset, versions),
  ]
  return summarizeFeeds(versions ? [...listed, ...listChangedOutputs(versions, listed, nameKeptFeeds(feeds))] : listed)
}
