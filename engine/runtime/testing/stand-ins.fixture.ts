import { numberToHex } from 'viem'
import { Fault } from '../../../bricks/kit'

/** Returns a number as 32 bytes, for an id or a hash. */
export const idOf = (number: number) => numberToHex(number, { size: 32 })

export const addressOf = (number: number) => numberToHex(number, { size: 20 })

export const NODE_DOWN = new Fault('chain_unreachable', 'The node is down.', { remedy: 'Wait.' })

/** The terms of four operators, of whom three are a quorum. */
export const OPERATOR_TERMS = {
  committee: { operators: [1, 2, 3, 4].map((number) => ({ name: `node${number}`, address: addressOf(number) })) },
}

export const SIMULATED_TERMS = { committee: { n: 4 } }

/** Returns a promise’s value, or the code of its fault. */
export const resultOrCode = <T>(promise: Promise<T>): Promise<T | string> =>
  promise.catch((error: unknown) => {
    if (error instanceof Fault) return error.code
    throw error
  })
