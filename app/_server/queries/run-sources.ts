import type { RunSource } from '@/app/_schemas'
import type { BundleContent } from '@/engine/core'
import { loadRunDigest, type SourceResult, sourceResultsOf, sourceStepsOf, sourcesToBlame } from '@/engine/server'
import { catalogue } from '../catalogue'
import type { Database } from '../database'

async function loadResults(db: Database, run: string, content: BundleContent, withPlain = false): Promise<SourceResult[]> {
  const steps = sourceStepsOf(content, catalogue)
  const isRelevant = steps.some(({ isRedundant, listed, readers }) => isRedundant || listed.length + readers.length > 0)
  return isRelevant || (withPlain && steps.length > 0) ? sourceResultsOf(content, steps, await loadRunDigest(db, run, steps)) : []
}

/** A step that feeds several values has no amount of its own, but each source that a step lists has. */
export const presentSources = (results: readonly SourceResult[]): RunSource[] | undefined =>
  results.length === 0
    ? undefined
    : results.map(({ source: { step, entry, name }, isBlocked: _, ...result }) => ({
        node: step.node,
        entry: entry?.id,
        name,
        ...result,
        amount: step.feedsSeveralValues && !entry ? null : result.amount,
      }))

/** Returns what each source gave in a run. Large replies are slow to read, so they are read only for confirmed or redundant sources. */
export const findRunSources = async (db: Database, run: string, content: BundleContent, { isLarge }: { isLarge: boolean }) =>
  presentSources(await loadResults(db, run, content, !isLarge))

/** Returns the sources because of which a run failed. */
export const findBlamedSources = async (db: Database, run: string, content: BundleContent) =>
  presentSources(sourcesToBlame(await loadResults(db, run, content)))
