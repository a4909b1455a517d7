import { readSettings } from '@/bricks/kit'
import {
  type Catalogue,
  type CompileResult,
  compile,
  type Diagnostic,
  findBrick,
  type Graph,
  type GraphNode,
  type NodeView,
} from '@/engine/core'
import { withoutExamplePorts } from '../catalogue/fixed-ports'
import { findIdleConditions } from '../conditions/idle-conditions'
import { findImpossibleWrites } from '../conditions/impossible-writes'
import { type ReadyPart, readyPartOf } from '../dry-run/ready-part'
import { type Answers, answersOf, openQuestionsOf, withAnswerRows } from '../frequency/answers'
import { findIgnoredValues } from '../frequency/ignored-values'
import { findOpenDecimals } from './open-decimals'
import { listProblems, type Problem } from './problems'

/** The compiler’s result for the current graph. */
export interface Compiled {
  result: CompileResult
  /** What a dry run executes. It is undefined if nothing can run. */
  ready?: ReadyPart | undefined
  /** The compiler’s view of each brick, with its ports. A brick whose settings are temporarily invalid keeps its previous ports. */
  views: Readonly<Record<string, NodeView>>
  /** How often each call and message happens. */
  answers?: Answers
  /** What the editor shows of the compiler’s findings, in the order of the flow. */
  problems: readonly Problem[]
  /** The highest severity among each brick’s wrong entries and warnings. */
  worst: ReadonlyMap<string, Diagnostic['severity']>
}

/** Compiles a graph as the server and the CLI do. A brick with half-edited settings keeps its ports from `before`. */
export function compileGraph(graph: Graph, catalogue: Catalogue, before?: Compiled): Compiled {
  const result = compile(graph, catalogue)
  const views: Record<string, NodeView> = {}
  for (const node of graph.nodes) {
    const { id } = node
    const view = withoutIgnoredInputs(node, shownView(node, result.nodes[id], catalogue), catalogue)
    const previousView = before?.views[id]
    const empty = view && Object.keys(view.inputs).length === 0 && Object.keys(view.outputs).length === 0
    const broken = empty && result.diagnostics.some(({ node, severity }) => node === id && severity === 'error')
    if (view && !broken) views[id] = view
    else if (view && previousView) views[id] = { ...previousView, ...(view.part ? { part: view.part } : {}), agreed: view.agreed }
  }
  const ready = readyPartOf(graph, catalogue, result)
  const answers = answersOf(graph, catalogue)
  const idle = findIdleConditions(graph, catalogue)
  const diagnostics = result.diagnostics.filter(({ code, node }) => code !== 'unused_result' || !idle.some((step) => step.node === node))
  const findings = [...diagnostics, ...findOpenDecimals(graph, catalogue, views, result.diagnostics)]
  const problems = listProblems(graph, catalogue, findings, [
    ...idle,
    ...findIgnoredValues(graph, catalogue),
    ...findImpossibleWrites(graph, catalogue),
    ...openQuestionsOf(answers),
  ])
  return withProblems({ result, ready, views: withAnswerRows(views, answers), answers }, problems)
}

/** Replaces the diagnostics of a graph’s compile result, and lists its problems again. */
export const withDiagnostics = (compiled: Compiled, diagnostics: Diagnostic[], graph: Graph, catalogue: Catalogue): Compiled =>
  withProblems({ ...compiled, result: { ...compiled.result, diagnostics } }, listProblems(graph, catalogue, diagnostics))

/** Completes a compile result with its problems. */
export function withProblems(compiled: Omit<Compiled, 'problems' | 'worst'>, problems: readonly Problem[]): Compiled {
  const worst = new Map<string, Diagnostic['severity']>()
  for (const { node, kind, severity } of problems)
    if (node !== undefined && kind !== 'unfinished' && worst.get(node) !== 'error') worst.set(node, severity)
  return { ...compiled, problems, worst }
}

function shownView({ brick: id, version, config }: GraphNode, view: NodeView | undefined, catalogue: Catalogue): NodeView | undefined {
  const brick = findBrick(catalogue, id, version)
  if (!view || !brick?.editor?.fixedPorts) return view
  return {
    ...view,
    inputs: withoutExamplePorts(brick, config, 'inputs', view.inputs),
    outputs: withoutExamplePorts(brick, config, 'outputs', view.outputs),
  }
}

function withoutIgnoredInputs(node: GraphNode, view: NodeView | undefined, catalogue: Catalogue): NodeView | undefined {
  const brick = findBrick(catalogue, node.brick, node.version)
  const config = brick?.editor?.ignoredInputs && readSettings(brick, node.config).data
  const ignored = config && brick?.editor?.ignoredInputs?.(config)
  if (!view || !ignored) return view
  const inputs = Object.entries(view.inputs).filter(([port, { wired }]) => wired !== undefined || !ignored.includes(port))
  return { ...view, inputs: Object.fromEntries(inputs) }
}

export { migrateGraph } from '@/engine/core'
export * as presets from '../catalogue/presets'
export { plumb } from '../edit/plumbing/plumb'
export { keepGuardsLast } from '../frequency/set-frequency'
export { withoutTestedRanges } from '../source/list/without-tested-ranges'
export { compilesIdentically } from './compiles-identically'
