import { formatParameter } from '@/app/_graph/custom-bricks'
import { brickLabel, type Catalogue, findBrick, findDefinition, type Graph, type Json, type PortRef } from '@/engine/core'
import { changeTexts as texts } from '../../texts/version-panel'
import { definitionKey } from '../same'
import { type BrickChange, type GraphDiff, hasContentChange, type PartChanges } from './diff-graphs'
import { diffSettings, type SettingChange } from './diff-settings'

/** How a part of the graph changed. */
export type Sign = 'added' | 'removed' | 'changed' | 'moved'

/** One change in words, and where it is on the canvas. */
export interface Change {
  key: string
  sign: Sign
  text: string
  /** The bricks that the canvas moves to. */
  bricks: readonly string[]
  settings: readonly SettingChange[]
}

/** Returns a brick’s label, plus its id if another brick has the same label. */
export type NameOf = (id: string) => string

/** Names the bricks of several graphs. If an id occurs in more than one, the title in the last graph is used. */
export function createBrickNamer(catalogue: Catalogue, ...graphs: readonly Graph[]): NameOf {
  const titles = new Map(
    graphs.flatMap(({ nodes, meta }) =>
      nodes.map((node): [string, string] => [
        node.id,
        node.name ?? findDefinition(meta.definitions, node)?.name ?? brickLabel(node, findBrick(catalogue, node.brick, node.version)),
      ]),
    ),
  )
  const titleCounts = new Map<string, number>()
  for (const title of titles.values()) titleCounts.set(title, (titleCounts.get(title) ?? 0) + 1)
  return (id) => {
    const title = titles.get(id)
    return title === undefined ? id : (titleCounts.get(title) ?? 0) > 1 ? `${title} (${id})` : title
  }
}

/** Every change in a sentence of its own: the workflow, bricks, wires, parameters, custom bricks, notes and groups. */
export function listChanges(diff: GraphDiff, nameOf: NameOf): Change[] {
  const createChange = (key: string, sign: Sign, text: string, bricks: readonly string[] = [], settings: readonly SettingChange[] = []) =>
    ({ key, sign, text, bricks, settings }) satisfies Change
  const describePort = ({ node, port }: PortRef) => `${nameOf(node)} ${port}`
  const wire = (sign: 'added' | 'removed') => (one: GraphDiff['wires']['added'][number]) =>
    createChange(
      `${sign} ${describePort(one.from)}>${describePort(one.to)}`,
      sign,
      texts[sign](texts.wire(describePort(one.from), describePort(one.to))),
      [one.from.node, one.to.node],
    )
  const noteName = ({ text }: { text: string }) => (text.trim() === '' ? texts.emptyNote : texts.note(shorten(text)))
  const value = (path: string, before: string, after: string): SettingChange[] => [{ path: [path], before, after }]
  return [
    ...(diff.name ? [createChange('name', 'changed', texts.name(diff.name.before, diff.name.after))] : []),
    ...(diff.summary
      ? [createChange('summary', 'changed', texts.summary, [], value('summary', diff.summary.before, diff.summary.after))]
      : []),
    ...(diff.tags
      ? [createChange('tags', 'changed', texts.tags, [], value('tags', diff.tags.before.join(', '), diff.tags.after.join(', ')))]
      : []),
    ...diff.added.map(({ id }) => createChange(`brick ${id}`, 'added', texts.added(nameOf(id)), [id])),
    ...diff.removed.map(({ id }) => createChange(`brick ${id}`, 'removed', texts.removed(nameOf(id)), [id])),
    ...diff.changed
      .filter(hasContentChange)
      .map((change) => createChange(`brick ${change.id}`, 'changed', describeBrickChange(change, nameOf), [change.id], change.settings)),
    ...diff.wires.added.map(wire('added')),
    ...diff.wires.removed.map(wire('removed')),
    ...listParts(diff.parameters, {
      key: ({ name }) => `parameter ${name}`,
      name: ({ label, name }) => texts.parameter(label || name),
      bricks: ({ settings }) => settings.map(({ node }) => node),
      fields: ({ settings, ...fields }) => ({
        ...fields,
        ...(typeof fields.default === 'number' && { default: formatParameter({ settings }, fields.default) }),
        settings: settings.map(({ node, path, text }) => `${nameOf(node)} › ${path.join(' › ')}${text ? `: ${text}` : ''}`).join('\n'),
      }),
    }),
    ...listParts(diff.definitions, {
      key: (definition) => `definition ${definitionKey(definition)}`,
      name: ({ name, version }) => texts.definition(name, version),
      fields: (definition) => definition,
    }),
    ...listParts(diff.notes, { key: ({ id }) => `note ${id}`, name: noteName }),
    ...listParts(diff.groups, { key: ({ id }) => `group ${id}`, name: ({ name }) => texts.group(name) }),
    ...diff.changed
      .filter((change) => !hasContentChange(change))
      .map(({ id }) => createChange(`brick ${id}`, 'moved', texts.moved(nameOf(id)), [id])),
  ]
}

/** How the items of a list are described. `fields` gives the values that a changed item shows before and after. */
interface PartDescriber<T> {
  key: (part: T) => string
  name: (part: T) => string
  bricks?: (part: T) => string[]
  fields?: (part: T) => Json
}

/** Describes each added, removed and changed item of a list. */
export function listParts<T>({ added, removed, changed }: PartChanges<T>, { key, name, bricks, fields }: PartDescriber<T>): Change[] {
  const one = (sign: 'added' | 'removed' | 'changed', part: T, before?: T): Change => ({
    key: key(part),
    sign,
    text: texts[sign](name(part)),
    bricks: bricks?.(part) ?? [],
    settings: fields && before ? diffSettings(fields(before), fields(part)) : [],
  })
  return [
    ...added.map((part) => one('added', part)),
    ...removed.map((part) => one('removed', part)),
    ...changed.map(({ before, after }) => one('changed', after, before)),
  ]
}

function describeBrickChange(
  { id, before, after, settings, renamed, replaced, turned, targets, pins }: BrickChange,
  nameOf: NameOf,
): string {
  const what = nameOf(id)
  const phrases = [
    replaced ? (before.brick === after.brick ? texts.newVersion(what, after.version) : texts.replaced(before.brick, what)) : '',
    settings.length > 0 && !replaced ? texts.settings(what, settings.length) : '',
    renamed ? texts.named(what, before.name) : '',
    turned ? texts[turned](what) : '',
    targets ? texts.targets(what) : '',
    pins ? texts.pins(what) : '',
  ]
  return phrases.filter(Boolean).join('. ')
}

const shorten = (text: string): string => {
  const line = text.trim().split('\n')[0] ?? ''
  return line.length > 40 ? `${line.slice(0, 39)}…` : line
}
