import * as z from 'zod'
import { autoWirePortsOf, hasKind } from '@/app/_graph/custom-bricks'
import { agreementFor, type Brick, truncate, withoutOption } from '@/bricks/kit'
import { MAX_NAME_LENGTH } from '@/bricks/kit/sources/limits'
import {
  type Catalogue,
  compile,
  expandGraph,
  explainPortMismatch,
  findBrick,
  type Graph,
  type GraphNode,
  newestBrick,
  outermostId,
  type PortRef,
  typeOf,
} from '@/engine/core'
import { addAfter, type GraphContext, testedWireOf } from '../edit/add-after'
import { setConfig } from '../edit/config'
import { avoidOverlap } from '../edit/layout/avoid-overlap'
import { placeBeside } from '../edit/layout/place-next'
import { addNode, connect, type Edit, spliceNode } from '../edit/nodes'
import { isUntitled } from '../save/is-untitled'
import { guideCardTexts } from '../texts/guide-card'
import { findResultParts, findSources, settingOfSources } from './find-sources'
import { type NextValue, RECIPES } from './recipes'
import { type GuideChoice, triggerChoices } from './triggers'
import { findTypedNumber, guardTypedNumber } from './typed-number'
import { withExamples } from './with-examples'

/** The questions that lead from an empty canvas to a workflow, in order. */
export const GUIDE_STEPS = ['when', 'look', 'agree', 'onlyIf', 'write'] as const
export type GuideStep = (typeof GUIDE_STEPS)[number]

const ANY_NUMBER: NextValue = {
  kind: 'decimal',
  gated: false,
  fields: [],
  source: 'other',
  canWait: false,
  canJump: true,
  isTyped: false,
  name: '',
  parts: [],
}

const EVENT_SOURCES = new Map<string | undefined, NextValue['source']>([
  ['chain-event', 'event'],
  ['substrate-event', 'substrate-event'],
])
/** With this gap between bricks, a whole feed is readable between the side panels of a laptop’s screen. */
const GAP_X = 56
const MAIN_INPUTS = ['value', 'price']
const readContract = z.object({ chain: z.string(), contract: z.string().regex(/^0x[0-9a-fA-F]{40}$/) })

const brickOf = (node: GraphNode, catalogue: Catalogue) => findBrick(catalogue, node.brick, node.version)
const has = (graph: Graph, id: string): boolean => expandGraph(graph).graph.nodes.some(({ brick }) => brick === id)
const hasMaxJump = (graph: Graph): boolean =>
  expandGraph(graph).graph.nodes.some(({ brick, config }) => brick === 'jump-limit' && config.percent !== '')
const graphContextOf = (graph: Graph, catalogue: Catalogue): GraphContext => ({ graph, catalogue, views: compile(graph, catalogue).nodes })

/** The next question, judged by what the graph already has; undefined when all are answered. */
export function guideStep(graph: Graph, catalogue: Catalogue, skipped: ReadonlySet<string>): GuideStep | undefined {
  const used = expandGraph(graph).graph.nodes.map((node) => brickOf(node, catalogue))
  const kinds = new Set(used.map((brick) => brick?.kind))
  if (!kinds.has('trigger')) return 'when'
  const writes = kinds.has('settle') || kinds.has('effect')
  // A Jump limit or a When present leaves the question open, so that it can be combined with another answer.
  const isFiltered = used.some((brick) => brick?.kind === 'state' && !brick.flow?.hold) || has(graph, 'condition')
  const hasEnough = valueTriggerOf(graph, catalogue) !== undefined && (skipped.has('look') || isFiltered || writes)
  if (!kinds.has('observe') && !hasEnough) return 'look'
  if (kinds.has('observe') && !kinds.has('agree')) return 'agree'
  if (writes) return undefined
  return isFiltered || skipped.has('onlyIf') ? 'write' : 'onlyIf'
}

/** The chain trigger or Form of a graph, or the custom brick that contains it. Its values need no agreement. */
export function valueTriggerOf(graph: Graph, catalogue: Catalogue): GraphNode | undefined {
  const expansion = expandGraph(graph)
  const trigger = expansion.graph.nodes.find((node) => node.brick === 'form' || brickOf(node, catalogue)?.trigger?.watch)
  return trigger && graph.nodes.find(({ id }) => id === outermostId(expansion, trigger.id))
}

/** The answers that fit the graph so far. After a chain trigger, skipping is the most likely answer and comes first. */
export function guideAnswers(step: GuideStep, graphContext: GraphContext, bricks: readonly Brick[]): GuideChoice[] {
  const { graph, catalogue } = graphContext
  const value = nextValueOf(graphContext)
  const choices = guideChoices(step, bricks, catalogue, value)
  if (step !== 'look' && step !== 'onlyIf') return choices
  const isConditional =
    step === 'onlyIf' && (has(graph, 'when-present') || hasMaxJump(graph) || settingOfSources(graph, 'confirmed', 'when').some(Boolean))
  const [title, note] = guideCardTexts.skips[isConditional ? 'otherwise' : step]
  const skip: GuideChoice = { id: 'skip', title, note, icon: 'blocks', bricks: [] }
  if (value.source !== 'other' && value.kind !== 'bool') return [skip, ...choices]
  return step === 'look' && value.source === 'other' ? choices : [...choices, skip]
}

