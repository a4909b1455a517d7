import type { Catalogue, Graph, PortRef } from '@/engine/core'
import { valueNameOf } from '../../frequency/condition-subject'
import { samePort } from '../nodes'
import { valuePortOf } from '../share-agreement'
import { brickOf, nodeAt } from './step'

/**
 * Whether a parameter is named after a value: one of the two names has all the words of the other. So `newPrice` names a price and
 * `rainfall` names `rainfall_mm`, but `temp_min` does not name `temp_max`.
 */
export function namesValue(parameter: string, output: PortRef, graph: Graph, catalogue: Catalogue): boolean {
  const wanted = wordsOf(parameter)
  const names = [valueNameOf(output, graph, catalogue) ?? '', beforeAgreement(output, graph, catalogue).port]
  return names.map(wordsOf).some((words) => hasAll(words, wanted) || hasAll(wanted, words))
}

function beforeAgreement(output: PortRef, graph: Graph, catalogue: Catalogue): PortRef {
  const isAgreed = brickOf(nodeAt(graph, output.node), catalogue)?.kind === 'agree'
  const entering = isAgreed ? graph.wires.find(({ to }) => samePort(to, valuePortOf(output.node))) : undefined
  return entering?.from ?? output
}

/** “Value” names nothing, so it does not count as a word. */
const wordsOf = (name: string): string[] =>
  (name.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+|\d+/g) ?? []).map((word) => word.toLowerCase()).filter((word) => word !== 'value')

const hasAll = (words: readonly string[], part: readonly string[]): boolean => part.length > 0 && part.every((word) => words.includes(word))
