import { collectDefaultMetrics, Histogram, Registry } from 'prom-client'
import { runEndSchema } from '../record/statuses'
import type { RunWatcher } from '../world'

/** What one engine measures. */
export interface EngineMetrics extends RunWatcher {
  contentType: string
  read(): Promise<string>
}

const buckets = [0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 300, 1_800]

/** Durations of the runs that this process drives, and the process itself. */
export function createEngineMetrics(): EngineMetrics {
  const registry = new Registry()
  const histogram = (name: string, help: string, label: string, values: readonly string[]) => {
    const made = new Histogram({ name, help, labelNames: [label], buckets, registers: [registry] })
    for (const value of values) made.zero({ [label]: value })
    // Two machines’ clocks may differ, and a sum must not fall.
    return (value: string, ms: number) => made.observe({ [label]: value }, Math.max(0, ms) / 1_000)
  }
  const ends = runEndSchema.exclude(['cancelled']).options
  const run = histogram('phat_engine_run_seconds', 'From a run’s start to its end, of those that this engine ended.', 'end', ends)
  const phases = ['wait', 'observe', 'attest']
  let isAsked = false
  return {
    contentType: registry.contentType,
    took: histogram('phat_engine_phase_seconds', 'How long runs were in a phase on this engine.', 'phase', phases),
    ended: ({ run: { createdMs }, end, atMs }) => run(end, atMs - createdMs),
    read() {
      if (!isAsked) watchProcess(registry)
      isAsked = true
      return registry.metrics()
    },
  }
}

/** It samples the event loop from now on, which an engine that nobody scrapes is spared. */
function watchProcess(register: Registry): void {
  collectDefaultMetrics({ register })
  // Gauges named like counters, which promtool refuses; each is the sum of another.
  for (const kind of ['handles', 'requests', 'resources']) register.removeSingleMetric(`nodejs_active_${kind}_total`)
}
