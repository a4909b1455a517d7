import * as z from 'zod'
import { type ConfigIssue, defineBrick, deploymentJitterMs, Fault, formatDuration, nextOnGrid } from '../kit'
import { parseDate } from '../kit/standards/time-zones/parse-date'
import { type IntervalConfig, intervalConfig } from './config'

const triggerInput = z.object({ scheduledAtMs: z.int() })

const shortestSensibleMs = 10_000

/** Returns a deployment’s schedule. Its jitter is less than one interval, so that no due time is skipped. */
const gridOf = ({ everyMs, anchor, spreadMs }: IntervalConfig, deployment?: string) => ({
  everyMs,
  anchorMs: parseDate(anchor),
  offsetMs: deploymentJitterMs(deployment, Math.min(spreadMs, everyMs)),
})

export default defineBrick({
  id: 'interval',
  version: 1,
  kind: 'trigger',
  title: 'Interval',
  summary: 'Starts a run at a fixed interval.',
  keywords: [
    'schedule',
    'timer',
    'every',
    'repeat',
    'loop',
    'periodic',
    'poll',
    'keeper',
    'upkeep',
    'schedule trigger',
    'inject',
    'every minute',
    'every hour',
    'every day',
  ],
  icon: 'timer',
  needs: [],
  config: intervalConfig,
  inputs: {},
  outputs: { run: 'signal', scheduled: 'time' },
  check({ config }): ConfigIssue[] {
    if (config.everyMs >= shortestSensibleMs) return []
    return [
      {
        code: 'too_often',
        severity: 'warning',
        path: 'everyMs',
        message: `A run takes several seconds, so runs scheduled every ${formatDuration(config.everyMs)} will overlap. Use an interval of at least 10 seconds.`,
        fix: { title: 'Every 10\u00a0s', path: 'everyMs', value: shortestSensibleMs },
      },
    ]
  },
  data: { origins: () => ({ scheduled: 'schedule' }) },
  summaryPhrase: ({ everyMs }) => `every ${formatDuration(everyMs)}`,
  editor: {
    searchPresets: [
      { terms: ['every hour'], settings: { everyMs: 3_600_000 } },
      { terms: ['every day'], settings: { everyMs: 86_400_000 } },
    ],
    autoWireHints: { aside: ['scheduled'] },
    subtitle: ({ everyMs }) => `Every ${formatDuration(everyMs)}`,
    rows: ({ everyMs, anchor, spreadMs }) => [
      { label: 'Every', value: formatDuration(everyMs) },
      { label: 'Aligned to', value: anchor },
      ...(spreadMs > 0 ? [{ label: 'Jitter', value: `up to ${formatDuration(Math.min(spreadMs, everyMs))}` }] : []),
    ],
  },
  trigger: {
    witness: 'derived',
    next: (config, afterMs, deployment) => nextOnGrid(gridOf(config, deployment), afterMs),
    periodMs: ({ everyMs }) => everyMs,
    input: (dueMs) => ({ scheduledAtMs: dueMs }),
    missed: ({ missed }) => missed ?? 'last',
    // Deployments are staggered unless the owner has set the spread to 0.
    punctual: ({ spreadMs }) => spreadMs === 0,
  },
  execute({ trigger }) {
    const parsed = triggerInput.safeParse(trigger)
    if (!parsed.success)
      throw new Fault('bad_trigger', 'The run carries no scheduled time.', {
        remedy: 'Let the schedule start the run, or use a Manual trigger.',
      })
    return { run: true, scheduled: parsed.data.scheduledAtMs }
  },
})
