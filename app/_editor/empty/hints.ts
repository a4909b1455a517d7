import { DEMO_INBOX_URL } from '@/bricks/kit/http/demo-host'
import { type Diagnostic, expandGraph, type Graph, type GraphNode } from '@/engine/core'
import type { GraphContext } from '../edit/add-after'
import { guideCardTexts } from '../texts/guide-card'
import { findResultParts } from './find-sources'
import { type GuideStep, outputOf, valueTriggerOf } from './guide'
import { CHECK_UPKEEP } from './recipes'

const { hints } = guideCardTexts
const nodeOf = ({ nodes }: Graph, id: string) => nodes.find(({ brick }) => brick === id)

/**
 * Returns a hint about what to fill in before the next answer, or before deploying if all questions are answered. A hint disappears once
 * its setting is filled in.
 */
export function guideHint(step: GuideStep | undefined, graphContext: GraphContext, diagnostics: readonly Diagnostic[]): string | undefined {
  const { graph, catalogue } = graphContext
  if (step === undefined) return deployHint(expandGraph(graph).graph)
  if (step === 'agree') return sourceHint(graphContext)
  const parts = step === 'write' ? findResultParts(graph) : []
  if (parts.length > 0) return hints.twoNumbers(parts.map(({ name }) => name).join(', then '))
  const trigger = step === 'look' ? valueTriggerOf(graph, catalogue) : undefined
  return trigger && diagnostics.some(({ node, severity }) => node === trigger.id && severity === 'error') ? hints.trigger : undefined
}

function sourceHint(graphContext: GraphContext): string | undefined {
  const read = nodeOf(graphContext.graph, 'evm-read')
  const balance = nodeOf(graphContext.graph, 'substrate-read')
  if (balance && graphContext.views[balance.id]?.inputs.key) return hints.account
  if (balance) return graphContext.views[balance.id]?.outputs.data_free === 'decimal' ? hints.amounts : undefined
  // Any address may lack checkUpkeep, so the requirement is still stated after one is entered.
  if (read?.config.function === CHECK_UPKEEP) return read.config.contract ? hints.upkeep : `${hints.upkeepContract} ${hints.upkeep}`
  const from = outputOf(graphContext)
  return from && read?.config.mode === 'call' && !read.config.contract ? hints.contract(from.port) : undefined
}

function deployHint({ nodes, meta }: Graph): string | undefined {
  const needsAddress = nodes.some(({ id, brick }) => brick === 'contract-write' && !meta.targets?.[id]?.length)
  return [nodes.some(sendsToPlaceholder) && hints.notify, needsAddress && hints.address].filter(Boolean).join(' ') || undefined
}

/** Whether a Notify brick has no URL, the example or the demo inbox. Telegram and e-mail do not use the URL. */
const sendsToPlaceholder = ({ brick, config: { channel, url } }: GraphNode): boolean =>
  brick === 'notify' &&
  channel !== 'telegram' &&
  channel !== 'email' &&
  (url === undefined || url === DEMO_INBOX_URL || String(url).includes('//hooks.example.com'))
