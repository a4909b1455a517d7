import * as z from 'zod'
import { defineBrick, Fault } from '../kit'
import { describeChangedRules, findZone } from '../kit/standards/time-zones'
import { asWarning } from '../kit/warning'
import { checkSchedule } from './check'
import { cronConfig } from './config'
import { nextDue } from './schedule'
import { describeSchedule, scheduleSubtitle } from './words'

const triggerInput = z.object({ scheduledAtMs: z.int() })

export default defineBrick({
  id: 'cron',
  version: 1,
  kind: 'trigger',
  title: 'Cron',
  summary: 'Starts runs on a cron schedule.',
  keywords: ['schedule', 'timer', 'daily', 'hourly', 'time', 'weekly', 'monthly', 'crontab'],
  icon: 'clock',
  needs: [],
  config: cronConfig,
  inputs: {},
  outputs: { run: 'signal', scheduled: 'time' },
  check: ({ config }) => checkSchedule(config),
  codes: {
    never_due: {
      title: 'The schedule never fires',
      cause: 'The schedule names a date that never occurs, such as 30 February, so no run would ever start.',
      remedy: 'Apply the suggested fix to run on the last day of the month, or choose another day.',
    },
  },
  data: { origins: () => ({ scheduled: 'schedule' }) },
  summaryPhrase: (config) => describeSchedule(config.expression),
  editor: {
    autoWireHints: { aside: ['scheduled'] },
    subtitle: scheduleSubtitle,
  },
  trigger: {
    witness: 'derived',
    next: nextDue,
    zone: ({ timeZone }) => findZone(timeZone),
    input: (dueMs) => ({ scheduledAtMs: dueMs }),
    missed: ({ missed }) => missed ?? 'last',
    punctual: ({ punctual }) => punctual ?? false,
  },
  execute({ config: { timeZone }, trigger, explain }) {
    const parsed = triggerInput.safeParse(trigger)
    if (!parsed.success)
      throw new Fault('bad_trigger', 'The run carries no scheduled time.', {
        remedy: 'Let the schedule start the run, or use a Manual trigger.',
      })
    const changed = describeChangedRules(timeZone, parsed.data.scheduledAtMs)
    if (changed) explain(asWarning(changed))
    return { run: true, scheduled: parsed.data.scheduledAtMs }
  },
})
