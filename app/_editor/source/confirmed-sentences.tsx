import { confirmedSchema } from '@/bricks/kit/confirmed/schema'
import { describeConfirmedList } from '@/bricks/kit/pay-list/describe'
import { confirmedListSchema } from '@/bricks/kit/pay-list/schema'
import { describeConfirmed } from './describe-confirmed'

/** A confirmed source or list as sentences. A setting that is not valid has none, and the compiler says what is wrong with it. */
export function ConfirmedSentences({ setting, isInRounds }: { setting: unknown; isInRounds?: boolean }) {
  const { data } = confirmedSchema.safeParse(setting)
  const list = confirmedListSchema.safeParse(setting).data
  const sentences = data ? describeConfirmed(data) : list && [...new Set(describeConfirmedList(list, isInRounds))]
  return (
    <ul className="flex flex-col gap-1 text-xs wrap-anywhere">
      {sentences?.map((sentence) => (
        <li key={sentence}>{sentence}</li>
      ))}
    </ul>
  )
}
