import type { PublicFeed } from '@/app/_schemas'
import { type BundleContent, type BundleStep, findBrick } from '@/engine/core'
import { catalogue } from '../catalogue'
import { isUpperLimit, skipMsOf } from '../queries/feed-schedule'

type UpdateGuarantee = Pick<PublicFeed, 'heartbeatMs' | 'writeGapMs' | 'deviation'>

/** Returns how often the step `node` is guaranteed to write its feed. `writeGapMs` is the longest gap that its schedule allows. */
export function updateGuaranteeOf(content: BundleContent, node: string, writeGapMs: number | null): UpdateGuarantee {
  const skipMs = skipMsOf(content, node)
  const deviation = deviationOf(content.plan.steps, node)
  if (skipMs === null || writeGapMs === null) return { heartbeatMs: null, writeGapMs: null, deviation }
  // A heartbeat that is shorter than the schedule’s interval cannot be met, so the interval is the guarantee.
  return { heartbeatMs: isUpperLimit(content, node) ? writeGapMs : Math.max(skipMs, writeGapMs - skipMs), writeGapMs, deviation }
}

/**
 * Returns the feed’s deviation threshold. It is guaranteed only if its brick gates the write, and measures a value that the written one is
 * computed from.
 */
function deviationOf(steps: readonly BundleStep[], node: string): UpdateGuarantee['deviation'] {
  const stepOf = (id: string | undefined) => steps.find((step) => step.id === id)
  const { run, value } = stepOf(node)?.inputs ?? {}
  const gate = stepOf(run?.node)
  const brick = gate && findBrick(catalogue, gate.brick, gate.version)
  if (!gate || !brick?.flow?.deviationPercent || !brick.summaryPhrase || !value) return null
  const measured = gate.inputs.value
  const sources = new Set([value])
  for (const source of sources) for (const input of Object.values(stepOf(source.node)?.inputs ?? {})) sources.add(input)
  const isMeasured = [...sources].some(({ node: from, port }) => from === gate.id || (from === measured?.node && port === measured.port))
  return isMeasured
    ? { percent: brick.flow.deviationPercent(gate.config), rule: `The value is written ${brick.summaryPhrase(gate.config)}.` }
    : null
}
