import { agreementFor, type Brick, type Bridge, type InputPort, markPaymentInputs, type WireType } from '../../../bricks/kit'
import type { PortRef } from '../graph/graph'

/** What is needed to follow a value to its readers. Both the compiler and the editor provide it. */
export interface Reader {
  node: { id: string }
  brick: Brick
  inputs: Record<string, InputPort>
  from: Record<string, PortRef>
  outputs: Record<string, string>
}

/** A call that takes an address may pay, but a parameter with such a name is a measurement all the same. */
const MEASUREMENT_NAME = /(?:price|rate|answer)_?$/i

/** Chooses the agree brick for an output: Identical if the value becomes an id, a recipient or an amount to pay, and otherwise by its type. */
export function chooseAgreement(output: PortRef, type: WireType, nodes: readonly Reader[]): Bridge | undefined {
  return agreementFor(type, { isExact: reachesExactInput(output, nodes) })
}

function isExactInput({ brick, inputs }: Reader, port: string): boolean {
  if (brick.settle?.account || brick.data?.keyInput === port) return true
  return markPaymentInputs(brick, inputs)[port]?.isPayment === true && !MEASUREMENT_NAME.test(port)
}

/** Follows a value through the bricks that compute with it. A signal carries no value, so the search does not follow one. */
function reachesExactInput(output: PortRef, nodes: readonly Reader[]): boolean {
  const carriers = new Set([`${output.node}.${output.port}`])
  // The iteration also visits the outputs that it adds.
  for (const carrier of carriers)
    for (const reader of nodes)
      for (const [port, source] of Object.entries(reader.from)) {
        if (port === 'run' || `${source.node}.${source.port}` !== carrier) continue
        if (isExactInput(reader, port)) return true
        if (!isPassThrough(reader.brick)) continue
        for (const [name, type] of Object.entries(reader.outputs)) if (type !== 'signal') carriers.add(`${reader.node.id}.${name}`)
      }
  return false
}

/** Whether a brick’s outputs follow from its inputs, so that they are agreed if the inputs are. */
export const isPassThrough = ({ kind }: Brick): boolean => kind === 'transform' || kind === 'state' || kind === 'flow'
