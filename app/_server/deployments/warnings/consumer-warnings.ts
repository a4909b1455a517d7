import type { DeploymentTarget, DeploymentWarning } from '@/app/_schemas'
import { familyOf } from '@/bricks/kit/chains/chain-id'
import { fallGuardsOf } from '@/engine/analysis/consequences'
import { type BundleContent, type Consumer, closedGapsOf, type DeploymentTerms, generationOf } from '@/engine/core'
import { type ConsumedFeed, coversRisks, intermittentOutputsOf, listConsumerFindings, marketPricesOf, writeGapsOf } from '@/engine/server'
import { catalogue } from '../../catalogue'

interface Version {
  content: BundleContent
  terms: Pick<DeploymentTerms, 'targets' | 'chains'>
}
type Views = readonly Pick<DeploymentTarget, 'chain' | 'address' | 'feed'>[]

/** Adds the margin for a slow write that the sample Solidity consumer has. */
export function minAgeLimitsOf(gapMs: number | null, closedGapMs: number | null, hasCondition = false): ConsumedFeed['minAgeLimitMs'] {
  // A source that waits for a condition may have no value for any length of time.
  if (gapMs === null || hasCondition) return null
  const marginMs = Math.max(60_000, gapMs / 10)
  return { open: gapMs + marginMs, always: (closedGapMs ?? gapMs) + marginMs }
}

/** Describes a version’s feeds on EVM chains. `views` give the history of those that it takes over. */
export function listConsumedFeeds({ content, terms }: Version, views: Views): (ConsumedFeed & { chain: string })[] {
  const [gapOf, closedGapOf] = [writeGapsOf(content, catalogue, Date.now()), closedGapsOf(content, catalogue, Date.now())]
  const generation = generationOf(terms)
  const guards = fallGuardsOf(content)
  const marketOf = marketPricesOf(content, catalogue, Date.now())
  return content.settlements.flatMap(({ node, feed }) => {
    if (!feed) return []
    const hasCondition = intermittentOutputsOf(content.plan.steps, catalogue).get(node)?.hasCondition
    const minAgeLimitMs = minAgeLimitsOf(gapOf(node), closedGapOf(node), hasCondition)
    const fallGuards = guards.get(node) ?? []
    const market = marketOf(node)
    const targets = (terms.targets[node] ?? []).filter(
      (target) => familyOf(target.chain) === 'evm' && (target.contract === 'feed' || target.feed),
    )
    return targets.map(({ chain, contract, feed: isInherited }) => {
      const keepsAll = isInherited
        ? (views.find((view) => view.chain === chain && view.address.toLowerCase() === contract.toLowerCase())?.feed?.control?.keepsAll ??
          null)
        : generation === 1 || terms.chains?.[chain]?.keepsAll === true
      return { ...feed, chain, generation, keepsAll, minAgeLimitMs, fallGuards, market }
    })
  })
}

type ReadVersion = Version & { consumer: Consumer | undefined }

/**
 * Adds the warnings about a version’s consumer, which replace the general ones about a short history and a crash. An upgrade warns only of
 * what is new or worse, because the go-live checklist shows the rest.
 */
export function withConsumerWarnings(
  warnings: readonly DeploymentWarning[],
  next: ReadVersion,
  running: ReadVersion | undefined,
  views: Views,
): readonly DeploymentWarning[] {
  const consumer = next.consumer ?? running?.consumer
  if (!consumer) return warnings
  const known = running?.consumer ? listConsumerFindings(running.consumer, listConsumedFeeds(running, views)) : []
  const added = listConsumerFindings(consumer, listConsumedFeeds(next, views)).filter((found) => !coversRisks(known, [found]))
  const isReplaced = ({ code, remedy }: DeploymentWarning) =>
    code === 'short_history' || (code === 'stops_in_crash' && added.some((found) => found.remedy === remedy))
  return [
    ...added.map(({ code, message, remedy }): DeploymentWarning => ({ code, message, remedy, needsConfirmation: true })),
    ...warnings.filter((warning) => !isReplaced(warning)),
  ]
}
