import type { RunSource } from '@/app/_schemas'
import type { BundleContent } from '@/engine/core'
import { loadRunDigest, type SourceResult, sourceResultsOf, sourceStepsOf, sourcesToBlame } from '@/engine/server'
import { catalogue } from '../catalogue'
import type { Database } from '../database'

async function loadResults(db: Database, run: string, content: BundleContent): Promise<SourceResult[]> {
  const steps = sourceStepsOf(content, catalogue)
  const isRelevant = steps.some(({ isRedundant, listed, readers }) => isRedundant || listed.length + readers.length > 0)
  return isRelevant ? sourceResultsOf(content, steps, await loadRunDigest(db, run, steps)) : []
}

const present = (results: readonly SourceResult[]): RunSource[] | undefined =>
  results.length === 0
    ? undefined
    : results.map(({ source: { step, entry, name }, isBlocked: _, ...result }) => ({ node: step.node, entry: entry?.id, name, ...result }))

/** Returns what each source gave in a run, if the workflow has confirmed or redundant sources. */
export const findRunSources = async (db: Database, run: string, content: BundleContent) => present(await loadResults(db, run, content))

/** Returns the sources because of which a run failed. */
export const findBlamedSources = async (db: Database, run: string, content: BundleContent) =>
  present(sourcesToBlame(await loadResults(db, run, content)))
