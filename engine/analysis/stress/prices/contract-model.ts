import { swapPercentOf } from '../../../../bricks/kit/onchain/bounds'
import type { CurveEntry, PoolEntry } from '../../../../bricks/kit/sources/price-entries'
import type { Body } from '../reply/recorded-request'
import type { Corruption } from '../result'
import type { Call } from './calls'

/** How a move unfolds. By default it happened long ago, and liquidity stayed. */
export interface Course {
  sinceMs?: number
  /** Takes a pool’s depth to half of its minimum, unless the move leaves even less. */
  drains?: boolean
}

/** One way in which a contract gives a wrong price. */
export interface ContractDefect {
  corruption: Corruption
  field?: string
  bodies(): Map<string, Body>
  /** The share by which the result may move, because the source’s guard limits this defect instead of refusing it. */
  tolerance?: string
  /** Set if the defect is old data. Builds the same bodies with the old price multiplied. */
  withOldPrice?(factor: number): Map<string, Body>
}

/**
 * What one kind of contract would have answered in other circumstances. Its replies hold counters and balances that only make sense
 * together, so they cannot be probed field by field like a response that holds the price.
 */
export interface ContractModel {
  /** The recorded calls that belong to this source. */
  calls: Call[]
  /** Returns the replies after its price has been multiplied, by request key. */
  move(factor: number, course: Course): Map<string, Body>
  defects: ContractDefect[]
  /** How long its price takes to follow a move. */
  lagMs: number
  /** The `tolerance` of any rise, if its guard limits rises. */
  riseTolerance?: string
}

/** The defects of a price that is wrong by a large factor. */
export const wrongByFactor = (move: ContractModel['move']): [rise: ContractDefect, fall: ContractDefect] => [
  { corruption: '× 1000', bodies: () => move(1000, {}) },
  { corruption: '÷ 1000', bodies: () => move(0.001, {}) },
]

/** How long a swap that is reversed in the next block lasts on Ethereum. Faster chains have less to fear. */
export const BLOCK_MS = 12_000

/** The defects of a swap that moves a pool tenfold. The result may move as far as the deploy sheet says. */
export const oneBlockSwaps = (pool: PoolEntry | CurveEntry, swap: (factor: number) => Map<string, Body>): ContractDefect[] =>
  [10, 0.1].map((factor) => ({
    corruption: 'one-block swap',
    field: factor > 1 ? 'tenfold up' : 'tenfold down',
    bodies: () => swap(factor),
    tolerance: (swapPercentOf(pool) / 100).toFixed(3),
  }))

/** Nobody corrects the price of an empty pool. A fall is tried, because that is what a thin pool may still show in Sources 2. */
export const ABANDONED_PRICE = 1 / 3

/** The brick itself warns if a rate’s limit leaves more room than this. */
export const RISE_TOLERANCE = '0.1'
