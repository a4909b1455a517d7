import type { PortValues, Value } from '../kit'
import { type NamedAbiParameter, readFunction } from '../kit/abi/signature'
import type { EvmReadConfig } from './config'

/** Lists the results of a call that has several. Each gets its own port, in addition to the record of all. */
export function resultsOf({ mode, function: signature }: EvmReadConfig): { port: string; result: NamedAbiParameter }[] {
  if (mode !== 'call') return []
  const { outputs } = readFunction(signature)
  if (outputs.length < 2) return []
  const taken = new Set(['value', 'block', 'time', 'hash'])
  return outputs.map((result) => {
    let port = result.name
    while (taken.has(port)) port += '_'
    taken.add(port)
    return { port, result }
  })
}

/** Puts each field of a call’s record on its own port. */
export function resultsIn(config: EvmReadConfig, value: Value | undefined): PortValues {
  const fields = new Map<string, Value>(typeof value === 'object' && value !== null ? Object.entries(value) : [])
  return Object.fromEntries(
    resultsOf(config).flatMap(({ port, result }) => {
      const one = fields.get(result.name)
      return one === undefined ? [] : [[port, one]]
    }),
  )
}
