const TIME = /^(\s*)(\d{1,2})[:.h]?(\d\d)(\s*)$/
const DASH = /[-‐-―−]/

/** A bare hour, as in `9-5`, is left as it is, because it may be on a 12-hour clock. */
const standardTime = (time: string): string =>
  time.replace(TIME, (_, before, hour: string, minute, after) => `${before}${hour.padStart(2, '0')}${minute}${after}`)

/** Whether a one-digit hour may be in the afternoon: it is earlier than the time before it, or the whole day may be after noon. */
function mayBeAfternoon(day: string): boolean {
  const times = day
    .split('&')
    .flatMap((range) => range.split(DASH))
    .map((time) => {
      const [, , hour = '', minute = ''] = TIME.exec(time) ?? []
      return { isShort: /^[1-9]$/.test(hour), fitsTwelveHours: /^(?:[1-9]|1[0-2])$/.test(hour), clock: Number(hour + minute) }
    })
  if (times.some(({ isShort, clock }, at) => isShort && clock < (times[at - 1]?.clock ?? 0))) return true
  const startsAtNight = times.some(({ clock }) => clock < 700)
  return times.every(({ isShort }) => isShort) || (startsAtNight && times.every(({ fitsTwelveHours }) => fitsTwelveHours))
}

function standardDay(day: string): string {
  if (/^\s*[oc]\s*$/.test(day)) return day.toUpperCase()
  return mayBeAfternoon(day) ? day : day.replace(/[^&]+/g, (range) => range.split(DASH).map(standardTime).join('-'))
}

/**
 * Rewrites typed opening hours in the notation that workers accept. It changes only how times, dashes, `O` and `C` are spelled, and leaves
 * any mistake for the parser to name. Call it before hours are stored: workers refuse the other spellings.
 *
 * @example
 * standardHours('UTC;o,o,o,o,9:30–16:00,c,c') // => 'UTC;O,O,O,O,0930-1600,C,C'
 */
export function standardHours(text: string): string {
  const [zone, week, holidays, ...rest] = text.split(';')
  const parts = [zone, week?.replace(/[^,]+/g, standardDay), holidays?.replace(/\/([^,]*)/g, (_, day: string) => `/${standardDay(day)}`)]
  return [...parts.filter((part) => part !== undefined), ...rest].join(';')
}
