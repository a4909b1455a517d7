import type { Brick } from './brick'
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
