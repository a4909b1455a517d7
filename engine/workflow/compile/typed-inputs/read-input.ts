import { type Brick, Fault, formatCount, formatType, type InputPort, inputPorts, readSettings } from '../../../../bricks/kit'
import { issueOfRefusal, MAX_CONSTANT_LENGTH, readTypedInput, storedTextOf } from '../../../../bricks/kit/typed-text'
import type { Diagnostic } from '../../graph/diagnostic'
import type { GraphNode } from '../../graph/graph'
import { INPUT_VALUES, inputTextOf } from '../../graph/input-values'
import type { Json } from '../../graph/settings-path'
import { CONSTANT } from './constants'

/** A value that the file gives for an unwired input. `node` has its settings without the typed values. */
export interface TypedInput {
  node: GraphNode
  port: string
  spec: InputPort
  raw: Json
}

/** The Constant that supplies an input, if the value is used, and what is wrong with the value. */
export interface InputReading {
  constant?: Pick<GraphNode, 'brick' | 'version' | 'config'>
  diagnostic?: Diagnostic
}

export const pathOfInput = (port: string): string => `${INPUT_VALUES}.${port}`

/** Reads a value by the type that its port declares. Codes: `bad_value`, `address_checksum`, `time_unit`. */
export function readInput(input: TypedInput): InputReading {
  const { spec, raw } = input
  const text = inputTextOf(raw)
  try {
    refuseInexactNumber(input)
    const isJsonForPort = typeof raw === 'object' && !spec.shape && spec.accepts.some((type) => type === 'any' || type === 'json')
    const { type, value } = readTypedInput(isJsonForPort ? { ...spec, accepts: ['json'] } : spec, text)
    // A Constant knows only the wire type, so it could not read a tuple by position.
    const stored = spec.shape ? storedTextOf(type, text, value) : text
    if (stored.length > MAX_CONSTANT_LENGTH)
      throw new Fault(
        'bad_value',
        `The value of “${spec.title}” has more than ${formatCount(MAX_CONSTANT_LENGTH)} characters when written out.`,
        {
          remedy: 'Use fewer items.',
        },
      )
    return { constant: { ...CONSTANT, config: { value: stored, type: formatType(type) } } }
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    return { diagnostic: diagnosticOfRefusal(input, error) }
  }
}

function diagnosticOfRefusal({ node, port, raw }: TypedInput, fault: Fault): Diagnostic {
  const path = pathOfInput(port)
  const { code, message, fix } = issueOfRefusal(path, inputTextOf(raw), fault)
  return {
    severity: 'error',
    code: code === 'time_unit' || code === 'address_checksum' ? code : 'bad_value',
    node: node.id,
    path,
    message,
    ...(fix && 'value' in fix && { fix: { kind: 'set-config', node: node.id, ...fix } }),
  }
}

/** A number without quotes has passed through a double, so a large one may already have lost digits. */
function refuseInexactNumber({ spec, raw }: TypedInput): void {
  const isInexact = (value: Json): boolean =>
    typeof value === 'object' && value !== null
      ? Object.values(value).some(isInexact)
      : typeof value === 'number' && Math.abs(value) > Number.MAX_SAFE_INTEGER
  if (isInexact(raw))
    throw new Fault('bad_value', `The value of “${spec.title}” has a number that is too large to keep all its digits without quotes.`, {
      remedy: 'Put the number in quotes.',
    })
}

/** Returns a brick’s inputs, or none if its settings are too broken to determine them, which is reported at the brick. */
export function portsOf(brick: Brick, settings: GraphNode['config']): Record<string, InputPort> {
  const parsed = readSettings(brick, settings)
  try {
    return parsed.success ? inputPorts(brick, parsed.data) : {}
  } catch {
    return {}
  }
}
