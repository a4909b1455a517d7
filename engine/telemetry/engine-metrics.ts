import { collectDefaultMetrics, Gauge, Histogram, Registry } from 'prom-client'
import { runEndSchema } from '../record/statuses'
import type { RunWatcher } from '../world'

/** The metrics of one engine. */
export interface EngineMetrics extends RunWatcher {
  contentType: string
  read(): Promise<string>
}

const buckets = [0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 300, 1_800]

/**
 * Creates the metrics of the runs that this process drives, and of the process itself.
 * @param readBacklog returns the value of `phat_engine_backlog`, or undefined while it is unknown
 */
export function createEngineMetrics(readBacklog: () => Promise<number | undefined> = async () => undefined): EngineMetrics {
  const registry = new Registry()
  const backlog = new Gauge({ name: 'phat_engine_backlog', help: 'Waiting runs that more engines could start.', registers: [registry] })
  const histogram = (name: string, help: string, label: string, values: readonly string[]) => {
    const made = new Histogram({ name, help, labelNames: [label], buckets, registers: [registry] })
    for (const value of values) made.zero({ [label]: value })
    // Two machines’ clocks may differ, and a sum must not fall.
    return (value: string, ms: number) => made.observe({ [label]: value }, Math.max(0, ms) / 1_000)
  }
  const ends = runEndSchema.exclude(['cancelled']).options
  const run = histogram('phat_engine_run_seconds', 'From a run’s start to its end, of those that this engine ended.', 'end', ends)
  const phases = ['wait', 'observe', 'attest']
  let isScraped = false
  return {
    contentType: registry.contentType,
    took: histogram('phat_engine_phase_seconds', 'How long runs were in a phase on this engine.', 'phase', phases),
    ended: ({ run: { createdMs }, end, atMs }) => run(end, atMs - createdMs),
    async read() {
      if (!isScraped) watchProcess(registry)
      isScraped = true
      // An unknown backlog is omitted, because 0 would make an autoscaler remove engines.
      const waiting = await readBacklog()
      if (waiting === undefined) backlog.remove()
      else backlog.set(waiting)
      return registry.metrics()
    },
  }
}

/** Starts sampling the event loop. This waits for the first scrape, so that an unmonitored engine does not pay for it. */
function watchProcess(register: Registry): void {
  collectDefaultMetrics({ register })
  // Gauges named like counters, which promtool refuses; each is the sum of another.
  for (const kind of ['handles', 'requests', 'resources']) register.removeSingleMetric(`nodejs_active_${kind}_total`)
}
