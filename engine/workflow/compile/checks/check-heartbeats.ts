import { type Brick, formatDuration } from '../../../../bricks/kit'
import type { Diagnostic } from '../../graph/diagnostic'
import type { ResolvedNode } from '../resolve'

/** An arbitrary fixed time from which a schedule is sampled, because the compiler has no clock. */
const SAMPLE_FROM_MS = Date.UTC(2026, 0, 1)
/** How many due times are sampled: two months of a daily schedule. */
const SAMPLED_DUE_TIMES = 60
const SUGGESTED_HEARTBEATS_MS = [3_600_000, 86_400_000, 7 * 86_400_000, 30 * 86_400_000]

/** Warns of a heartbeat that expires before the next run, which makes every run write. Code: `heartbeat_short`. */
export function checkHeartbeats(nodes: readonly ResolvedNode[]): Diagnostic[] {
  const heartbeats = nodes.flatMap(({ node, brick, config }) => {
    const heartbeatSetting = config && brick.flow?.heartbeat?.(config)
    return heartbeatSetting ? [{ node, ...heartbeatSetting }] : []
  })
  const trigger = nodes.find(({ brick }) => brick.kind === 'trigger')
  if (heartbeats.length === 0 || !trigger?.config) return []
  const { brick, config } = trigger
  return heartbeats.flatMap(({ node, everyMs, path }): Diagnostic[] => {
    const intervalMs = shortestRunIntervalMs(brick, config, everyMs)
    if (intervalMs === undefined) return []
    const longer = SUGGESTED_HEARTBEATS_MS.find((ms) => ms > intervalMs)
    return [
      {
        severity: 'warning',
        code: 'heartbeat_short',
        node: node.id,
        path,
        message: `Every run writes, even if the value is unchanged: runs are ${formatDuration(intervalMs)} apart, and the heartbeat is only ${formatDuration(everyMs)}.`,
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
