import type { TokenAmount } from '../../../bricks/kit/definition/token-amount'
import type { ResolvedNode } from './resolve'

/** A token amount, and the node that read it from a contract. */
export interface Origin {
  source: ResolvedNode
  amount: TokenAmount
  /** The name of the field that holds the amount, if the wire carries a record or a list of records. */
  field?: string | undefined
}

/** A token amount at an input of a node. */
export interface AmountAtInput extends Origin {
  target: ResolvedNode
  port: string
}

/** Finds the token amounts that nodes read, and every input that these amounts reach at the same scale. Nodes must be in run order. */
export function followTokenAmounts(nodes: readonly ResolvedNode[]): { origins: Origin[]; arrivals: AmountAtInput[] } {
  const origins: Origin[] = []
  const arrivals: AmountAtInput[] = []
  const carried = new Map<string, Origin[]>()
  for (const target of nodes) {
    const { node, brick, config, from, outputs } = target
    if (!config) continue
    const carry = (output: string, origin: Origin) => {
      const known = carried.get(`${node.id}.${output}`) ?? []
      if (!known.some(({ amount }) => amount === origin.amount)) carried.set(`${node.id}.${output}`, [...known, origin])
    }
    for (const amount of brick.source?.tokenAmounts?.(config, node.config) ?? []) {
      origins.push({ source: target, amount })
      if (amount.port !== undefined) carry(amount.port, { source: target, amount })
      if (amount.within) carry(amount.within.port, { source: target, amount, field: amount.within.field })
    }
    for (const [port, wire] of Object.entries(from))
      for (const origin of carried.get(`${wire.node}.${wire.port}`) ?? []) {
        const arrival = { ...origin, target, port }
        arrivals.push(arrival)
        for (const [output, type] of Object.entries(outputs)) {
          const next = /^(?:value|result|item)/.test(output) ? propagateAmount(arrival, type) : undefined
          if (next) carry(output, next)
        }
      }
  }
  return { origins, arrivals }
}

/** Returns every text in a node’s settings, at any depth. */
export function textsIn(settings: unknown): string[] {
  if (typeof settings === 'string') return [settings]
  return typeof settings === 'object' && settings !== null ? Object.values(settings).flatMap(textsIn) : []
}

/** Returns the amount as an output of this type carries it, or undefined if the output does not carry it. */
function propagateAmount(arrival: AmountAtInput, type: string): Origin | undefined {
  const { source, amount, field, target } = arrival
  if (field === undefined) return keepsScale(arrival, type) ? { source, amount } : undefined
  if (target.brick.kind === 'observe' || target.brick.kind === 'effect') return undefined
  const namesField = (text: string) => text.split(/\W+/).includes(field)
  if (namesField(type)) return { source, amount, field }
  // A brick takes a field out of a record by a path or a formula in its settings. A formula that divides may convert base units.
  const isSelected = textsIn(target.config).some((text) => namesField(text) && !text.includes('/'))
  return isSelected && /decimal|json|text/.test(type) ? { source, amount } : undefined
}

/** Whether an output is in the units of this input. A general formula may convert base units, but whole tokens stay whole. */
function keepsScale({ target: { brick, config }, port, amount }: AmountAtInput, type: string): boolean {
  const isNumber = /decimal|json/.test(type)
  if (brick.kind === 'agree' || brick.kind === 'flow' || brick.kind === 'state') return isNumber && port.startsWith('value')
  if (!brick.data?.decimalShift) return false
  const shift = brick.data.decimalShift(config)
  return shift ? shift.places === 0 && (isNumber || type === 'text') : isNumber && Boolean(amount.decimals)
}
