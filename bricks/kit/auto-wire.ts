import type { Brick } from './brick'
import type { InputPort } from './definition/ports'
import { FAILURE_OUTPUTS } from './definition/write-result'

/** A brick’s outputs, grouped by how the next brick would be wired to them. The most likely output comes first. */
export interface AutoWirePorts {
  /** The main data outputs. */
  values: string[]
  /** The outputs with metadata about the value, such as its age. */
  asides: string[]
  /** The signal that controls whether later bricks run. Only trigger, flow and state bricks have one. */
  gate?: string
}

/** Groups and ranks a brick’s outputs for automatic wiring, using its `editor.autoWireHints`. */
export function autoWirePorts(brick: Pick<Brick, 'kind' | 'editor'>, outputs: Readonly<Record<string, string>>): AutoWirePorts {
  const { first, numbersFirst = false, aside: hinted = [] } = brick.editor?.autoWireHints ?? {}
  const aside = brick.kind === 'settle' ? [...hinted, ...FAILURE_OUTPUTS] : hinted
  const rank = (port: string) => (port === first ? 2 : Number(numbersFirst && outputs[port] === 'decimal'))
  const names = Object.keys(outputs)
  const data = names.filter((port) => outputs[port] !== 'signal').sort((a, b) => rank(b) - rank(a))
  const canGate = brick.kind === 'trigger' || brick.kind === 'flow' || brick.kind === 'state' || brick.kind === 'settle'
  const gate = canGate ? names.find((port) => outputs[port] === 'signal' && !aside.includes(port)) : undefined
  return {
    values: data.filter((port) => !aside.includes(port)),
    asides: data.filter((port) => aside.includes(port)),
    ...(gate === undefined ? {} : { gate }),
  }
}

/**
 * Marks the inputs that may decide whom a write pays, how much, or under which id. A write may pay if it calls from a Safe, takes an address
 * or an amount, or is an extrinsic that takes a number. An input for a whole list of payments is not marked.
 */
export function markPaymentInputs({ settle }: Pick<Brick, 'settle'>, inputs: Record<string, InputPort>): Record<string, InputPort> {
  if (!settle || settle.feed || settle.answers) return inputs
  const ports = Object.entries(inputs)
  const clue = settle.extrinsic ? /address|decimal/ : /address|amount/i
  if (!settle.account && !ports.some(([name, { accepts }]) => clue.test(`${name} ${accepts}`))) return inputs
  return Object.fromEntries(
    ports.map(([name, port]) => [name, name === 'run' || port.accepts[0] === 'any' ? port : { ...port, isPayment: true }]),
  )
}

/** Whether the editor may choose a wire by itself. A payment’s input takes only an output of its own name, and “value” names nothing. */
export const mayAutoWire = (output: string, name: string, input: Pick<InputPort, 'isPayment'> | undefined): boolean =>
  !input?.isPayment || (output === name && name !== 'value')
