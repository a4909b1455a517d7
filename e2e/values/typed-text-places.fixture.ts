/** Every place that reads typed text, behind one interface. Bricks are compiled in a graph, and run in their newest version. */
import { type Hex, isHex, slice } from 'viem'
import { readEdited } from '../../app/_editor/inspector/data/edited-value'
import { readDecimalText } from '../../app/_editor/inspector/widgets/numbers'
import { parseCell } from '../../app/_editor/parameters/table/cells'
import { readQuery } from '../../app/_editor/template-form/form-link'
import { bricks } from '../../bricks'
import { type Brick, canonicalDecimal, Fault, type Host, type PortValues, parseType, type Value } from '../../bricks/kit'
import { chainDefaultOf, FINALITY_METHOD } from '../../bricks/kit/chains/chain-finality'
import { decodeAbi, readAbiTypes } from '../../bricks/kit/codec/abi'
import { fromPlain } from '../../bricks/kit/codec/plain'
import { runBrick } from '../../bricks/kit/run-brick.fixture'
import type { ScaleType } from '../../bricks/kit/substrate/excerpt-schema'
import { writeStandardText } from '../../bricks/kit/typed-text'
import { UsageError } from '../../engine/cli/command'
import { setParameters } from '../../engine/cli/deploying/load-workflow'
import { readRunValues } from '../../engine/cli/deploying/run-values'
import { catalogueOf, compile, emptyGraph, type Graph, type GraphNode, type Parameter } from '../../engine/core'

/** A type as each kind of receiver declares it. A place skips the types that it cannot declare. */
export interface Receiver {
  /** Left out for a tuple by position, because the fields of a record have no order. */
  wire?: string
  abi?: string
  /** The field’s type comes first. */
  scale?: ScaleType[]
  /** Any value of the type, for a place that needs one beside the text. */
  sample: Value
}

export interface Place {
  name: string
  takes(receiver: Receiver): boolean
  /** Returns the value that the place uses. One that only compares returns `candidate` if the text equals it. @throws {Refusal} */
  read(receiver: Required<Receiver>, text: string, candidate: Value): Value | Promise<Value>
}

/** The place has refused the text before any run. */
export class Refusal extends Error {}

const catalogue = catalogueOf(bricks)
const CONTRACT = `0x${'77'.repeat(20)}`
const ID: Hex = `0x${'11'.repeat(32)}`
const NO_SCALING = { decimals: 0, decimalsOf: {}, timeUnit: 's', rounding: 'exact' } as const

function newest(id: string): Brick {
  const brick = bricks.find((one) => one.id === id)
  if (!brick) throw new Error(`There is no brick ${id}.`)
  return brick
}

const nodeOf = (id: string, brick: string, config: object): GraphNode => ({
  id,
  brick,
  version: newest(brick).version,
  config: JSON.parse(JSON.stringify(config)),
  position: { x: 0, y: 0 },
})

/** The type and value of each wired input, by port. */
type Wired = Record<string, [type: string, value: Value]>

/** Compiles a brick, and returns its step’s settings with the values that reach its inputs. */
async function compileBrick(id: string, settings: object, wired: Wired = {}) {
  const brick = newest(id)
  const constants = Object.entries(wired).map(([port, [type, value]]) =>
    nodeOf(port, 'constant', { type, value: writeStandardText(parseType(type), value) }),
  )
  const graph = { ...emptyGraph(), nodes: [nodeOf('subject', id, settings), ...constants] }
  const wires = constants.map((node) => ({ from: { node: node.id, port: 'value' }, to: { node: 'subject', port: node.id } }))
  if (brick.kind !== 'trigger') {
    graph.nodes.push(nodeOf('trigger', 'manual', {}))
    wires.push({ from: { node: 'trigger', port: 'run' }, to: { node: 'subject', port: 'run' } })
  }
  const result = compile({ ...graph, wires }, catalogue)
  if (!result.compiled) throw new Refusal(result.diagnostics.map(({ message }) => message).join(' '))
  const { plan, types: wireTypes } = result.compiled
  const step = plan.steps.find((one) => one.id === 'subject')
  const inputs: PortValues = {}
  const types: Record<string, string> = {}
  for (const [port, from] of Object.entries(step?.inputs ?? {})) {
    const source = plan.steps.find((one) => one.id === from.node && one.brick === 'constant')
    if (!source) continue
    inputs[port] = (await runBrick(newest('constant'), { config: source.config })).outputs.value ?? null
    types[port] = wireTypes[`${from.node}.value`] ?? ''
  }
  return { brick, config: step?.config ?? {}, inputs, types }
}

