import { confirmedSchema } from '@/bricks/kit/confirmed/schema'
import { describeConfirmed } from './describe-confirmed'

/** The setting `confirmed` as sentences. A setting that is not valid has none, and the compiler says what is wrong with it. */
export function ConfirmedSentences({ setting }: { setting: unknown }) {
  const { data } = confirmedSchema.safeParse(setting)
  return (
    <ul className="flex flex-col gap-1 text-xs wrap-anywhere">
      {data && describeConfirmed(data).map((sentence) => <li key={sentence}>{sentence}</li>)}
    </ul>
  )
}
