import { keysOfPath, type Migrate, type StoredBrick, withoutOption } from '../kit'
import { describeClockChange } from '../kit/confirmed/migrate-times'
import { jsonSelectConfig } from './config'
import { typeAt } from './value-type'

export const migrate: Migrate = (stored) => {
  const { version } = stored
  // Versions 1 to 3 ran with the example path. Versions 1 and 2 output an empty list if nothing matched.
  const settings = {
    ...(version <= 3 && { path: '$.price' }),
    ...(version <= 2 && stored.settings.take === 'all' && { ifNone: 'empty' }),
    ...stored.settings,
  }
  const change = changesOf({ ...stored, settings }).join(' ')
  return change ? { verdict: 'corrected', change, settings } : { verdict: 'same', settings }
}

function changesOf({ version, settings, inputs }: StoredBrick): string[] {
  const config = jsonSelectConfig.safeParse(settings).data
  if (!config) return []
  const { path, as, take, totals, confirmed } = config
  const mayWriteNumber = confirmed
    ? confirmed.value.as === 'text' && confirmed.value.type === 'number'
    : as === 'text' && withoutOption(typeAt(inputs.json, keysOfPath(path)))?.kind === 'json'
  const mayVisitMembers = take !== 'one' && /[*?]|\.\./.test(path)
  const leavesOutTotals = as === 'decimal' && take === 'all' && totals === 'leave-out'
  return [
    mayWriteNumber && 'A number that is read as text now keeps its plain digits, so 1.5e+21 becomes 1500000000000000000000.',
    version === 5 && describeClockChange(settings),
    version <= 3 && leavesOutTotals && 'It now also leaves out a subtotal that only the list’s total reveals.',
    version === 1 && mayVisitMembers && 'It now keeps the source’s order for keys such as “2025”, instead of sorting them first.',
  ].flatMap((change) => change || [])
}