async function execute(id: string, settings: object, wired: Wired = {}, host: Partial<Pick<Host, 'http' | 'chain'>> = {}) {
  const { brick, ...given } = await compileBrick(id, settings, wired)
  return (await runBrick(brick, { ...given, ...host })).outputs
}

async function payloadOf(id: string, settings: object): Promise<string> {
  const { brick, config, inputs, types } = await compileBrick(id, settings)
  const inputTypes = Object.fromEntries(Object.entries(types).map(([port, type]) => [port, parseType(type)]))
  const call = brick.settle?.call({ config, inputs, inputTypes, nowMs: 0, deployment: ID, bundle: ID, run: ID })
  if (call?.refused) throw call.refused
  return call?.data ?? ''
}

function decode(abi: string, data: unknown): Value {
  const types = readAbiTypes(`${abi} x`)
  const [plain = null] = decodeAbi(types, String(data))
  const [field] = types.fields
  return field ? fromPlain('x', field.shape, plain, NO_SCALING) : null
}

const decodeCall = (abi: string, data: unknown): Value => decode(abi, isHex(data) ? slice(data, 4) : data)

/** Runs EVM read on a chain of one block, and returns the first parameter of its `eth_call` or `eth_getLogs`. */
async function requestOfRead(settings: object): Promise<Record<string, unknown>> {
  let asked: unknown
  const request: Host['chain']['request'] = async ({ method, params }) => {
    if (method === FINALITY_METHOD) return chainDefaultOf()
    if (method !== 'eth_call' && method !== 'eth_getLogs') return { number: '0x64', hash: ID, timestamp: '0x1' }
    asked = params[0]
    return method === 'eth_call' ? ID : []
  }
  await execute('evm-read', { contract: CONTRACT, ...settings }, {}, { chain: { request } })
  return Object(asked)
}

const viewOf = (abi: string) => ({ mode: 'call', contract: CONTRACT, function: `f(${abi} x) returns (uint256)` })
const callOf = (types: ScaleType[]) => ({ kind: 'call', pallet: 'Test', name: 'go', types, index: [0, 0], fields: [['x', 0]] })
const eventOf = (types: ScaleType[]) => ({ ...callOf(types), kind: 'event', name: 'Went' })

/** Runs a trigger on its sample, which passes its filter. */
async function sampledField(id: string, settings: object): Promise<Value> {
  const { brick, config } = await compileBrick(id, settings)
  return (await runBrick(brick, { config, trigger: brick.trigger?.sample?.(config, 0) ?? null })).outputs.x ?? null
}

const isAbi = ({ abi }: Receiver) => abi !== undefined
const isWire = ({ wire }: Receiver) => wire !== undefined
const among =
  (...types: string[]) =>
  ({ wire = '' }: Receiver) =>
    types.includes(wire)
const isSingle = among('decimal', 'bool', 'time', 'address(evm)', 'bytes', 'bytes(4)')

