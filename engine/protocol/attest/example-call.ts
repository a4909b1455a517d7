import { toFunctionSelector } from 'viem'
import { type Brick, Fault, type FaultData, type InputTypes, type PortValues, type Value, type WireType } from '../../../bricks/kit'
import { protocolOfType } from '../../../bricks/kit/requests/wire'
import { type DecodedCall, describeCall, formatCall } from './describe-call'

/** A formatted call, such as `result(1234)`, and the input values that produce it. */
export type ExampleCall = { ok: true; inputs: PortValues; call: string } | { ok: false; inputs: PortValues; fault: FaultData }

/** Example numbers in order of preference: first one with decimals, then integers that fit ever smaller types. */
const AMOUNTS = ['3482.24', '1234', '12', '1', '0'] as const
const ID = `0x${'00'.repeat(32)}` as const

/**
 * Returns an example of a settle brick’s call. It uses the values seen at the inputs, and placeholders for missing ones. Returns undefined
 * if the settings are invalid.
 */
export function exampleCall(
  brick: Brick,
  config: unknown,
  inputTypes: InputTypes,
  seen: PortValues,
  nowMs: number,
): ExampleCall | undefined {
  const encodeCall = (inputs: PortValues): string => {
    const settleCall = brick.settle?.call({ config, inputs, inputTypes, nowMs, deployment: ID, bundle: ID, run: ID })
    if (settleCall?.refused) throw settleCall.refused
    return settleCall?.data ?? '0x'
  }
  const ports = Object.entries(inputTypes)
  try {
    const { settle } = brick
    if (settle?.interface(config) === undefined) return undefined
    const inputs = ports.every(([port]) => Object.hasOwn(seen, port)) ? seen : fillWithExamples(ports, seen, encodeCall, nowMs)
    try {
      return { ok: true, inputs, call: describePayload(settle, config, encodeCall(inputs)) }
    } catch (error) {
      return { ok: false, inputs, fault: Fault.from(error).toJSON() }
    }
  } catch {
    // The compiler reports invalid settings.
    return undefined
  }
}

/** Describes the data of a settle brick’s call on one line, such as `result(1234)`. */
export function describePayload(settle: NonNullable<Brick['settle']>, config: unknown, data: string): string {
  const call = decodePayload(settle, config, data)
  return call ? formatCall(call) : data
}

/** Decodes the data of a settle brick’s call. Arguments that are packed into bytes are decoded too. */
export function decodePayload(settle: NonNullable<Brick['settle']>, config: unknown, data: string): DecodedCall | undefined {
  const described = settle.describe?.(config, data)
  if (described) return described
  const whole = describeCall(settle.signature(config), data) ?? describeCall(settle.interface(config), data)
  const types = settle.inside?.(config)
  return (whole && types !== undefined ? unpacked(whole, types) : undefined) ?? whole
}

/** Decodes the bytes of the last argument as the arguments of a call with the same name. */
function unpacked({ name, args }: DecodedCall, types: string): DecodedCall | undefined {
  const signature = `${name}(${types})`
  const bytes = args.at(-1)?.value
  return typeof bytes === 'string' ? describeCall(signature, `${toFunctionSelector(`function ${signature}`)}${bytes.slice(2)}`) : undefined
}

/** Fills each port that has no value with the first example number that the call accepts. */
function fillWithExamples(
  ports: readonly [string, WireType][],
  seen: PortValues,
  encodeCall: (inputs: PortValues) => string,
  nowMs: number,
): PortValues {
  let inputs: PortValues = Object.fromEntries(ports.map(([port, type]) => [port, sampleOf(type, '0', nowMs)]))
  encodeCall(inputs)
  inputs = { ...inputs, ...Object.fromEntries(ports.flatMap(([port]) => (seen[port] === undefined ? [] : [[port, seen[port]]]))) }
  for (const [port, type] of ports) {
    if (seen[port] !== undefined) continue
    for (const amount of isAmount(type) ? AMOUNTS : AMOUNTS.slice(1)) {
      const next = { ...inputs, [port]: sampleOf(type, amount, nowMs) }
      if (!acceptsInputs(encodeCall, next)) continue
      inputs = next
      break
    }
  }
  return inputs
}

function acceptsInputs(encodeCall: (inputs: PortValues) => string, inputs: PortValues): boolean {
  try {
    encodeCall(inputs)
    return true
  } catch {
    return false
  }
}

const isAmount = (type: WireType): boolean => type.kind === 'price' || (type.kind === 'decimal' && type.unit !== undefined)

function sampleOf(type: WireType, amount: string, nowMs: number): Value {
  switch (type.kind) {
    case 'signal':
    case 'bool':
      return true
    case 'text':
      return 'text'
    case 'time':
      return nowMs
    case 'bytes':
      return `0x${'00'.repeat(type.size ?? 1)}`
    case 'address':
      return `0x${'00'.repeat(type.chain === 'evm' ? 20 : 32)}`
    case 'price':
      return { amount, base: type.base ?? 'ETH', quote: type.quote ?? 'USD', timeMs: nowMs, sources: [] }
    case 'list':
      return [sampleOf(type.of, amount, nowMs)]
    case 'record': {
      const fields = Object.fromEntries(Object.entries(type.fields).map(([name, of]) => [name, sampleOf(of, amount, nowMs)]))
      // With an error, a Functions request would show an error answer instead of the response.
      return protocolOfType(type) === 'functions' ? { ...fields, error: null } : fields
    }
    case 'optional':
      return sampleOf(type.of, amount, nowMs)
    default:
      return amount
  }
}
