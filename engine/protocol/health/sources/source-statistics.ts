import type { SourceStep } from './source-plan'
import { quantile, type SourceSample } from './source-samples'

/** Sums up samples per source. A source without samples is listed with zero attempts, and a closed one makes none. */
export function sourceStatisticsOf(sources: readonly SourceStep[], samples: readonly SourceSample[]) {
  return sources.flatMap(({ node, name: stepName, listed }) =>
    (listed.length > 0 ? listed : [{ name: stepName, symbol: null }]).map(({ name, symbol }, index) => {
      const own = samples.filter((sample) => sample.node === node && sample.index === index && sample.state !== 'closed')
      const errors = own.flatMap(({ error }) => error ?? [])
      const latencies = own.flatMap(({ latencyMs }) => latencyMs ?? [])
      const distances = own.flatMap(({ distancePercent }) => distancePercent ?? [])
      const at = (values: readonly number[], q: number) => quantile(values, q) ?? 0
      return {
        node,
        name,
        symbol,
        attempts: own.length,
        successes: own.length - errors.length,
        topError: mostFrequent(errors),
        latencyMs: latencies.length === 0 ? null : { median: Math.round(at(latencies, 0.5)), p95: Math.round(at(latencies, 0.95)) },
        distancePercent: distances.length === 0 ? null : { median: at(distances, 0.5), max: at(distances, 1) },
      }
    }),
  )
}

function mostFrequent(codes: readonly string[]): string | null {
  const counts = new Map<string, number>()
  for (const code of codes) counts.set(code, (counts.get(code) ?? 0) + 1)
  return [...counts].sort(([, a], [, b]) => b - a)[0]?.[0] ?? null
}