/** The answers to a question that add bricks and fit the value. */
export function guideChoices(step: GuideStep, bricks: readonly Brick[], catalogue: Catalogue, value = ANY_NUMBER): GuideChoice[] {
  if (step === 'when') return triggerChoices(bricks)
  const choiceTexts: Readonly<Record<string, readonly [string, string] | undefined>> = guideCardTexts.choices[step]
  return Object.entries(RECIPES[step]).flatMap(([id, recipe]): GuideChoice[] => {
    const [title = id, note = ''] = choiceTexts[id] ?? []
    if (recipe.offered?.(value) === false) return []
    if ('source' in recipe) return [{ id, title, note, icon: recipe.icon, bricks: [], source: recipe.source }]
    const added = typeof recipe.bricks === 'function' ? recipe.bricks(value) : recipe.bricks
    const brick = newestBrick(catalogue, added.at(-1)?.brick ?? '')
    const asksName = id === 'feed' && step === 'write' && !value.name && (value.kind === 'price' ? 'optional' : 'required')
    return brick ? [{ id, title, note, icon: brick.icon, bricks: added, ...(asksName && { asksName }) }] : []
  })
}

/** What the user has typed beside the last question: the name of a feed, and a typical value of a Form’s number. */
export interface WriteDetails {
  name?: string | undefined
  typical?: string | undefined
}

/** Adds an answer’s bricks one after another, and selects the first, whose settings are filled in first. */
export function answerGuide(graph: Graph, catalogue: Catalogue, { bricks }: GuideChoice, { name, typical }: WriteDetails = {}): Edit {
  let edit: Edit = { graph: name && isUntitled(graph) ? { ...graph, name } : graph }
  for (const { brick: id, config = {} } of bricks) {
    const brick = newestBrick(catalogue, id)
    if (!brick) continue
    const graphContext = graphContextOf(edit.graph, catalogue)
    const added = avoidOverlap(
      edit.graph,
      extend(graphContext, brick, withExamples(brick, name ? { ...config, description: name } : config)),
      catalogue,
      graphContext.views,
    )
    const [node] = added.selection ?? []
    const takesFields = node !== undefined && (brick.kind === 'settle' || brick.kind === 'effect' || id === 'perform-once')
    edit = { ...added, ...edit, graph: takesFields ? wireByName(added.graph, catalogue, node) : added.graph }
    if (brick.kind === 'settle' && isTypedNumber(graphContext)) edit = { ...edit, graph: guardTypedNumber(edit.graph, typical) }
  }
  return edit
}

function extend(graphContext: GraphContext, brick: Brick, config: GraphNode['config']): Edit {
  const { graph, catalogue } = graphContext
  // The Jump limit that holds a range also takes the max jump, because two in a row would need two releases.
  const hold = brick.flow?.hold && graph.nodes.find((node) => node.brick === brick.id && !node.disabled)
  if (hold) return { ...setConfig(graph, hold.id, ['percent'], undefined), selection: [hold.id] }
  const end = lastBrickOf(graph, catalogue)
  if (end === undefined) return addNode(graph, brick, { x: 0, y: 0 }, config)
  const parts = hasKind(brick, 'settle', 'effect') ? findResultParts(graph) : []
  if (parts[0]) {
    const added = addNode(graph, brick, placeBeside(graph, catalogue, parts[0].from.node, brick), config)
    return {
      ...added,
      graph: parts.reduce((wired, { name, from }) => connect(wired, from, { node: added.id, port: name }).graph, added.graph),
    }
  }
  // A flow or state brick must act on the agreed value, so the agree brick is spliced in before it.
  const testedWire = brick.kind === 'agree' && decides(end, catalogue) ? testedWireOf(graph, graphContext.views, end.id) : undefined
  if (testedWire) return spliceNode(graph, brick, testedWire.to, { in: 'value', out: 'value' }, config)
  return addAfter(graphContext, { node: end.id }, brick, placeBeside(graph, catalogue, end.id, brick, GAP_X), config)
}

/**
 * Wires each input of a brick to the source’s output of the same name, through an agreement if each worker reads it separately. A main
 * input keeps the value that the previous bricks computed.
 */
function wireByName(start: Graph, catalogue: Catalogue, id: string): Graph {
  const graphContext = graphContextOf(start, catalogue)
  const source = sourceOf(graphContext)
  const view = source && graphContext.views[source.id]
  if (!source || !view) return start
  let graph = start
  for (const [port, input] of Object.entries(graphContext.views[id]?.inputs ?? {})) {
    const type = view.outputs[port]
    if (type === undefined || type === 'signal' || explainPortMismatch(typeOf(type), input) !== undefined) continue
    if (MAIN_INPUTS.includes(port) && (input.wired !== undefined || !view.agreed)) continue
    let from = { node: source.id, port }
    const agreement = view.agreed ? undefined : agreementFor(typeOf(type))
    const brick = agreement && newestBrick(catalogue, agreement.brick)
    if (brick) {
      const added = addAfter({ ...graphContext, graph }, from, brick, placeBeside(graph, catalogue, source.id, brick), agreement.config)
      graph = avoidOverlap(graph, added, catalogue, graphContext.views).graph
      from = { node: added.id, port: 'value' }
    }
    graph = connect(graph, from, { node: id, port }).graph
  }
  return graphContext.views[id]?.inputs.performData
    ? withTarget(graph, id, brickOf(source, catalogue)?.config.safeParse(source.config).data)
    : graph
}

