import { brickLayoutOf } from '@/app/_graph/brick-layout'
import type { Point } from '@/app/_graph/geometry'
import type { Brick } from '@/bricks/kit'
import type { Graph, GraphNode, PortRef } from '@/engine/core'
import { findBrick } from '@/engine/core'
import { presetSettings } from '../catalogue/presets'
import { type LibraryBrick, withInstance } from '../custom/library/library-brick'
import { addAfter, type GraphContext, startOf, wiresToNext } from '../edit/add-after'
import { bricksBefore } from '../edit/compatible'
import { freePosition } from '../edit/layout/place-next'
import { addNode, connect, type Edit, samePort, spliceNode } from '../edit/nodes'
import { bricksBetween } from '../edit/splice'
import { type Place, sortByUsualNext } from '../palette/suggestions'
import type { Overlay } from '../state/store'
import { editorTexts } from '../texts'

/** The picker’s overlay, which says where the brick is added. */
export type PickerOverlay = Extract<Overlay, { kind: 'picker' }>

/** A brick to choose, with the edit that adds it and the announcement for screen readers. */
export interface PickerChoice {
  brick: Brick
  announcement: string
  apply: (graph: Graph) => Edit
  isCustom?: true
  /** Set if the brick does not fit the place, so that only a search lists it. */
  isMisfit?: true
}

/**
 * Returns the bricks that fit the picker’s place, those that people usually add there first. A search also gets all other built-in bricks,
 * so that a name always finds its brick.
 */
export function pickerChoices(
  overlay: PickerOverlay,
  graphContext: GraphContext,
  { builtIn, custom }: { builtIn: readonly Brick[]; custom: readonly PickerChoice[] },
  search: string,
): PickerChoice[] {
  // The settings that a search names can change a brick’s ports, and so whether it fits.
  const fitting = offersOf(overlay, builtIn, graphContext, search)
  const place = placeOf(overlay, graphContext)
  const misfits = search.trim() === '' ? [] : builtIn.filter((brick) => !fitting.some((offer) => offer.brick === brick))
  const unconnected = misfits.map((brick): PickerChoice => ({ ...unconnectedOffer(brick, overlay, search), isMisfit: true }))
  return [...(place ? sortByUsualNext(fitting, place) : fitting), ...custom, ...unconnected]
}

function placeOf({ from, after, splice }: PickerOverlay, { graph, catalogue }: GraphContext): Place | undefined {
  const wire = splice && graph.wires.find(({ to }) => samePort(to, splice))
  const node = graph.nodes.find(({ id }) => id === (wire?.from.node ?? from?.node ?? after))
  const neighbour = node && findBrick(catalogue, node.brick, node.version)
  if (!neighbour) return undefined
  if (wire) return { side: 'on-wire', neighbour }
  return { side: from?.direction === 'to' ? 'before' : 'after', neighbour }
}

function unconnectedOffer(brick: Brick, { at, splice }: PickerOverlay, search: string): PickerChoice {
  const centred = { x: at.x - 89, y: at.y - 24 }
  return {
    brick,
    announcement: editorTexts.splice.added(brick.title),
    // A brick that lay on the wire would look as if it were connected.
    apply: (now) => addNode(now, brick, splice ? freePosition(now, 'right') : centred, presetSettings(brick, search)),
  }
}

/** A custom brick is offered like a built-in one, unless that would wire a port that it lacks. */
export function customOffers(overlay: PickerOverlay, custom: LibraryBrick, graphContext: GraphContext): PickerChoice[] {
  return offersOf(overlay, [custom.brick], graphContext)
    .filter(({ apply }) => withInstance(custom, apply(graphContext.graph)))
    .map((offer) => ({ ...offer, isCustom: true, apply: (graph) => withInstance(custom, offer.apply(graph)) ?? { graph } }))
}

function offersOf(overlay: PickerOverlay, bricks: readonly Brick[], graphContext: GraphContext, search = ''): PickerChoice[] {
  const { at, from, after, splice } = overlay
  const { graph, views, catalogue } = graphContext
  const settingsOf = (brick: Brick) => presetSettings(brick, search)
  const wire = splice && graph.wires.find(({ to }) => samePort(to, splice))
  if (splice)
    return wire
      ? bricksBetween(bricks, wire, views, settingsOf).map(({ brick, through }) => ({
          brick,
          announcement: editorTexts.splice.done(brick.title),
          apply: (now) => spliceNode(now, brick, wire.to, through, settingsOf(brick)),
        }))
      : []
  const connected = (brick: Brick, apply: PickerChoice['apply']): PickerChoice => ({
    brick,
    announcement: editorTexts.picker.connected(brick.title),
    apply,
  })
  if (from?.direction === 'to')
    return bricksBefore(bricks, views, from, settingsOf).map(({ brick, port }) =>
      connected(brick, (now) => addBefore({ ...graphContext, graph: now }, brick, port, from, at, settingsOf(brick))),
    )
  const end = from ?? (after === undefined ? undefined : { node: after })
  if (end)
    return bricks.flatMap((brick): PickerChoice | PickerChoice[] => {
      const joins = wiresToNext(graphContext, end, brick, settingsOf(brick))
      const [first] = joins.filter((join) => !('port' in end) || (join.from.node === end.node && join.from.port === end.port))
      // A brick that pays is offered although the user must choose its input, and a call although only its function will give it inputs.
      const getsInputsLater = brick.settle !== undefined && brick.editor?.fixedPorts?.inputs !== undefined
      if (!first && (brick.settle?.account || getsInputsLater))
        return {
          brick,
          announcement: editorTexts.splice.added(brick.title),
          apply: (graph) => addAfter({ graph, views, catalogue }, end, brick, at, settingsOf(brick)),
        }
      if (!first) return []
      return [
        connected(brick, (graph) =>
          addAfter({ graph, views, catalogue }, end, brick, positionForPort(brick, first.port, ['left', 'top'], at), settingsOf(brick)),
        ),
      ]
    })
  return bricks.map((brick) => unconnectedOffer(brick, overlay, search))
}

/** Adds a brick whose output feeds an input. A source is also wired to the workflow’s trigger. */
function addBefore(
  { graph, catalogue }: GraphContext,
  brick: Brick,
  port: string,
  to: PortRef,
  at: Point,
  settings: GraphNode['config'],
): Edit {
  const added = addNode(graph, brick, positionForPort(brick, port, ['right', 'bottom'], at), settings)
  const start = brick.kind === 'observe' ? startOf(graph, catalogue) : undefined
  const started = start ? connect(added.graph, start, { node: added.id, port: 'run' }).graph : added.graph
  return { ...added, graph: started, pendingWire: { from: { node: added.id, port }, to } }
}

/** Returns the position that puts a brick’s port at a point. */
function positionForPort(brick: Brick, port: string, sides: readonly string[], at: Point): Point {
  const node = { id: '', brick: brick.id, version: brick.version, config: {}, position: at }
  const { ports } = brickLayoutOf(node, brick, undefined, { inputs: [], outputs: [] }, false)
  const end = ports.find(({ id, side }) => id === port && sides.includes(side)) ?? { x: 0, y: 40 }
  return { x: at.x - end.x, y: at.y - end.y }
}
