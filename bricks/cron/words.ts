/** A cron expression in words where it is one of the common shapes, else the expression itself. */
export function describeSchedule(expression: string): string {
  const [minute = '', hour = '', day = '', month = '', weekday = '', ...rest] = expression.trim().split(/\s+/)
  const daily = day === '*' && month === '*' && weekday === '*' && rest.length === 0
  if (!daily) return `at ${expression}`
  const every = /^\*\/(\d+)$/.exec(minute)?.[1]
  if (hour === '*') {
    if (minute === '*') return 'every minute'
    if (every !== undefined) return `every ${every} minutes`
    if (/^\d+$/.test(minute)) return minute === '0' ? 'every hour' : `every hour at minute ${minute}`
  }
  const everyHours = /^\*\/(2|3|4|6|8|12)$/.exec(hour)?.[1]
  if (everyHours !== undefined && /^\d+$/.test(minute))
    return `every day at 00:${minute.padStart(2, '0')} and then every ${everyHours} hours`
  if (/^\d+$/.test(minute) && /^\d+$/.test(hour)) return `every day at ${hour.padStart(2, '0')}:${minute.padStart(2, '0')}`
  return `at ${expression}`
}

/** Returns the brick’s subtitle: the schedule, with its time zone if the hour of the day matters. */
export function scheduleSubtitle({ expression, timeZone }: { expression: string; timeZone: string }): string {
  const words = describeSchedule(expression)
  const capitalized = words.charAt(0).toUpperCase() + words.slice(1)
  return words.startsWith('every ') && !words.startsWith('every day') ? capitalized : `${capitalized} · ${timeZone}`
}
