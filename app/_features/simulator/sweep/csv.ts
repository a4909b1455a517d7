import { writeCsv } from '@/engine/core'
import type { Outcome } from './play'
import { type Experiment, MEASURES } from './settings'

/** Exports all outcomes as CSV, with one row per simulated network. */
export function csvOf({ vary, workers, days, rule }: Experiment, outcomes: readonly Outcome[]): string {
  const rows = outcomes.map((outcome) => [
    outcome.value,
    outcome.seed,
    workers,
    days,
    rule,
    ...MEASURES.map((measure) => outcome[measure] ?? ''),
  ])
  return writeCsv([[vary, 'seed', 'workers', 'days', 'rule', ...MEASURES], ...rows])
}

/** Returns, for each swept value in order, the result of each seed and their mean. */
export function meansOf(outcomes: readonly Outcome[], measure: (typeof MEASURES)[number]) {
  const values = [...new Set(outcomes.map(({ value }) => value))].sort((a, b) => a - b)
  return values.flatMap((value) => {
    const seeds = outcomes.flatMap((outcome) => (outcome.value === value ? (outcome[measure] ?? []) : []))
    return seeds.length === 0 ? [] : [{ value, seeds, mean: seeds.reduce((sum, one) => sum + one, 0) / seeds.length }]
  })
}
