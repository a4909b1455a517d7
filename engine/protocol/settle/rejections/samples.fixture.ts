import type { Rejection } from './classes'

/** An error as a client words it, and how the table must read it. */
export interface RejectionSample extends Rejection {
  client: string
  code: number
  message: string
}

export const REJECTION_SAMPLES: readonly RejectionSample[] = [
  { client: 'geth', code: -32_000, message: 'already known', class: 'known' },
  { client: 'geth', code: -32_000, message: 'txpool is full', class: 'busy' },
]
