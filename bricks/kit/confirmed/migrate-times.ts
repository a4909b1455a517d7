import { isZoneName } from '../time/zone-offset'
import { confirmedSchema } from './schema'

/** For the `migrate.ts` of a reader whose first version with a confirmed source ignored changes of clocks. Says what that changes. */
export function describeClockChange(settings: Readonly<Record<string, unknown>>): string | undefined {
  const timeZone = confirmedSchema.safeParse(settings.confirmed).data?.time?.timeZone
  if (timeZone === undefined || !isZoneName(timeZone)) return undefined
  return `When the clocks change in ${timeZone}, it now tells apart the two hours that have the same local time, and may read another row or time.`
}
