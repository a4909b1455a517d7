import { type Catalogue, expandGraph, type PortRef, rowKeyOf } from '@/engine/core'
import type { CompletedDryRun } from '../../state/dry-run'
import { agreedValue } from '../view'
import { isOutputStep, runFactsOf } from './run-facts'

/** The agreed value with which a dry run’s result begins. It has a `label` if there are others. */
export interface LeadingValue extends PortRef {
  value: unknown
  label: string | undefined
}

/** Returns the first agreed value that is written or sent, or else the first agreed value. */
export function leadingValueOf(
  run: Pick<CompletedDryRun, 'graph' | 'compiled' | 'result'>,
  catalogue: Catalogue,
): LeadingValue | undefined {
  const { steps, typeOf, labelOf, hasSeveralValues } = runFactsOf(run, catalogue)
  const dataInputsOf = (id: string) => Object.values(steps.get(id)?.inputs ?? {}).filter((input) => typeOf(input) !== 'signal')
  const agreedAt = ({ node, port }: PortRef) => run.result.agreed[node]?.[port]
  const passed = new Set([...steps.values()].filter(isOutputStep).flatMap(({ id }) => dataInputsOf(id)))
  // Iterating over a set also visits the items that are added during the loop.
  for (const { node } of passed) for (const input of dataInputsOf(node)) passed.add(input)
  const leading = (hasSeveralValues && [...passed].find((output) => agreedAt(output) !== undefined)) || agreedValue(run.result)
  if (!leading) return undefined
  const { node, port } = leading
  const label = rowKeyOf(expandGraph(run.graph), node) ?? (hasSeveralValues ? labelOf(leading) : undefined)
  return { node, port, value: agreedAt(leading), label }
}
