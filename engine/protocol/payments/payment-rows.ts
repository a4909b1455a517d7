import type { Hex } from 'viem'
import { isDone, type Payment, rowIdOf } from './payment'

/** The rows of one job while a rule changes them. */
export class PaymentRows {
  readonly #rows = new Map<string, Payment>()
  readonly #rowIdsByKey = new Map<Hex, Set<string>>()

  constructor(rows: readonly Payment[]) {
    for (const row of rows) this.set(row)
  }

  /** Adds a row, or replaces the one with its key and variant. */
  set(row: Payment): void {
    this.#rows.set(rowIdOf(row), row)
    this.#rowIdsByKey.set(row.key, (this.#rowIdsByKey.get(row.key) ?? new Set<string>()).add(rowIdOf(row)))
  }

  delete(row: Payment): void {
    this.#rows.delete(rowIdOf(row))
  }

  get(key: Hex, variant: string): Payment | undefined {
    return this.#rows.get(rowIdOf({ key, variant }))
  }

  /** Returns the row of an id that is paid or marked as done. */
  done(key: Hex): Payment | undefined {
    const row = this.get(key, '')
    return row && isDone(row) ? row : undefined
  }

  unpaid(key: Hex): Payment[] {
    return [...(this.#rowIdsByKey.get(key) ?? [])].flatMap((id) => this.#rows.get(id) ?? []).filter((row) => !isDone(row))
  }

  all(): Payment[] {
    return [...this.#rows.values()]
  }
}
