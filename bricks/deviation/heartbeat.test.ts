import { expect, it } from 'vitest'
import { quietRange } from './decide'
import { isHeartbeatDue } from './heartbeat'

it.each([20_000, 3_600_000])('a backtest skips no run in which a heartbeat of %i ms is due', (heartbeatMs) => {
  const { untilMs } = quietRange([{ amount: '100', updatedAtMs: 1000 }], { percent: '1', heartbeatMs })
  expect(untilMs).toBeGreaterThan(1000)
  expect(isHeartbeatDue(1000, heartbeatMs, { nowMs: untilMs - 1, nextRunMs: untilMs })).toBe(false)
})
