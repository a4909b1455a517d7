import { type NamedChains, withChainNames } from '@/app/_format/chain-names'
import type { PaymentList } from '@/app/_schemas'
import { ToneText } from '@/app/_ui/display/tone-text'
import { isIncomplete } from '@/engine/core'
import { Amount } from './amount'
import { paymentTexts as texts } from './texts'

/** What was paid of each asset in a period, and why that may not be all. */
export function PaymentTotals({ list: { totals, counts, gaps, withheld }, chains }: { list: PaymentList; chains: NamedChains }) {
  const hasSeveralChains = new Set(totals.map(({ chain }) => chain)).size > 1
  return (
    <section aria-label={texts.total} className="flex flex-col gap-1 border-line border-t px-4 py-3 text-xs">
      <p className="text-ink-3">{isIncomplete(gaps) ? texts.incompleteTotal : texts.total}</p>
      <div className="flex flex-wrap items-baseline gap-x-6 gap-y-1">
        {totals.map((total) => (
          <p key={`${total.chain} ${total.token}`} className="font-strong text-lg">
            <Amount of={total} />
            {hasSeveralChains && <span className="font-normal text-ink-3 text-xs"> {withChainNames(total.chain, chains)}</span>}
          </p>
        ))}
        {totals.length === 0 && <p className="figures font-strong text-lg">0</p>}
        <p className="text-ink-2">{texts.counts(counts)}</p>
      </div>
      {gaps.map((gap) => (
        <p key={gap.code} className="text-ink-3">
          {isIncomplete([gap]) ? <ToneText tone="warn">{gap.message}</ToneText> : gap.message}
        </p>
      ))}
      {withheld && <p className="text-ink-3">{texts.withheld}</p>}
    </section>
  )
}