const CALL_PLACES: Place[] = [
  {
    name: 'an input of Contract write',
    takes: isAbi,
    read: async ({ abi }, x) =>
      decodeCall(abi, await payloadOf('contract-write', { mode: 'function', signature: `f(${abi} x)`, $inputs: { x } })),
  },
  {
    name: 'an input of Encode',
    takes: isAbi,
    read: async ({ abi }, x) => decode(abi, Object.values(await execute('encode', { types: `${abi} x`, $inputs: { x } }))[0]),
  },
  {
    name: 'an argument of Safe calls',
    takes: isAbi,
    async read({ abi }, x, candidate) {
      const payloadWith = (text: string) =>
        payloadOf('safe-calls', {
          safe: `0x${'5a'.repeat(20)}`,
          job: 'test',
          calls: [{ action: 'function', contract: CONTRACT, signature: `f(${abi} x)`, args: { x: text } }],
        })
      const standard = typeof candidate === 'string' ? candidate : JSON.stringify(candidate)
      return (await payloadWith(x)) === (await payloadWith(standard)) ? candidate : null
    },
  },
  {
    name: 'an input of EVM read',
    takes: isAbi,
    read: async ({ abi }, x) => decodeCall(abi, (await requestOfRead({ ...viewOf(abi), $inputs: { x } })).data),
  },
  {
    name: 'an argument of EVM read',
    takes: isAbi,
    read: async ({ abi }, x) => decodeCall(abi, (await requestOfRead({ ...viewOf(abi), args: { x } })).data),
  },
  {
    name: 'the filter of EVM read',
    takes: among('decimal', 'bool', 'address(evm)', 'bytes(4)'),
    async read({ abi }, x) {
      const { topics } = await requestOfRead({ mode: 'logs', event: `E(${abi} indexed x)`, topics: { x } })
      return decode(abi, Object(topics)[1])
    },
  },
  {
    name: 'an argument of State threshold',
    takes: isAbi,
    async read({ abi }, x) {
      const { brick, config } = await compileBrick('chain-threshold', { ...viewOf(abi), args: { x }, line: '5' })
      const watch = brick.trigger?.watch?.(config)
      return watch?.kind === 'state' ? decodeCall(abi, Object(watch.read.params[0]).data) : null
    },
  },
  {
    name: 'the filter of Chain event',
    takes: (receiver) => isAbi(receiver) && isSingle(receiver),
    read: ({ abi }, x) => sampledField('chain-event', { contract: CONTRACT, event: `E(${abi} x)`, where: { x } }),
  },
  {
    name: 'the filter of Substrate event',
    takes: ({ scale }) => scale !== undefined,
    read: ({ scale }, x) => sampledField('substrate-event', { entry: eventOf(scale), arguments: { x } }),
  },
  {
    name: 'an argument of Substrate call',
    takes: ({ scale }) => scale !== undefined,
    async read({ scale }, x, candidate) {
      const entry = { ...callOf(scale), pallet: 'System', name: 'remark' }
      const payloadWith = (text: string) => payloadOf('substrate-call', { entry, arguments: { x: text } })
      const standard = typeof candidate === 'string' ? candidate : JSON.stringify(candidate)
      return (await payloadWith(x)) === (await payloadWith(standard)) ? candidate : null
    },
  },
]

const outputOf = async (outputs: Promise<PortValues>): Promise<Value> => (await outputs).value ?? null
const isSetting = among('decimal', 'text', 'bool', 'time')

