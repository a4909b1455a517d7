import { withInnerIds } from '@/app/_graph/instances'
import type { BrickDefinition, Graph, GraphNode, Group, Note, Parameter, Wire } from '@/engine/core'
import { wireKey } from '../../state/store'
import { definitionKey, same } from '../same'
import { diffSettings, type SettingChange } from './diff-settings'

/** How one brick differs. */
export interface BrickChange {
  id: string
  before: GraphNode
  after: GraphNode
  settings: SettingChange[]
  moved: boolean
  renamed: boolean
  /** Whether this id now belongs to another kind of brick, or to another version of it. */
  replaced: boolean
  /** Whether the brick was disabled or enabled; undefined if neither. */
  turned: 'off' | 'on' | undefined
  /** Whether its targets changed. */
  targets: boolean
  /** Whether its pinned values changed. */
  pins: boolean
}

/** The added, removed and changed items of a list. */
export interface PartChanges<T> {
  added: T[]
  removed: T[]
  changed: { before: T; after: T }[]
}

/** The differences between two graphs, in the order of the later graph. Removed items are in the order of the earlier one. */
export interface GraphDiff {
  added: GraphNode[]
  removed: GraphNode[]
  changed: BrickChange[]
  wires: { added: Wire[]; removed: Wire[] }
  notes: PartChanges<Note>
  groups: PartChanges<Group>
  parameters: PartChanges<Parameter>
  definitions: PartChanges<BrickDefinition>
  name: { before: string; after: string } | undefined
  summary: { before: string; after: string } | undefined
  tags: { before: readonly string[]; after: readonly string[] } | undefined
}

/** Compares two graphs. Parts that are identical by reference are skipped, so that a small edit of a large graph is diffed quickly. */
export function diffGraphs(before: Graph, after: Graph): GraphDiff {
  const beforeByKey = new Map(before.nodes.map((node) => [node.id, node]))
  const afterByKey = new Map(after.nodes.map((node) => [node.id, node]))
  const had = new Map(before.wires.map((wire) => [wireKey(wire), wire]))
  const has = new Map(after.wires.map((wire) => [wireKey(wire), wire]))
  return {
    added: after.nodes.filter(({ id }) => !beforeByKey.has(id)),
    removed: before.nodes.filter(({ id }) => !afterByKey.has(id)),
    changed: after.nodes.flatMap((node) => {
      const was = beforeByKey.get(node.id)
      return was ? diffBrick(was, node, before, after) : []
    }),
    wires: {
      added: [...has].flatMap(([key, wire]) => (had.has(key) ? [] : [wire])),
      removed: [...had].flatMap(([key, wire]) => (has.has(key) ? [] : [wire])),
    },
    notes: diffParts(({ id }) => id, before.meta.notes, after.meta.notes),
    groups: diffParts(({ id }) => id, before.meta.groups, after.meta.groups),
    parameters: diffParts(({ name }) => name, before.meta.parameters, after.meta.parameters),
    definitions: diffParts<BrickDefinition>(definitionKey, before.meta.definitions, after.meta.definitions),
    name: before.name === after.name ? undefined : { before: before.name, after: after.name },
    summary: before.meta.summary === after.meta.summary ? undefined : { before: before.meta.summary, after: after.meta.summary },
    tags: same(before.meta.tags, after.meta.tags) ? undefined : { before: before.meta.tags, after: after.meta.tags },
  }
}

function diffBrick(before: GraphNode, after: GraphNode, was: Graph, is: Graph): BrickChange[] {
  const { id } = after
  const ids = [...withInnerIds(is, [id])]
  const change: BrickChange = {
    id,
    before,
    after,
    settings: before.config === after.config ? [] : diffSettings(before.config, after.config),
    moved: before.position.x !== after.position.x || before.position.y !== after.position.y,
    renamed: before.name !== after.name,
    replaced: before.brick !== after.brick || before.version !== after.version,
    turned: before.disabled === after.disabled ? undefined : after.disabled ? 'off' : 'on',
    targets: ids.some((one) => !same(at(was.meta.targets, one) ?? [], at(is.meta.targets, one) ?? [])),
    pins: ids.some((one) => !same(at(was.meta.pins ?? {}, one) ?? {}, at(is.meta.pins ?? {}, one) ?? {})),
  }
  return change.moved || hasContentChange(change) ? [change] : []
}

/** Whether a brick changed in more than its position. */
export const hasContentChange = ({ settings, renamed, replaced, turned, targets, pins }: BrickChange): boolean =>
  settings.length > 0 || renamed || replaced || turned !== undefined || targets || pins

/** Whether a diff contains no change. */
export function isSame(diff: GraphDiff): boolean {
  const { added, removed, changed, wires, notes, groups, parameters, definitions, name, summary, tags } = diff
  const parts = [notes, groups, parameters, definitions].flatMap((part) => [part.added, part.removed, part.changed])
  return (
    [added, removed, changed, wires.added, wires.removed, ...parts].every((list) => list.length === 0) &&
    name === undefined &&
    summary === undefined &&
    tags === undefined
  )
}

const at = <T>(record: Readonly<Record<string, T>>, key: string): T | undefined => (Object.hasOwn(record, key) ? record[key] : undefined)

/** Compares two lists whose items have a key. */
export function diffParts<T>(keyOf: (part: T) => string, before: readonly T[] = [], after: readonly T[] = []): PartChanges<T> {
  const beforeByKey = new Map(before.map((part) => [keyOf(part), part]))
  const afterByKey = new Map(after.map((part) => [keyOf(part), part]))
  return {
    added: after.filter((part) => !beforeByKey.has(keyOf(part))),
    removed: before.filter((part) => !afterByKey.has(keyOf(part))),
    changed: after.flatMap((part) => {
      const was = beforeByKey.get(keyOf(part))
      return was && !same(was, part) ? [{ before: was, after: part }] : []
    }),
  }
}
