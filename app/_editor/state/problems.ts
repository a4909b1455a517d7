import { type Catalogue, type Diagnostic, findBrick, type Graph, type GraphNode, pathIn, valueAt } from '@/engine/core'
import { withoutExamplePorts } from '../catalogue/fixed-ports'
import { AGREEMENT_CODES } from '../edit/plumbing/agreement-codes'
import { withoutRepeatedDemands } from '../edit/plumbing/demands'
import { inFormWords } from './problem-words'

/** `unfinished` is a step that is still to do, and `wrong` is an entry or a wire that is invalid. */
export type ProblemKind = 'unfinished' | 'wrong' | 'warning'

/**
 * A finding as the editor shows it, with a message in the words of the form. Its `severity` says whether it leaves the workflow incomplete:
 * an open choice can be `unfinished` and have the severity `warning`.
 */
export interface Problem extends Diagnostic {
  kind: ProblemKind
}

/** The codes that say that something is still to be connected, added or chosen. */
const UNFINISHED_CODES = new Set([
  'no_trigger',
  'unreachable',
  'unwired_input',
  'setting_missing',
  ...AGREEMENT_CODES,
  'decimals_unset',
  'answer_missing',
  'answer_without_request',
  'no_settle',
])

/** The codes that say that a result leads nowhere, which is to be expected while other steps are open. */
const UNUSED_CODES = new Set(['unused_result', 'unused_decision'])

/** Classifies a finding. An error at a setting is wrong only if the user has entered something there. */
function kindOf({ code, severity, path }: Diagnostic, node: GraphNode | undefined): ProblemKind {
  if (UNFINISHED_CODES.has(code)) return 'unfinished'
  if (severity === 'warning') return 'warning'
  return node && path !== undefined && isEmptySetting(node, path) ? 'unfinished' : 'wrong'
}

function isEmptySetting({ config }: GraphNode, path: string): boolean {
  const value = valueAt(config, pathIn(config, path))
  return value === undefined || value === '' || (Array.isArray(value) && value.length === 0)
}

/**
 * Returns the problems of a graph in the order of its flow, each cause once. `editorProblems` are those that the compiler does not know.
 * Each comes after the other problems of its brick.
 */
export function listProblems(
  graph: Graph,
  catalogue: Catalogue,
  diagnostics: readonly Diagnostic[],
  editorProblems: readonly Problem[] = [],
): Problem[] {
  const nodes = new Map(graph.nodes.map((node) => [node.id, node]))
  const nodeOf = ({ node }: Diagnostic) => (node === undefined ? undefined : nodes.get(node))
  const classified = diagnostics
    .filter((one) => !isAtExamplePort(one, nodeOf(one), catalogue))
    .map((diagnostic): Problem => ({ ...diagnostic, kind: kindOf(diagnostic, nodeOf(diagnostic)) }))
  const causes = withoutRepeatedDemands(graph, withoutConsequences(classified, graph)).map((problem) =>
    inFormWords(problem, nodeOf(problem), catalogue),
  )
  const order = flowOrder(graph)
  const positionOf = ({ node, code }: Problem) => {
    if (node !== undefined) return order.get(node) ?? order.size
    return code === 'no_settle' ? order.size : -1
  }
  const withinBrick = causes.toSorted((a, b) => rankInBrick(a) - rankInBrick(b))
  return [...withinBrick, ...editorProblems].toSorted((a, b) => positionOf(a) - positionOf(b))
}

/** Whether a finding asks for a wire at an input that the card does not show, because only an example has it. */
function isAtExamplePort({ code, port }: Diagnostic, node: GraphNode | undefined, catalogue: Catalogue): boolean {
  const brick = node && findBrick(catalogue, node.brick, node.version)
  if (!node || !brick || code !== 'unwired_input' || port === undefined) return false
  return !Object.hasOwn(withoutExamplePorts(brick, node.config, 'inputs', { [port]: true }), port)
}

/** A brick’s settings come before its wires, because they decide which ports it has. */
const rankInBrick = ({ path, port }: Problem): number => (path !== undefined && port === undefined ? 0 : 1)

const isMissingSetting = ({ kind, severity, path }: Problem): boolean => kind === 'unfinished' && severity === 'error' && path !== undefined

const isMissingInput = ({ code }: Problem): boolean => code === 'unwired_input'

function withoutConsequences(problems: readonly Problem[], graph: Graph): Problem[] {
  const bricksWith = (test: (problem: Problem) => boolean) => new Set(problems.filter(test).flatMap(({ node }) => node ?? []))
  const lacksSetting = bricksWith(isMissingSetting)
  const lacksInput = bricksWith(isMissingInput)
  // The types that leave an incomplete brick are guesses, and so is whatever the compiler concludes from them.
  const guessed = withDownstream(new Set([...lacksSetting, ...lacksInput]), graph)
  const lacksTrigger = problems.some(({ code }) => code === 'no_trigger')
  const missingPaths = new Set(problems.filter(({ code }) => code === 'setting_missing').map(({ node, path }) => `${node}.${path}`))

  return problems.filter((problem) => {
    const { code, node, path, port, kind } = problem
    if (node === undefined) return true
    if (code === 'unreachable') return !lacksTrigger && !lacksInput.has(node)
    if (UNUSED_CODES.has(code)) return guessed.size === 0
    if (code !== 'setting_missing' && missingPaths.has(`${node}.${path}`)) return false
    if (!guessed.has(node) || isMissingInput(problem)) return true
    const isAboutOwnSetting = path !== undefined && port === undefined
    return isAboutOwnSetting || (kind === 'wrong' && code !== 'type_mismatch')
  })
}

function withDownstream(ids: ReadonlySet<string>, { wires }: Graph): Set<string> {
  const found = new Set(ids)
  // The iteration also visits the ids that it adds.
  for (const id of found) for (const { from, to } of wires) if (from.node === id) found.add(to.node)
  return found
}

/** Numbers the bricks so that each comes after those that lead to it, and otherwise in the order in which they were added. */
function flowOrder({ nodes, wires }: Graph): Map<string, number> {
  const sources = new Map<string, string[]>()
  for (const { from, to } of wires) sources.set(to.node, [...(sources.get(to.node) ?? []), from.node])
  const visited = new Set<string>()
  const order = new Map<string, number>()
  function visit(id: string) {
    if (visited.has(id)) return
    visited.add(id)
    for (const source of sources.get(id) ?? []) visit(source)
    order.set(id, order.size)
  }
  for (const { id } of nodes) visit(id)
  return order
}
