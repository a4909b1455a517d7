import type { Brick } from './brick'

/** The outputs from which a workflow goes on, the likeliest first. */
export interface OnwardPorts {
  /** Those with data. */
  values: string[]
  /** Those that only tell of the value. */
  asides: string[]
  /** The signal on which what follows runs, for a brick that decides that. */
  gate?: string
}

/** Tells a brick’s outputs apart by what the next brick would do with them. */
export function onwardPorts(brick: Pick<Brick, 'kind' | 'onward'>, outputs: Readonly<Record<string, string>>): OnwardPorts {
  const { first, numbersFirst = false, aside = [] } = brick.onward ?? {}
  const rank = (port: string) => (port === first ? 2 : Number(numbersFirst && outputs[port] === 'decimal'))
  const names = Object.keys(outputs)
  const data = names.filter((port) => outputs[port] !== 'signal').sort((a, b) => rank(b) - rank(a))
  const opens = brick.kind === 'trigger' || brick.kind === 'flow' || brick.kind === 'state'
  const gate = opens ? names.find((port) => outputs[port] === 'signal' && !aside.includes(port)) : undefined
  return {
    values: data.filter((port) => !aside.includes(port)),
    asides: data.filter((port) => aside.includes(port)),
    ...(gate === undefined ? {} : { gate }),
  }
}
