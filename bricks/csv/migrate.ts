import type { Migrate, StoredBrick } from '../kit'
import { describeClockChange } from '../kit/confirmed/migrate-times'
import { csvConfig } from './config'

export const migrate: Migrate = (stored) => {
  const { settings } = stored
  const change = changesOf(stored).join(' ')
  return change ? { verdict: 'corrected', change, settings } : { verdict: 'same', settings }
}

/** Today’s brick refuses raised digits that versions 4 and 5 left out, and a filter that versions 1 and 2 matched in another case. */
function changesOf({ version, settings }: StoredBrick): string[] {
  const config = csvConfig.safeParse(settings).data
  if (!config) return []
  const { column, as, take, decimalMark, confirmed } = config
  const outputsRows = !confirmed && column === ''
  const readsPageNumber = confirmed?.html !== undefined && confirmed.value.as === 'decimal'
  const infersMark = decimalMark === 'auto' && (outputsRows || as === 'decimal')
  return [
    version <= 4 &&
      outputsRows &&
      'Amounts now keep their currency signs where these differ, so ¥5000 among dollars is no longer 5000. A pay list’s rows are checked one by one.',
    version === 4 && readsPageNumber && 'A footnote mark in a web page is no longer read as a digit, which turned 27.9 into 27.94.',
    version === 3 && describeClockChange(settings),
    version === 1 &&
      (outputsRows || take !== 'one') &&
      'It now recognises total rows differently, and may leave out a row that it read before.',
    version === 1 && infersMark && 'It now infers the decimal mark only from amounts, and not from dates or codes.',
  ].flatMap((change) => change || [])
}
