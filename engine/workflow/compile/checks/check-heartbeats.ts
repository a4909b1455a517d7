import { type Brick, formatDuration } from '../../../../bricks/kit'
import type { Diagnostic } from '../../graph/diagnostic'
import type { ResolvedNode } from '../resolve'
import { hasRunsWithin, runTimesOf, SAMPLE_FROM_MS, SAMPLED_DUE_TIMES } from '../run-times'

const SUGGESTED_HEARTBEATS_MS = [3_600_000, 86_400_000, 7 * 86_400_000, 30 * 86_400_000]

/** Warns of a heartbeat that is too short for any run to skip its write. Code: `heartbeat_short`. */
export function checkHeartbeats(nodes: readonly ResolvedNode[]): Diagnostic[] {
  const trigger = nodes.find(({ brick }) => brick.kind === 'trigger')
  const times = trigger?.config && runTimesOf(trigger.brick, trigger.config)
  if (!trigger || !times) return []
  return nodes.flatMap(({ node, brick, config }): Diagnostic[] => {
    const heartbeat = config && brick.flow?.heartbeat?.(config)
    if (!heartbeat) return []
    const { everyMs, path } = heartbeat
    const canSkip = (heartbeatMs: number) => {
      const { landingMs } = brick.flow?.heartbeat?.({ ...config, [path]: heartbeatMs }) ?? heartbeat
      // A run may skip only if the write of the run after it still lands in time.
      return hasRunsWithin(times, heartbeatMs - landingMs + 1, 2)
    }
    const intervalMs = canSkip(everyMs) ? undefined : shortestRunIntervalMs(trigger.brick, trigger.config, 0)
    if (intervalMs === undefined) return []
    const longer = SUGGESTED_HEARTBEATS_MS.find((ms) => ms > intervalMs && canSkip(ms))
    const reason = everyMs > intervalMs ? ' After a skipped run, the next write would land too late.' : ''
    return [
      {
        severity: 'warning',
        code: 'heartbeat_short',
        node: node.id,
        path,
        message: `Every run writes, even if the value is unchanged: runs are ${formatDuration(intervalMs)} apart, and the heartbeat is only ${formatDuration(everyMs)}.${reason}`,
        ...(longer === undefined
          ? {}
          : { fix: { kind: 'set-config', title: `Set the heartbeat to ${formatDuration(longer)}`, node: node.id, path, value: longer } }),
      },
    ]
  })
}

/** Returns the shortest interval between two due times. Undefined if it is less than `leastMs`, or if no schedule starts the runs. */
export function shortestRunIntervalMs({ trigger }: Brick, config: unknown, leastMs: number): number | undefined {
  if (!trigger || trigger.wake) return undefined
  let before = trigger.next(config, SAMPLE_FROM_MS)
  let shortest: number | undefined
  for (let sampleCount = 0; sampleCount < SAMPLED_DUE_TIMES && before !== null; sampleCount++) {
    const next: number | null = trigger.next(config, before)
    if (next === null) break
    const intervalMs: number = next - before
    if (intervalMs < leastMs) return undefined
    shortest = Math.min(intervalMs, shortest ?? intervalMs)
    before = next
  }
  return shortest
}
