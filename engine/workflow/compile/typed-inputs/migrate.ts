/**
 * Up to release 0.5.0, a typed value got the first of its port’s types that could parse it, and a value that was not text was ignored. So
 * `[5000, 3000]` became a list of times, which a contract received as 5 and 3. This module finds such values in what users stored.
 */
import { Fault, type InputPort, readValue, truncate } from '../../../../bricks/kit'
import { formatIsoTime } from '../../../../bricks/kit/time/unix-seconds'
import { parseLeaf } from '../../../../bricks/kit/typed-text/syntax'
import type { Graph, GraphNode } from '../../graph/graph'
import { inputTextOf } from '../../graph/input-values'
import { type Catalogue, findBrick } from '../catalogue'
import { typeOf } from '../port-fit'
import { CONSTANT, constantIdOf } from './constants'
import { portsOf, readInput, type TypedInput } from './read-input'
import { typedInputsOf } from './with-constants'

/** A value that was typed into the input `port` of `node`, and did not arrive as it does today. `type` is the type that it had. */
interface Misreading {
  node: string
  port: string
  type?: string
  change: string
}

/** The Constant that a release inserted for a misread value, with today’s settings. Without `change`, they give the same value. */
interface MisreadConstant extends Omit<Misreading, 'change'> {
  constant: string
  settings: GraphNode['config']
  change?: string
}

/** Finds the misread values among those typed into the given nodes of a workflow. `graph` has today’s settings. */
export function findMisreadInputs(graph: Graph, nodeIds: ReadonlySet<string>, catalogue: Catalogue): Misreading[] {
  const nodes = graph.nodes.filter(({ id }) => nodeIds.has(id))
  return typedInputsOf({ ...graph, nodes }, catalogue).flatMap((input) => misreadingOf(input) ?? [])
}

/**
 * Finds the misread values of a bundle, where they are steps of Constant 1. Only their ids and types tell them from the owner’s own
 * Constants. `graph` is `stored` with today’s settings.
 */
export function findMisreadConstants(stored: Graph, graph: Graph, catalogue: Catalogue): MisreadConstant[] {
  const constants = stored.nodes.filter(({ brick, version }) => brick === CONSTANT.brick && version === 1)
  return constants.flatMap(({ id: constant, config: { value: raw, type } }) => {
    const [wire, ...others] = graph.wires.filter(({ from }) => from.node === constant)
    const node = graph.nodes.find(({ id }) => id === wire?.to.node)
    const brick = node && findBrick(catalogue, node.brick, node.version)
    if (!wire || !brick || others.length > 0 || typeof raw !== 'string') return []
    const { port } = wire.to
    const isInserted = [constant, constant.replace(/-\d+$/, '')].includes(constantIdOf(node.id, port))
    const spec = isInserted ? portsOf(brick, node.config)[port] : undefined
    const misreading = spec && misreadingOf({ node, port, spec, raw })
    if (!spec || !misreading?.type || misreading.type !== type) return []
    const { change, ...input } = misreading
    // A brick that writes times in milliseconds undid the mistake.
    const times = node.config.timeUnit === 'ms' ? timesIn(misreading.type, raw) : undefined
    if (times) {
      const dates = times.map(formatIsoTime)
      return { ...input, constant, settings: { type, value: type === 'time' ? dates.join() : JSON.stringify(dates) } }
    }
    // A text that the port refuses gets the port’s first type, so that the Constant reports it.
    const settings = readInput({ node, port, spec, raw }).constant?.config ?? { value: raw, type: spec.accepts[0] ?? type }
    return { ...input, constant, settings, change }
  })
}

function misreadingOf(input: TypedInput): Misreading | undefined {
  const { node, port, spec, raw } = input
  const text = inputTextOf(raw)
  const subject = `${text.length > 100 ? `${truncate(text, 99)}…` : text} at “${spec.title}”`
  const place = { node: node.id, port }
  if (typeof raw !== 'string')
    return spec.optional ? { ...place, change: `The value ${subject} was ignored because it is not text, and is now used.` } : undefined
  const type = guessType(spec, raw)
  if (type === undefined || type === spec.accepts[0]) return undefined
  if (type === 'text' && spec.accepts[0] === 'bytes(32)' && parseLeaf(raw).text !== raw)
    return { ...place, type, change: `The quotes or spaces around ${subject} were a part of the text, and are now left out.` }
  const wasTakenForTime = timesIn(type, raw)?.some((ms) => ms !== 0) && readInput(input).constant?.config.type !== type
  if (!wasTakenForTime) return undefined
  return { ...place, type, change: `The value ${subject} was taken for a time in milliseconds, and now counts as it was entered.` }
}

function guessType({ accepts }: InputPort, text: string): string | undefined {
  const types = accepts.filter((type) => !/^(?:any|signal|price)|\?$/.test(type))
  return types.find((type) => {
    try {
      readValue(typeOf(type), text, 0)
      return true
    } catch (error) {
      if (error instanceof Fault) return false
      throw error
    }
  })
}

const timesIn = (type: string, text: string): number[] | undefined =>
  type === 'time' || type === 'list<time>' ? [readValue(typeOf(type), text, 0)].flat().map(Number) : undefined
