import type { SettledValue } from '../../../bricks/kit'
import { settledFor } from '../../protocol/attest/settled-feeds'
import type { RunOutcome } from './run-tail'
import type { PastRun } from './runs'
import type { Subject } from './subject'

/** Records what the runs of one setting did, and holds the values of its feeds, which bricks read back. */
export class Ledger {
  /** By write or message: the runs in which it happened. */
  readonly runsOf = new Map<string, PastRun[]>()
  /** What the subject’s output wrote, for each of its runs, if it is a feed. */
  values: number[] = []
  /** By step: the feeds that it guards. The entries change in place. */
  readonly settled: Record<string, SettledValue[]> = {}
  failed: ({ count: number; timeMs: number } & NonNullable<RunOutcome['failure']>) | undefined
  readonly #feeds = new Map<string, SettledValue[]>()
  readonly #subject: Subject

  constructor(subject: Subject) {
    this.#subject = subject
    const { bundle, program } = subject
    const steps = program.map(({ step }) => step)
    const writes = steps.filter(({ kind }) => kind === 'settle').map(({ id }) => id)
    const targets = Object.fromEntries(writes.map((node) => [node, [FEED_TARGET]]))
    const unwritten = settledFor(bundle.content, targets, {}, subject.catalogue)
    for (const { id, guards = [] } of steps) {
      const feeds = guards.filter((node) => writes.includes(node))
      if (feeds.length === 0) continue
      const values = (unwritten[id] ?? []).map((value) => ({ ...value }))
      this.settled[id] = values
      for (const [at, node] of feeds.entries()) this.#feeds.set(node, [...(this.#feeds.get(node) ?? []), ...values.slice(at, at + 1)])
    }
  }

  copy(): Ledger {
    const copy = new Ledger(this.#subject)
    for (const [node, runs] of this.runsOf) copy.runsOf.set(node, [...runs])
    for (const [id, feeds] of Object.entries(copy.settled))
      for (const [at, feed] of feeds.entries()) Object.assign(feed, this.settled[id]?.[at])
    copy.values = [...this.values]
    copy.failed = this.failed && { ...this.failed }
    return copy
  }

  /** Adds a run’s outcome. A write takes effect at the time of its run. */
  record(run: PastRun, { outputs, failure }: RunOutcome): void {
    if (failure) {
      this.failed ??= { count: 0, timeMs: run.timeMs, ...failure }
      this.failed.count++
    }
    for (const { node, feed: written } of outputs) {
      const runs = this.runsOf.get(node)
      if (runs) runs.push(run)
      else this.runsOf.set(node, [run])
      if (!written) continue
      if (node === this.#subject.output.id) this.values.push(written.number)
      for (const feed of this.#feeds.get(node) ?? []) {
        feed.amount = written.amount
        feed.updatedAtMs = run.timeMs
      }
    }
  }
}

const FEED_TARGET = { chain: '', anchor: '0x', receiver: '0x', setVersion: 0, feed: true } as const
