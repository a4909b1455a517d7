import { parseDurations } from '../../../bricks/kit/fixes/durations'
import { type Consumer, consumerSchema } from '../../protocol/go-live/consumers/consumer'
import { UsageError } from '../command'

/** Reads `--consumer`, such as `own,max-age=2h,decimals=18,history=full`. `none` gives null. @throws {UsageError} */
export function readConsumerOption(text: string): Consumer | null {
  if (text === 'none') return null
  const [kind, ...details] = text.split(',')
  const fields = details.map((detail) => {
    const value = detail.slice(detail.indexOf('=') + 1)
    const durations = parseDurations(value)
    if (detail.startsWith('max-age=') && durations.length === 1) return ['maxAgeMs', durations[0]]
    if (/^decimals=\d+$/.test(detail)) return ['decimals', Number(value)]
    if (detail === 'history=full') return ['readsHistory', true]
    throw new UsageError(
      `--consumer cannot read “${detail}”. After the name, it takes details such as max-age=2h, decimals=18 and history=full.`,
    )
  })
  const { data, error } = consumerSchema.safeParse({ kind, ...Object.fromEntries(fields) })
  if (error) throw new UsageError(`--consumer: ${error.issues[0]?.message}`)
  return data
}
