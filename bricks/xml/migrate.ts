import type { Migrate, StoredBrick } from '../kit'
import { describeClockChange } from '../kit/confirmed/migrate-times'

export const migrate: Migrate = (stored) => {
  const { settings } = stored
  const change = changeOf(stored)
  return change ? { verdict: 'corrected', change, settings } : { verdict: 'same', settings }
}

function changeOf({ version, settings }: StoredBrick): string | undefined {
  if (version === 3) return describeClockChange(settings)
  const { path = '', take = 'one', empty, fillValues, totals } = settings
  // A total that is the first or last match is refused, unless the settings pass over it or the items before it.
  const passesOverItems = empty === 'skip' || fillValues === 'leave-out' || totals !== undefined
  const mayReachTotal = path !== '' && (take === 'all' || (take !== 'one' && passesOverItems))
  if (version === 1 && totals !== 'keep' && mayReachTotal) return 'It may now leave out an item as a total that it read before.'
  return undefined
}
