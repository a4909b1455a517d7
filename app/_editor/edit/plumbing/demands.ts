import type { Diagnostic, Fix, Graph, PortRef } from '@/engine/core'
import { samePort } from '../nodes'
import { AGREEMENT_CODES } from './agreement-codes'

/** An output on which the compiler demands an agreement, and the fix that adds it. */
export interface Demand {
  output: PortRef
  fix: Extract<Fix, { kind: 'insert' }>
}

/** Returns the demand that a diagnostic makes, if it asks for an agreement and knows where that belongs. */
export function demandOf({ wires }: Graph, { code, fix }: Diagnostic): Demand | undefined {
  if (!AGREEMENT_CODES.includes(code) || fix?.kind !== 'insert') return undefined
  const output = wires.find(({ to }) => samePort(to, fix.on.to))?.from
  return output && { output, fix }
}

/** Keeps one diagnostic for each unagreed output. The compiler reports every reader, but one agree brick serves them all. */
export function withoutRepeatedDemands<T extends Diagnostic>(graph: Graph, diagnostics: readonly T[]): T[] {
  const outputs = diagnostics.map((diagnostic) => demandOf(graph, diagnostic)?.output)
  return diagnostics.filter((_, index) => {
    const output = outputs[index]
    return !output || outputs.findIndex((other) => other && samePort(other, output)) === index
  })
}
