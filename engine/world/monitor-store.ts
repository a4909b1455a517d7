import type { Hex } from 'viem'
import type { RunEventType } from '../record/events'

/** An installation in numbers. Times are Unix ms. */
export interface Tallies {
  /** How often runs ended so; `code` is empty where they had none. */
  ends: { status: string; code: string; count: number }[]
  underWay: { status: string; count: number }[]
  /** Since when the run that has waited longest could have begun. */
  oldestWaitMs: number | null
  /** Schedules that are due and have no run yet. */
  overdue: { count: number; oldestMs: number | null }
  deployments: { status: string; count: number }[]
  /** Running deployments whose last runs failed. */
  failing: number
  /** Sums that never fall. */
  spent: { chain: string; settlements: number; gas: number; wei: number }[]
  unfinished: { chain: string; status: string; count: number; oldestMs: number }[]
}

/** When something happened to a run, without anything that a source or an owner said. */
export interface RunMark {
  run: Hex
  type: RunEventType
  atMs: number
  worker: string | null
  slot: number | null
  chain: string | null
  hash: string | null
}

/** What monitoring reads. Each answers or throws within seconds, and waits behind no run. */
export interface MonitorStore {
  /** Whether the database answers, with its tables. */
  answers(): Promise<boolean>
  /** Reads no run that has ended. A deployment is failing from `leastFailing` runs in a row on. */
  tallies(nowMs: number, leastFailing: number): Promise<Tallies>
  /** Those of each run in order. */
  marks(runs: readonly Hex[]): Promise<RunMark[]>
}
