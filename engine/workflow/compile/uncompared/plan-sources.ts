import { hostOf, truncate } from '../../../../bricks/kit'
import { COMBINATIONS } from '../../../../bricks/kit/sources/combine-rows'
import { MAX_NAME_LENGTH, MAX_SOURCES } from '../../../../bricks/kit/sources/limits'
import type { SourcesFix } from '../../graph/diagnostic'
import { valueAt, withValueAt } from '../../graph/settings-path'
import { nodesBefore } from '../checks/nodes-before'
import { chosenMinimum } from '../min-sources'
import type { ResolvedNode } from '../resolve'
import { type Average, nodeAt, unitOf, usersOf } from './find-averages'

/** Why Sources cannot take the place of some bricks, as a clause. */
type Obstacle = string

const FORMATS: Readonly<Record<string, string>> = { 'json-select': 'json', csv: 'csv', xml: 'xml' }
const NOT_IN_REQUEST = ['expect', 'onFailure', 'fallback']

const unfit = ({ node }: ResolvedNode): Obstacle => `Sources cannot do exactly what “${node.id}” does`
const hasOnlyInputs = ({ from }: ResolvedNode, ...ports: string[]) => Object.keys(from).every((port) => ports.includes(port))

/** Whether a List combines its items as Sources does, and has no guards of its own. */
const isPlainList = ({ config = {} }: ResolvedNode): boolean =>
  (config.operation !== 'median' || config.convention === 'mean-of-two') &&
  config.digits === 18 &&
  config.fillValues !== 'leave-out' &&
  (config.maxItems ?? config.minValue ?? config.maxValue ?? config.emptyValue) === undefined

/**
 * Plans the Sources brick that gives the same value as an average whenever its sources agree. The value keeps its type, because a feed
 * without a description is named after its input’s unit, and the description is part of the feed’s address.
 */
export function planSources(average: Average, nodes: readonly ResolvedNode[]): Omit<SourcesFix, 'kind' | 'title'> | Obstacle {
  const { kind, last, join, ends, isPlain } = average
  if (ends.length > MAX_SOURCES) return `Sources takes at most ${MAX_SOURCES}`
  const traced = ends.map((end, at) => traceSource(end, at, unitOf(last), nodes))
  const obstacle = traced.find((each) => typeof each === 'string')
  if (obstacle) return obstacle
  if (kind === 'mean' && ends.length > 2) return 'Sources takes their median instead'
  if (kind === 'median' && join !== last && last.config?.convention !== 'mean-of-two')
    return `“Median of an even count” of “${last.node.id}” is not the mean of two`
  const isExact = join === last ? Object.keys(last.from).length === ends.length : isPlainList(last)
  if (!isPlain || !isExact || last.from.run || join.from.run || new Set(ends).size < ends.length) return unfit(last)

  const sources = traced.filter((each) => typeof each !== 'string')
  if (unitOf(last) && sources.every(({ entry }) => entry.combine === 'count')) return unfit(last)
  const [start, otherStart] = new Set(sources.map(({ fetch }) => JSON.stringify(fetch.from.run)))
  if (!start || otherStart) return 'their requests are not wired to the same run signal'
  const removed = new Set([last, join, ...sources.flatMap(({ bricks }) => bricks)])
  const isUsedElsewhere = (item: ResolvedNode) => item !== last && usersOf(item, nodes).some((user) => !removed.has(user))
  const shared = [...removed].find(isUsedElsewhere)
  if (shared) return `other bricks also use “${shared.node.id}”`
  // A request stays if another reader needs it, as that of a condition does.
  for (const { fetch } of sources) if (!isUsedElsewhere(fetch)) removed.add(fetch)

  const hosts = sources.map(({ fetch }) => truncate(hostOf(String(fetch.config?.url)), MAX_NAME_LENGTH - 4))
  const names = hosts.map((host, at) => (hosts.indexOf(host) === at ? host : `${host} (${at + 1})`))
  const minSources = join === last ? ends.length : Number(last.config?.minItems || 1)
  if (minSources > ends.length) return unfit(last)
  const settings = {
    name: nodes.find((item) => item.brick.settle?.feed && nodesBefore(item, nodes).includes(last))?.config?.description || undefined,
    sources: sources.map(({ entry }, at) => ({ name: names[at], ...entry })),
    ...chosenMinimum(minSources, ends.length),
  }
  return {
    node: last.node.id,
    // The round trip drops undefined fields, which a graph cannot hold.
    config: JSON.parse(JSON.stringify(settings)),
    removes: [...removed].map(({ node }) => node.id),
    moves: [...sources.flatMap(({ moves }) => moves), { node: last.node.id, path: ['minItems'], to: ['minSources'] }],
  }
}