const SETTING_PLACES: Place[] = [
  { name: 'Constant', takes: isWire, read: ({ wire }, value) => outputOf(execute('constant', { type: wire, value })) },
  {
    name: '“Compare to” of Condition',
    takes: isWire,
    read: async ({ wire }, right, candidate) =>
      (await execute('condition', { operator: 'eq', right }, { left: [wire, candidate] })).true ? candidate : null,
  },
  {
    name: 'a case of Switch',
    takes: isWire,
    read: async ({ wire }, when, candidate) =>
      (await execute('switch', { cases: [{ name: 'hit', when }] }, { value: [wire, candidate] })).hit ? candidate : null,
  },
  {
    name: 'a value of Lookup',
    takes: isSetting,
    read: ({ wire }, text) => outputOf(execute('lookup', { as: wire, table: { key: text } }, { value: ['text', 'key'] })),
  },
  {
    name: 'the default of Previous',
    takes: isSetting,
    read: ({ wire, sample }, otherwise) => outputOf(execute('previous', { atFirst: 'default', otherwise }, { value: [wire, sample] })),
  },
  {
    name: '“Value if empty” of List',
    takes: isSetting,
    read: ({ wire }, emptyValue) =>
      outputOf(execute('list', { operation: 'first', items: wire, emptyValue }, { value: [`list<${wire}>`, []] })),
  },
  {
    name: 'the fallback of EVM read',
    takes: (receiver) => isAbi(receiver) && isWire(receiver),
    read({ abi }, fallback) {
      const request = () => Promise.reject(new Fault('rpc_error', 'The node is down.', { remedy: 'Try later.' }))
      const settings = { mode: 'call', contract: CONTRACT, function: `f() returns (${abi})`, onFailure: 'value', fallback, retries: 0 }
      return outputOf(execute('evm-read', settings, {}, { chain: { request } }))
    },
  },
]

const parameterOf = (wire: string): Parameter => ({
  name: 'x',
  label: 'X',
  type: wire === 'bool' ? 'boolean' : 'decimal',
  settings: [{ node: 'subject', path: ['value'] }],
})
const isParameter = among('decimal', 'bool')

/** A parameter keeps the zeros of a plain decimal, which do not change its value. */
function withoutZeros(value: Value | undefined): Value {
  if (value === undefined) throw new Refusal('The text is kept as it is, and the compiler reports it.')
  return typeof value === 'string' ? canonicalDecimal(value) : value
}

/** Turns the errors by which a command or a dialog refuses a text into a {@link Refusal}. */
async function refusing<Result>(work: () => Result | Promise<Result>): Promise<Result> {
  try {
    return await work()
  } catch (error) {
    throw error instanceof Fault || error instanceof UsageError ? new Refusal(error.message) : error
  }
}

const OTHER_PLACES: Place[] = [
  {
    name: 'a field of a Form',
    takes: (receiver) => isSingle(receiver) || receiver.wire === 'text',
    async read({ wire }, text) {
      const { brick, config } = await compileBrick('form', { fields: { x: wire } })
      const { values = [] } = await refusing(() => readRunValues([`x=${text}`], brick.trigger?.form?.fields(config)))
      return (await runBrick(brick, { config, trigger: brick.trigger?.form?.input(config, 0, values) ?? null })).outputs.x ?? null
    },
  },
  {
    name: '--set',
    takes: isParameter,
    async read({ wire }, text) {
      const { meta, ...empty } = emptyGraph()
      const graph: Graph = { ...empty, nodes: [nodeOf('subject', 'constant', {})], meta: { ...meta, parameters: [parameterOf(wire)] } }
      const result = await refusing(() => setParameters(graph, 'flow.json', [`x=${text}`]))
      return withoutZeros(result.ok ? result.graph.nodes[0]?.config.value : undefined)
    },
  },
  {
    name: 'a parameter in a form’s link',
    takes: isParameter,
    read: ({ wire }, x) => withoutZeros(readQuery([parameterOf(wire)], new URLSearchParams({ x }).toString()).values.x),
  },
  {
    name: 'a number’s field in the editor',
    takes: among('decimal'),
    read: (_, text) => withoutZeros([readDecimalText(text)].find((stored) => /^-?\d+(?:\.\d+)?$/.test(stored))),
  },
  {
    name: 'a table’s cell',
    takes: isParameter,
    read: ({ wire }, text) =>
      withoutZeros(parseCell({ name: 'x', label: 'X', kind: wire === 'bool' ? 'boolean' : 'decimal' }, text.trim())),
  },
  {
    name: 'a pinned value',
    takes: isWire,
    read({ wire }, text) {
      const result = readEdited(wire, text, 0)
      if (!result.ok) throw new Refusal(result.message)
      return result.value
    },
  },
]

export const PLACES: readonly Place[] = [...CALL_PLACES, ...SETTING_PLACES, ...OTHER_PLACES]
