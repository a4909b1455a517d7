import { toast } from '@/app/_ui/overlays/toast'
import type { Graph, PortRef } from '@/engine/core'
import { type EmptyFieldType, findFieldReader, findReader, proposeEmptyField, proposeField, READERS } from '@/engine/workflow/source'
import { withBricks } from '../catalogue/load-bricks'
import { drawWire } from '../conditions/draw-wire'
import { wireToBrick, wireToPort } from '../edit/layout/port-on-brick'
import type { EditorStore } from '../state/store'
import { addValue, type FieldReading } from './add-value'
import type { FieldDrop, ResponseField } from './response-field'
import { responseTexts as texts } from './texts'

const UNDO_STEP = 'field'
const DOUBT_DURATION_MS = 12_000

/** Makes a field a value, or selects the value that it already is. If reading it raises a question, that is asked first. */
export function makeValue(store: EditorStore, field: ResponseField, drop?: FieldDrop): void {
  const { history, set, announce, endUndoStep } = store.getState()
  const nowMs = Date.now()
  const existing = findFieldReader(history.present, field.node, field.text, field.location, nowMs)
  if (existing) {
    announce(texts.exists(existing.name ?? existing.id))
    endUndoStep()
    finish(store, guardedValueOf(history.present, existing.id), drop)
    return
  }
  const { source, textAs, doubts } = proposeField(field.text, field.location, nowMs)
  if (source) commitValue(store, field, { source, textAs }, drop, doubts)
  else set({ overlay: { kind: 'field', field, drop, isEmpty: proposeEmptyField(field.text, field.location, 'text', nowMs) !== undefined } })
}

/** Makes an empty field a value of the type that the user has chosen. If that type raises another question, it is asked first. */
export function makeEmptyValue(store: EditorStore, field: ResponseField, type: EmptyFieldType, drop?: FieldDrop): void {
  const reading = proposeEmptyField(field.text, field.location, type, Date.now())
  store.getState().set({ overlay: reading ? undefined : { kind: 'field', field, drop, isEmpty: false } })
  if (reading) commitValue(store, field, reading, drop)
}

/** Adds a field’s value, and wires it to the brick on which it was dropped, in one undo step. */
export function commitValue(
  store: EditorStore,
  field: ResponseField,
  reading: FieldReading,
  drop?: FieldDrop,
  doubts: string[] = [],
): void {
  withBricks(store, [READERS[reading.source.format].brick, 'list', 'max-age', 'bound'], () => {
    const { history, catalogue, add, announce, endUndoStep } = store.getState()
    if (!history.present.nodes.some(({ id }) => id === field.node)) return
    const { graph, value, name } = addValue(history.present, catalogue, field, reading, drop?.brick ? undefined : drop?.at)
    endUndoStep()
    add({ graph, selection: [value.node] }, UNDO_STEP)
    announce(texts.added(name))
    if (doubts.length > 0)
      toast.info(texts.added(name), { id: 'field', text: [...new Set(doubts)].join(' '), durationMs: DOUBT_DURATION_MS })
    finish(store, value, drop)
  })
}

/** Returns the output of a reader’s value after the guards that directly follow it. */
function guardedValueOf(graph: Graph, reader: string): PortRef {
  const { maxAge, bound } = findReader(graph, reader) ?? {}
  const follows = (before: string, id: string) => graph.wires.some(({ from, to }) => from.node === before && to.node === id)
  const node = [maxAge, bound].reduce((last, guard) => (guard && follows(last, guard.id) ? guard.id : last), reader)
  return { node, port: 'value' }
}

function finish(store: EditorStore, value: PortRef, drop: FieldDrop | undefined): void {
  if (drop?.brick && drop.brick !== value.node) wireValue(store, value, drop.brick, drop.port)
  const { select, set, canvas, endUndoStep } = store.getState()
  endUndoStep()
  const formBrick = drop?.at ? undefined : drop?.brick
  select([formBrick ?? value.node])
  set({ aside: 'brick' })
  // A dropped value is where the user is looking, so the view stays.
  if (drop || !canvas) return
  requestAnimationFrame(() => canvas.fitReadably())
  canvas.focus(value.node)
}

function wireValue(store: EditorStore, value: PortRef, brick: string, port: string | undefined): void {
  const { history, compiled, catalogue } = store.getState()
  const context = { graph: history.present, views: compiled.views, catalogue }
  const end = { ...value, direction: 'from' } as const
  const wire = port === undefined ? wireToBrick(context, end, brick) : wireToPort(context, end, { node: brick, port })
  if ('reason' in wire) toast.warn(texts.notWired, { id: 'refused-wire', text: wire.reason })
  else drawWire(store, wire, undefined, UNDO_STEP)
}