/** Points a write at the contract that a source reads, if its settings name one yet. */
function withTarget(graph: Graph, id: string, settings: unknown): Graph {
  const target = readContract.safeParse(settings).data
  return target ? { ...graph, meta: { ...graph.meta, targets: { ...graph.meta.targets, [id]: [target] } } } : graph
}

const decides = (node: GraphNode, catalogue: Catalogue): boolean => ['flow', 'state'].includes(brickOf(node, catalogue)?.kind ?? '')

/** The brick that the workflow’s data comes from: its last source, or else its trigger. */
const sourceOf = ({ graph, catalogue }: GraphContext): GraphNode | undefined =>
  graph.nodes.findLast((node) => hasKind(brickOf(node, catalogue), 'observe') && !givesQuotePrice(graph, node)) ??
  valueTriggerOf(graph, catalogue)

const givesQuotePrice = (graph: Graph, { id }: GraphNode): boolean =>
  graph.wires.some(({ from, to }) => from.node === id && to.node === findSources(graph)?.id && to.port !== 'run')

/** Whether the workflow’s value is a number from a Form. */
export function isTypedNumber(graphContext: GraphContext): boolean {
  const typed = findTypedNumber(graphContext.graph)
  return typed !== undefined && typed.form === sourceOf(graphContext)
}

function valuesOf({ views, catalogue }: GraphContext, node: GraphNode | undefined): readonly string[] {
  const brick = node && brickOf(node, catalogue)
  return brick ? autoWirePortsOf(brick, views[node.id]?.outputs ?? {}).values : []
}

/** The output that the next brick will be wired to. */
export function outputOf(graphContext: GraphContext): PortRef | undefined {
  const end = lastBrickOf(graphContext.graph, graphContext.catalogue)
  const [port] = valuesOf(graphContext, end)
  return end && (port === undefined ? testedWireOf(graphContext.graph, graphContext.views, end.id)?.from : { node: end.id, port })
}

function nextValueOf(graphContext: GraphContext): NextValue {
  const { graph, views, catalogue } = graphContext
  const from = outputOf(graphContext)
  const type = from && views[from.node]?.outputs[from.port]
  const source = sourceOf(graphContext)
  const lowerLimits = [
    ...graph.nodes.flatMap(({ brick, config }) => (brick === 'bound' ? [config.min] : brick === 'jump-limit' ? [config.expectedMin] : [])),
    ...['range', 'proposedRange'].flatMap((range) => settingOfSources(graph, 'guards', range, 'min')).filter((min) => min !== undefined),
  ]
  return {
    kind: type === undefined ? undefined : withoutOption(typeOf(type))?.kind,
    gated: has(graph, 'condition') || has(graph, 'perform-once'),
    fields: Object.keys(views[source?.id ?? '']?.outputs ?? {}).filter((port) => valuesOf(graphContext, source).includes(port)),
    source: EVENT_SOURCES.get(source?.brick) ?? (valueTriggerOf(graph, catalogue) ? 'trigger' : 'other'),
    canWait: settingOfSources(graph, 'confirmed', 'when').some((when, at) => !when && settingOfSources(graph, 'request')[at]),
    canJump: !hasMaxJump(graph) && lowerLimits.every((min) => Number(min) > 0),
    isTyped: isTypedNumber(graphContext),
    name: findSources(graph) || graph.nodes.some(({ config }) => config.confirmed) ? valueNameOf(graph) : '',
    parts: findResultParts(graph),
  }
}

/**
 * Returns what the user called the value: the name in Sources, or else that of the workflow. It is empty if there is neither, and for a
 * price without a name, whose feed is called after its pair.
 */
export function valueNameOf(graph: Graph): string {
  const { name, pair } = findSources(graph)?.config ?? {}
  return truncate((typeof name === 'string' && name.trim()) || (pair || isUntitled(graph) ? '' : graph.name), MAX_NAME_LENGTH)
}

/** The brick from which the workflow continues: the newest that has an incoming wire and no outgoing one. */
function lastBrickOf({ nodes, wires }: Graph, catalogue: Catalogue): GraphNode | undefined {
  const kindOf = (node: GraphNode) => brickOf(node, catalogue)?.kind
  const candidates = nodes.filter((node) => !node.disabled && !['settle', 'effect', undefined].includes(kindOf(node)))
  const reachable = candidates.filter((node) => kindOf(node) === 'trigger' || wires.some(({ to }) => to.node === node.id))
  return reachable.findLast(({ id }) => !wires.some(({ from }) => from.node === id)) ?? reachable.at(-1) ?? candidates.at(-1)
}
