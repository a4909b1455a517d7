'use client'
import * as Radix from 'radix-ui/popover'
import { useMemo, useRef } from 'react'
import { brickLayoutOf } from '@/app/_graph/brick-layout'
import type { Point } from '@/app/_graph/geometry'
import { BrickIcon } from '@/app/_graph/marks/brick-icon'
import type { Brick } from '@/bricks/kit'
import type { Graph, GraphNode, PortRef } from '@/engine/core'
import { presetSettings, rankWithPresets } from '../catalogue/presets'
import { type LibraryBrick, withInstance } from '../custom/library/library-brick'
import { libraryTexts } from '../custom/library/texts'
import { useMyBricks } from '../custom/library/use-my-bricks'
import { addAfter, type GraphContext, startOf, wiresToNext } from '../edit/add-after'
import { bricksBefore } from '../edit/compatible'
import { addNode, connect, type Edit, samePort, spliceNode } from '../edit/nodes'
import { bricksBetween } from '../edit/splice'
import { sectionsOf } from '../palette/sections'
import { useEditor, useEditorStore } from '../state/context'
import type { Overlay } from '../state/store'
import { editorTexts } from '../texts'
import { ChooseList } from './choose-list'

type PickerOverlay = Extract<Overlay, { kind: 'picker' }>
/** A brick to choose, with the edit that adds it and the announcement for screen readers. */
interface PickerChoice {
  brick: Brick
  announcement: string
  apply: (graph: Graph) => Edit
  isCustom?: true
}

/** A popover with the bricks that fit a loose wire end or a wire. Without either, it lists all bricks. */
export function BrickPicker({ overlay }: { overlay: PickerOverlay }) {
  const store = useEditorStore()
  const bricks = useEditor((state) => state.bricks)
  const graph = useEditor((state) => state.history.present)
  const views = useEditor((state) => state.compiled.views)
  const catalogue = useEditor((state) => state.catalogue)
  const close = () => store.getState().set({ overlay: undefined })
  const { bricks: customBricks } = useMyBricks()
  const offersFor = useMemo(() => {
    const graphContext = { graph, views, catalogue }
    const builtIn = sectionsOf(bricks).flatMap((section) => section.bricks)
    const custom = customBricks.flatMap((one) => customOffers(overlay, one, graphContext))
    // The settings that a search names can change a brick’s ports, and so whether it fits.
    return (search: string) => [...offersOf(overlay, builtIn, graphContext, search), ...custom]
  }, [overlay, bricks, customBricks, graph, views, catalogue])
  const texts = overlay.splice ? editorTexts.splice : editorTexts.picker
  const added = useRef<string | undefined>(undefined)
  function choose({ brick, announcement, apply }: PickerChoice) {
    const state = store.getState()
    state.endUndoStep()
    const edit = apply(state.history.present)
    state.add(edit)
    ;[added.current] = edit.selection ?? []
    state.announce(announcement)
    state.set({ aside: 'brick', overlay: undefined })
  }
  /** Returns the focus to the added brick, or to where it was on the canvas. */
  function restoreFocus(event: Event) {
    event.preventDefault()
    const { canvas } = store.getState()
    if (added.current === undefined) canvas?.focusCanvas()
    else canvas?.focus(added.current)
  }
  return (
    <Radix.Root open onOpenChange={(open) => !open && close()}>
      <Radix.Anchor style={{ position: 'fixed', left: overlay.screen.x, top: overlay.screen.y }} />
      <Radix.Portal>
        <Radix.Content
          aria-label={texts.title}
          align="start"
          sideOffset={4}
          collisionPadding={8}
          onCloseAutoFocus={restoreFocus}
          className="z-toast w-64 animate-pop-in overflow-hidden rounded-3 border border-line bg-raised shadow-2"
        >
          <ChooseList
            label={texts.title}
            placeholder={editorTexts.picker.placeholder}
            nothing={texts.nothing}
            choices={(search) =>
              offersFor(search).map((offer) => ({
                id: `${offer.brick.id}@${offer.brick.version}`,
                title: offer.brick.title,
                note: offer.brick.summary,
                rank: () => rankWithPresets(offer.brick, search),
                icon: <BrickIcon name={offer.brick.icon} />,
                end: offer.isCustom && <span className="shrink-0 text-2xs text-ink-3">{libraryTexts.title}</span>,
                choose: () => choose(offer),
              }))
            }
          />
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  )
}

/** A custom brick is offered like a built-in one, unless that would wire a port that it lacks. */
function customOffers(overlay: PickerOverlay, custom: LibraryBrick, graphContext: GraphContext): PickerChoice[] {
  return offersOf(overlay, [custom.brick], graphContext)
    .filter(({ apply }) => withInstance(custom, apply(graphContext.graph)))
    .map((offer) => ({ ...offer, isCustom: true, apply: (graph) => withInstance(custom, offer.apply(graph)) ?? { graph } }))
}

function offersOf(
  { at, from, after, splice }: PickerOverlay,
  bricks: readonly Brick[],
  graphContext: GraphContext,
  search = '',
): PickerChoice[] {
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
      // A brick that pays is offered although the user must choose its input.
      if (!first && brick.settle?.account)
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
  return bricks.map((brick) => ({
    brick,
    announcement: editorTexts.splice.added(brick.title),
    apply: (now) => addNode(now, brick, { x: at.x - 89, y: at.y - 24 }, settingsOf(brick)),
  }))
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
  const wired = connect(added.graph, { node: added.id, port }, to).graph
  const start = brick.kind === 'observe' ? startOf(graph, catalogue) : undefined
  return { ...added, graph: start ? connect(wired, start, { node: added.id, port: 'run' }).graph : wired }
}

/** Returns the position that puts a brick’s port at a point. */
function positionForPort(brick: Brick, port: string, sides: readonly string[], at: Point): Point {
  const node = { id: '', brick: brick.id, version: brick.version, config: {}, position: at }
  const { ports } = brickLayoutOf(node, brick, undefined, { inputs: [], outputs: [] }, false)
  const end = ports.find(({ id, side }) => id === port && sides.includes(side)) ?? { x: 0, y: 40 }
  return { x: at.x - end.x, y: at.y - end.y }
}
