import { type Catalogue, findBrick, type Graph, type PortRef, type Wire } from '@/engine/core'
import { valueLabelOf } from '../frequency/condition-subject'

/** The first “it” of a phrase that is not part of a quoted text. */
const PRONOUN = /^([^“]*?)\bit\b/

/** Names the value of an output for a sentence, in which a comma would end the clause. */
const labelOf = (output: PortRef, graph: Graph, catalogue: Catalogue) => valueLabelOf(output, graph, catalogue)?.replaceAll(', ', ' ')

function labelOrOrigin(output: PortRef, graph: Graph, catalogue: Catalogue, seen: readonly string[] = []): string {
  const label = labelOf(output, graph, catalogue)
  if (label) return label
  const node = graph.nodes.find(({ id }) => id === output.node)
  const brick = node && findBrick(catalogue, node.brick, node.version)
  const entering = graph.wires.find(({ to }) => to.node === output.node && to.port === 'value')?.from
  const isAgreed = brick?.kind === 'agree' && entering && !seen.includes(output.node)
  return isAgreed ? labelOrOrigin(entering, graph, catalogue, [...seen, output.node]) : `the result of ${brick?.title ?? output.node}`
}

/**
 * Names the values in a step’s phrase: “if it is above 50” becomes “if rainfall_mm is above 50”. A value without a name stays “it”, unless
 * the workflow has several.
 */
export function withValueNames(phrase: string, inputs: readonly Wire[], graph: Graph, catalogue: Catalogue, hasSeveral: boolean): string {
  const subject = inputs.find(({ to }) => to.port === 'left' || to.port === 'value')
  const name = subject && PRONOUN.test(phrase) && (hasSeveral ? labelOrOrigin : labelOf)(subject.from, graph, catalogue)
  return inputs.reduce(
    (text, { from, to }) => text.replace(`its “${to.port}” input`, (input) => labelOf(from, graph, catalogue) ?? input),
    name ? phrase.replace(PRONOUN, (_, before) => `${before}${name}`) : phrase,
  )
}

/** Says what each parameter of a call gets, such as “total as amount”. `ports` has the parameters in their order. */
export function describeArguments(id: string, ports: readonly string[], graph: Graph, catalogue: Catalogue): string[] {
  const typed = new Map(Object.entries(graph.nodes.find((node) => node.id === id)?.config.$inputs ?? {}))
  return ports.flatMap((port) => {
    const wired = graph.wires.find(({ to }) => to.node === id && to.port === port)?.from
    if (wired) return `${labelOrOrigin(wired, graph, catalogue)} as ${port}`
    return typeof typed.get(port) === 'string' ? `“${typed.get(port)}” as ${port}` : []
  })
}

/** Adds the name of a brick to the phrase that says what it reads, because later sentences use that name. */
export function withOwnName(phrase: string, name: string | undefined): string {
  if (name === undefined || phrase === '' || phrase.includes(name)) return phrase
  const field = phrase.replace(/^read /, '')
  return name.endsWith(`.${field}`) ? `read ${name}` : `${phrase} (${name})`
}
