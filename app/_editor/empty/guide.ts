import type { Brick } from '@/bricks/kit'
import { type Catalogue, compile, findBrick, type Graph, type GraphNode, newestBrick } from '@/engine/core'
import { addNode, type Edit } from '../edit/nodes'
import { addAfter } from '../edit/onward'
import { clearPlace, placeBeside } from '../edit/place-next'
import { editorTexts } from '../texts'

/** The questions that lead from an empty canvas to a workflow, in order. */
export const GUIDE_STEPS = ['when', 'look', 'agree', 'onlyIf', 'write'] as const
export type GuideStep = (typeof GUIDE_STEPS)[number]

/** One answer to a question: the bricks that it puts on the canvas, one after the other. */
export interface GuideChoice {
  id: string
  title: string
  note: string
  icon: string | undefined
  bricks: readonly { brick: string; config?: GraphNode['config'] }[]
}

const RECIPES: Record<Exclude<GuideStep, 'when'>, Readonly<Record<string, GuideChoice['bricks']>>> = {
  look: {
    price: [{ brick: 'price-oracle' }],
    url: [{ brick: 'http-fetch' }, { brick: 'json-select', config: { path: '$.price', as: 'decimal' } }],
    feed: [{ brick: 'feed-read' }],
  },
  agree: { median: [{ brick: 'median' }], mean: [{ brick: 'mean-trimmed' }], identical: [{ brick: 'identical' }] },
  onlyIf: {
    moved: [{ brick: 'deviation' }],
    crossed: [{ brick: 'hysteresis' }],
    fresh: [{ brick: 'dedupe' }],
    rare: [{ brick: 'rate-limit' }],
  },
  write: { feed: [{ brick: 'feed-write' }], contract: [{ brick: 'contract-write' }], message: [{ brick: 'notify' }] },
}

/** The next question, judged by what the graph already has; undefined when all are answered. */
export function guideStep(graph: Graph, catalogue: Catalogue, skipped: ReadonlySet<string>): GuideStep | undefined {
  const kinds = new Set(graph.nodes.map(({ brick, version }) => findBrick(catalogue, brick, version)?.kind))
  if (!kinds.has('trigger')) return 'when'
  const writes = kinds.has('settle') || kinds.has('effect')
  const hasEnough = chainTriggerOf(graph, catalogue) !== undefined && (skipped.has('look') || writes)
  if (!kinds.has('observe') && !hasEnough) return 'look'
  if (kinds.has('observe') && !kinds.has('agree')) return 'agree'
  if (writes) return undefined
  return kinds.has('state') || skipped.has('onlyIf') ? 'write' : 'onlyIf'
}

/** The answers to “When?” that the empty canvas has under one entry, before it has any brick’s definition. */
export const ON_CHAIN: ReadonlySet<string> = new Set(['chain-event', 'chain-threshold', 'new-block'])

/** The trigger that a chain wakes: its values need no agreement. */
export const chainTriggerOf = ({ nodes }: Graph, catalogue: Catalogue): GraphNode | undefined =>
  nodes.find(({ brick, version }) => findBrick(catalogue, brick, version)?.trigger?.watch)

/** The answers to a question about a graph. One without bricks passes the question over, and after a chain’s trigger it is the likeliest. */
export function guideAnswers(step: GuideStep, graph: Graph, bricks: readonly Brick[], catalogue: Catalogue): GuideChoice[] {
  const choices = guideChoices(step, bricks, catalogue)
  if (step !== 'look' && step !== 'onlyIf') return choices
  const [title, note] = editorTexts.guide.skips[step]
  const skip: GuideChoice = { id: 'skip', title, note, icon: 'blocks', bricks: [] }
  // A chain has a trigger for crossings, and no schedule that bounds its runs.
  if (chainTriggerOf(graph, catalogue)) return [skip, ...choices.filter(({ id }) => id !== 'crossed')]
  return step === 'look' ? choices : [...choices.filter(({ id }) => id !== 'rare'), skip]
}

/** All answers to a question that add bricks. */
export function guideChoices(step: GuideStep, bricks: readonly Brick[], catalogue: Catalogue): GuideChoice[] {
  const words: Readonly<Record<string, readonly [string, string] | undefined>> = editorTexts.guide.choices[step]
  if (step === 'when')
    return bricks
      .filter(({ kind }) => kind === 'trigger')
      .map(({ id, title, icon }) => ({ id, title: words[id]?.[0] ?? title, note: words[id]?.[1] ?? title, icon, bricks: [{ brick: id }] }))
      .sort((a, b) => order(a.id) - order(b.id))
  return Object.entries(RECIPES[step]).flatMap(([id, recipe]) => {
    const [first] = recipe
    const brick = first && newestBrick(catalogue, first.brick)
    return brick
      ? [{ id, title: words[id]?.[0] ?? brick.title, note: words[id]?.[1] ?? brick.summary, icon: brick.icon, bricks: recipe }]
      : []
  })
}

const order = (id: string): number => {
  const at = Object.keys(editorTexts.guide.choices.when).indexOf(id)
  return at < 0 ? Number.POSITIVE_INFINITY : at
}

/** Puts an answer on the canvas: each brick after the one before it. The first is selected, as a URL is filled in before the path in its reply. */
export function answerGuide(graph: Graph, catalogue: Catalogue, { bricks }: GuideChoice): Edit {
  let edit: Edit = { graph }
  for (const { brick: id, config } of bricks) {
    const brick = newestBrick(catalogue, id)
    if (brick)
      edit = { ...edit, ...extend(edit.graph, catalogue, brick, config ?? {}), ...(edit.selection && { selection: edit.selection }) }
  }
  return edit
}

function extend(graph: Graph, catalogue: Catalogue, brick: Brick, config: GraphNode['config']): Edit {
  const end = endOfRoad(graph, catalogue)
  if (end === undefined) return addNode(graph, brick, { x: 0, y: 0 }, config)
  const { nodes: views } = compile(graph, catalogue)
  return addAfter({ graph, views, catalogue }, { node: end }, brick, clearPlace(graph, placeBeside(graph, catalogue, end, brick)), config)
}

/** The brick from which the workflow goes on: the newest that nothing follows yet, and that something leads to. */
function endOfRoad({ nodes, wires }: Graph, catalogue: Catalogue): string | undefined {
  const kindOf = ({ brick, version }: GraphNode) => findBrick(catalogue, brick, version)?.kind
  const open = nodes.filter((node) => !node.disabled && !['settle', 'effect', undefined].includes(kindOf(node)))
  const led = open.filter((node) => kindOf(node) === 'trigger' || wires.some(({ to }) => to.node === node.id))
  const last = led.findLast(({ id }) => !wires.some(({ from }) => from.node === id)) ?? led.at(-1) ?? open.at(-1)
  return last?.id
}
