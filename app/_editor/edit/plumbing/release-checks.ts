import { describeTexts } from '@/bricks/kit/confirmed/describe'
import { stepsOf } from '@/bricks/kit/confirmed/path'
import { type Confirmed, confirmedSchema } from '@/bricks/kit/confirmed/schema'
import type { Catalogue, Graph, GraphNode } from '@/engine/core'
import { statesHealth } from '@/engine/workflow/source'
import { plumbingTexts as texts } from '../../texts/plumbing'
import { setConfig } from '../config'
import { brickOf, labelOf, type Plumbed, type PlumbingContext } from './step'

/** The ends of paths that say what a number measures. An index is the name of its column. */
const MEASURE =
  /(?:curr|ccy|währung|unit|uom|einheit|decimals|expo|scale|multiplier|nominal|quant|amount|\bper\b|symbol|ticker|pair|base|quote|denom)[^.]*$|\[\d+\]$/i
const ID_PATH = /(?:[._](?:id|ID)|[a-z]I[dD])$/

/** A brick that reads a clicked field, and what its value is used for. */
interface FieldReader {
  node: GraphNode
  source: string
  confirmed: Confirmed
  isTested: boolean
  isPublished: boolean
}

/**
 * Removes the checks of clicked fields that could refuse the event that a Condition waits for, such as “product is Lamp”. It acts when a check
 * comes into that position, so one that the user adds afterwards stays.
 */
export function releaseChecks(edited: Graph, { before, catalogue }: PlumbingContext): Plumbed {
  const [earlier, readers] = [readersOf(before, catalogue), readersOf(edited, catalogue)]
  let graph = edited
  const notices: string[] = []
  for (const reader of readers) {
    const { id } = reader.node
    const old = earlier.find(({ node }) => node.id === id)
    const isNewlyInTheWay = (path: string) => isInTheWay(path, reader, readers) && !(old && isInTheWay(path, old, earlier))
    const checks = Object.entries(reader.confirmed.checks ?? {})
    const released = checks.filter(([path]) => isNewlyInTheWay(path))
    if (released.length === 0) continue
    const kept = checks.filter((check) => !released.includes(check))
    graph = setConfig(graph, id, ['confirmed', 'checks'], kept.length > 0 ? Object.fromEntries(kept) : undefined).graph
    notices.push(texts.checksReleased(labelOf(graph, id, catalogue), describeTexts(Object.fromEntries(released))))
  }
  return { graph, notices }
}

/** Unless the checked field is tested itself, the checks for an error reply stay. So do a number’s measure and all checks of a feed’s untested value. */
function isInTheWay(path: string, { source, confirmed, isTested, isPublished }: FieldReader, readers: readonly FieldReader[]): boolean {
  const tested = readers.filter((other) => other.isTested && other.source === source)
  if (tested.some((other) => other.confirmed.value.path === path)) return true
  // The 0 in an error reply would count as an event, or as a false condition that re-arms a call.
  if (statesHealth(stepsOf(path), confirmed.checks?.[path] ?? '')) return false
  const { as, unit, path: own } = confirmed.value
  const isQuantity = as === 'decimal' && !ID_PATH.test(own)
  const statesMeasure = isQuantity && (MEASURE.test(path) || confirmed.checks?.[path] === unit)
  return tested.length > 0 && !statesMeasure && (isTested || !isPublished)
}

/** A click gives its brick a name, which the readers of guides and templates lack. */
function readersOf(graph: Graph, catalogue: Catalogue): FieldReader[] {
  return graph.nodes.flatMap((node) => {
    const confirmed = node.name === undefined ? undefined : confirmedSchema.safeParse(node.config.confirmed).data
    const source = graph.wires.find(({ to }) => to.node === node.id && to.port !== 'run')?.from.node
    if (!confirmed || source === undefined) return []
    const reached = new Set([node.id])
    // Iterating over a set also visits the items that are added during the loop.
    for (const id of reached) for (const { from, to } of graph.wires) if (from.node === id && to.port !== 'run') reached.add(to.node)
    const users = graph.nodes.flatMap((user) => (reached.has(user.id) && brickOf(user, catalogue)) || [])
    const isTested = users.some(({ flow }) => flow?.testsValue)
    return { node, source, confirmed, isTested, isPublished: users.some(({ settle }) => settle?.feed) }
  })
}
