import type { Migrate } from '../kit/definition/migration'
import { graceMs } from './heartbeat'

export const migrate: Migrate = ({ version, settings, hasRunsWithin, isChainTriggered }) => {
  const { direction = 'either' } = settings
  const heartbeatMs = typeof settings.heartbeatMs === 'number' ? settings.heartbeatMs : 3_600_000
  const changes = []
  if (version === 1 && direction === 'either')
    changes.push('It compares its input with a feed only if that feed holds the same quantity, and ignores the feed’s rounding.')
  if (version === 1 && isChainTriggered !== false)
    changes.push('After a chain trigger, it measures the heartbeat by the time of the block.')
  // Versions 1 and 2 passed in the first run after the heartbeat had all but expired. If runs are that far apart, each passes either way.
  const hasRunsInHeartbeat = hasRunsWithin(heartbeatMs - graceMs(heartbeatMs)) ?? isChainTriggered === undefined
  if (hasRunsInHeartbeat)
    changes.push('An unchanged value passes in the last run before its heartbeat expires, instead of the first one after.')
  return changes.length > 0 ? { verdict: 'corrected', change: changes.join(' '), settings } : { verdict: 'same', settings }
}
