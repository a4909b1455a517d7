import type { PaymentList } from '@/app/_schemas'
import { shortenId } from '@/app/_ui/format'
import { paymentTexts as texts } from './texts'

/** `formatNumber` leaves out digits, and a statement must show all of them. */
const withSeparators = (amount: string): string => amount.replace(/^\d+/, (whole) => whole.replace(/\B(?=(\d{3})+$)/g, ','))

/** An exact amount with its unit. */
export function Amount({ of: { amount, baseUnits, token, unit } }: { of: Omit<PaymentList['totals'][number], 'chain'> }) {
  return (
    <span title={token ?? undefined} className="figures wrap-anywhere">
      {withSeparators(amount ?? baseUnits)}{' '}
      <span className="text-ink-3">{amount === null ? texts.baseUnits(shortenId(token ?? '', 6, 4)) : unit}</span>
    </span>
  )
}