/** Follows a value back through its guards and its reader to its request, and returns the entry of Sources that does the same. */
function traceSource(end: ResolvedNode, index: number, unit: string | undefined, nodes: readonly ResolvedNode[]) {
  const after = new Map<string, ResolvedNode>()
  let reader = end
  while (!FORMATS[reader.brick.id]) {
    const before = reader.from.value?.port === 'value' && nodeAt(reader, 'value', nodes)
    if (!before || after.has(reader.brick.id) || !fitsEntry(reader)) return unfit(reader)
    after.set(reader.brick.id, reader)
    reader = before
  }
  const { confirmed } = reader.node.config
  if (!reader.config?.confirmed) return `the source of “${reader.node.id}” is not confirmed yet`
  const format = FORMATS[reader.brick.id]
  const [input, output] = format === 'json' ? (['json', 'body'] as const) : (['value', 'text'] as const)
  const fetch = nodeAt(reader, input, nodes)
  if (fetch?.brick.id !== 'http-fetch' || !fetch.config || fetch.config.onFailure === 'value' || !hasOnlyInputs(fetch, 'run'))
    return unfit(fetch ?? reader)
  const [list, maxAge, bound] = ['list', 'max-age', 'bound'].map((id) => after.get(id))
  const isNumber = valueAt(confirmed, ['value', 'as']) === 'decimal' || list?.config?.operation === 'count'
  const passesNull = valueAt(confirmed, ['when']) !== undefined && !after.has('when-present')
  if (!isNumber || passesNull || reader.from[input]?.port !== output || !hasOnlyInputs(reader, input)) return unfit(reader)
  const timeFormat = valueAt(confirmed, ['time', 'format']) === 'period' ? 'period' : 'auto'
  const { node: timeNode, port: timePort } = maxAge?.from.time ?? {}
  if (maxAge && (timeNode !== reader.node.id || timePort !== 'time' || maxAge.config?.format !== timeFormat)) return unfit(maxAge)

  const request = Object.entries(fetch.node.config).filter(([name]) => fetch.config?.[name] !== undefined && !NOT_IN_REQUEST.includes(name))
  const move = (item: ResolvedNode | undefined, path: string[], ...to: string[]) =>
    item ? [{ node: item.node.id, path, to: ['sources', index, ...to] }] : []
  return {
    fetch,
    bricks: [reader, ...after.values()],
    entry: {
      request: Object.fromEntries(request),
      format,
      confirmed: withValueAt(confirmed, ['value', 'unit'], unit),
      combine: list?.config?.operation,
      guards: { maxAgeMs: maxAge?.config?.maxAgeMs, range: bound && { min: bound.config?.min, max: bound.config?.max } },
    },
    moves: [
      ...request.flatMap(([name]) => move(fetch, [name], 'request', name)),
      ...move(reader, ['confirmed'], 'confirmed'),
      ...move(list, ['operation'], 'combine'),
      ...move(maxAge, ['maxAgeMs'], 'guards', 'maxAgeMs'),
      ...['min', 'max'].flatMap((limit) => move(bound, [limit], 'guards', 'range', limit)),
    ],
  }
}

/** Whether an entry of Sources can do what a brick after a reader does. */
function fitsEntry(item: ResolvedNode): boolean {
  const { brick, config } = item
  if (!config || !hasOnlyInputs(item, 'value', 'time')) return false
  if (brick.id === 'bound') return config.outside === 'fault'
  if (brick.id !== 'list') return brick.id === 'max-age' || brick.id === 'when-present'
  const keepsAll = config.fillValues !== 'refuse' || config.items !== 'decimal'
  return COMBINATIONS.some((each) => each === config.operation) && isPlainList(item) && keepsAll && config.minItems === undefined
}
