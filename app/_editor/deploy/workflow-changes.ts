import * as z from 'zod'
import { formatDuration, readSettings } from '@/bricks/kit'
import { type BundleStep, type Catalogue, emptyGraph, expandGraph, findBrick, type Graph, type GraphNode } from '@/engine/core'
import { diffGraphs } from '../versions/diff/diff-graphs'
import { type Change, createBrickNamer, listChanges } from '../versions/diff/diff-words'
import { mergeRowChanges, splitOffRows } from './sections/row-changes'

const configSchema = z.record(z.string(), z.json())
const fieldSchema = z.object({ title: z.string(), widget: z.string(), unit: z.string() }).partial()
const fieldsSchema = z.object({ properties: z.record(z.string(), fieldSchema) })

/**
 * Lists the edits that change what runs: bricks, settings and wires. Settings are named by their labels. Custom bricks are expanded, so an
 * edit inside one is listed, and packing or unpacking is not. An added or removed row of a table is listed by its key, without its bricks.
 */
export function listWorkflowChanges(before: Graph, after: Graph, catalogue: Catalogue): Change[] {
  const [old, expansion] = [expandGraph(before), expandGraph(after)]
  const { graph: running, changes: removedRows } = splitOffRows(old, expansion.graph, 'removed')
  const { graph: next, changes: addedRows } = splitOffRows(expansion, old.graph, 'added')
  const diff = diffGraphs(normalize(running, catalogue), normalize(next, catalogue))
  const changes = mergeRowChanges(listChanges(diff, createBrickNamer(catalogue, running, next)), expansion, catalogue)
  return [...addedRows, ...removedRows, ...changes].map((change) => {
    const node = change.settings.length > 0 ? next.nodes.find(({ id }) => id === change.bricks[0]) : undefined
    if (!node) return change
    const fields = settingFields(node, catalogue)
    const settings = change.settings.map(({ path: [key = '', ...rest], before, after }) => ({
      path: [fields[key]?.title ?? key, ...rest],
      before: withUnit(before, fields[key]),
      after: withUnit(after, fields[key]),
    }))
    return { ...change, settings }
  })
}

/** Drops what is not deployed (layout, notes, pins) and fills in defaults, so that an unset setting is compared by its real value. */
function normalize({ nodes, wires }: Graph, catalogue: Catalogue): Graph {
  return {
    ...emptyGraph(),
    wires,
    nodes: nodes.map((node) => {
      const brick = findBrick(catalogue, node.brick, node.version)
      const settings = brick && readSettings(brick, node.config).data
      const config = settings ? configSchema.parse(JSON.parse(JSON.stringify(settings))) : node.config
      return { ...node, config, position: { x: 0, y: 0 } }
    }),
  }
}

function withUnit(value: Change['settings'][number]['before'], { widget, unit }: z.output<typeof fieldSchema> = {}) {
  if (widget === 'duration' && typeof value === 'number') return formatDuration(value)
  return unit && value !== '' && (typeof value === 'string' || typeof value === 'number') ? `${value}\u00a0${unit}` : value
}

const MAX_VALUE_CHARS = 60

/** Returns a setting’s label, and its value in words. The value is undefined if it is too long for a sentence. */
export function formatSetting(step: BundleStep, key: string, catalogue: Catalogue): { label: string; value: string | undefined } {
  const field = settingFields(step, catalogue)[key]
  const value = withUnit(step.config[key], field) ?? ''
  const text = typeof value === 'boolean' ? (value ? 'on' : 'off') : typeof value === 'object' ? undefined : String(value) || 'none'
  return { label: field?.title ?? key, value: text !== undefined && text.length <= MAX_VALUE_CHARS ? text : undefined }
}

function settingFields(node: Pick<GraphNode, 'brick' | 'version'>, catalogue: Catalogue) {
  const brick = findBrick(catalogue, node.brick, node.version)
  const schema = brick && z.toJSONSchema(brick.config, { io: 'input', unrepresentable: 'any', reused: 'inline' })
  return fieldsSchema.safeParse(schema).data?.properties ?? {}
}
