/** How long before its heartbeat expires a value passes, if the time of the next run is unknown. */
export const graceMs = (heartbeatMs: number): number => Math.min(30_000, Math.floor(heartbeatMs / 10))

/** The time allowed from an observation until its write is mined: signing and three Ethereum blocks. A short heartbeat implies a faster chain. */
export const landingMs = (heartbeatMs: number): number => Math.min(45_000, Math.floor(heartbeatMs / 2))

/** When a run happens, and when the next one will. */
export interface RunTiming {
  nowMs: number
  nextRunMs?: number | undefined
}

/** Whether the heartbeat of a value from `updatedAtMs` requires this run to write, because the next run’s write would land too late. */
export function isHeartbeatDue(updatedAtMs: number, heartbeatMs: number, { nowMs, nextRunMs }: RunTiming): boolean {
  const expiresMs = updatedAtMs + heartbeatMs
  return nextRunMs === undefined ? expiresMs - nowMs <= graceMs(heartbeatMs) : nextRunMs + landingMs(heartbeatMs) > expiresMs
}
