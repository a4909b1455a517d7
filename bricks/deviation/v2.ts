import { formatDuration } from '../kit'
import type { VersionDifference } from '../kit/brick'
import { eventTimeMs } from '../kit/time/event-time'
import { compareLikeWithLike } from './baselines'
import { deviationAt } from './definition'
import { graceMs } from './heartbeat'

const replaced: VersionDifference<{ heartbeatMs: number }> = {
  differs: ({ heartbeatMs }, _settings, workflow) =>
    workflow?.hasRunsWithin?.(heartbeatMs - graceMs(heartbeatMs))
      ? `Deviation waits for its heartbeat to expire, so the value can get older than ${formatDuration(heartbeatMs)}; version 3 passes in the last run whose write can land in time.`
      : undefined,
}

/** Version 2 passes in the first run after its heartbeat has all but expired. */
export default { ...deviationAt(2, { clock: eventTimeMs, compareFeeds: compareLikeWithLike }), replaced }
