import { type PaymentRow, tokensOf, totalOf, unitOf } from '@/app/_format/results/payments'
import { Mono, MonoId } from '@/app/_ui/display/mono'
import { Table } from '@/app/_ui/display/table'
import { ToneText } from '@/app/_ui/display/tone-text'
import { shortenId } from '@/app/_ui/format'
import { formatNumber } from '@/app/_ui/format-number'
import { resultTexts } from './texts'

const texts = resultTexts.payments
const TONES = { done: 'ok', would: 'neutral', pending: 'run', failed: 'bad', would_fail: 'bad', skipped: 'idle' } as const

/** The payments of a run or a dry run, with a total for each result. Those that failed come first. */
export function PaymentsTable({ payments }: { payments: readonly PaymentRow[] }) {
  const rows = payments
    .map((row, position) => ({ ...row, position }))
    .sort((a, b) => Number(b.state === 'failed') - Number(a.state === 'failed'))
  const tokens = tokensOf(payments)
  const totals = [...new Set(payments.map(({ state }) => state))].flatMap((state) => {
    const same = payments.filter((row) => row.state === state)
    // A total that leaves out rows of unknown amounts would look complete.
    return same.every(({ amount }) => amount !== undefined) ? { state, total: totalOf(same, tokens) } : []
  })
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a long list scrolls, and a keyboard must be able to scroll it */}
      <div tabIndex={0} className="max-h-80 overflow-y-auto">
        <Table
          caption={texts.caption}
          rows={rows}
          rowKey={({ position }) => String(position)}
          columns={[
            { id: 'id', head: texts.id, className: 'wrap-anywhere min-w-20', cell: ({ id }) => id ?? '–' },
            {
              id: 'to',
              head: texts.recipient,
              cell: ({ recipient }) => (recipient === undefined ? '–' : <Recipient address={recipient} />),
            },
            {
              id: 'amount',
              head: texts.amount,
              numeric: true,
              cell: (row) =>
                row.amount === undefined ? (
                  '–'
                ) : (
                  <span title={`${row.amount} ${row.token ?? row.coin}`}>
                    {formatNumber(row.amount)} <span className="text-ink-3 max-sm:block">{unitOf(row, tokens)}</span>
                  </span>
                ),
            },
            {
              id: 'result',
              head: <span className="md:pl-6">{texts.result}</span>,
              className: 'md:pl-8',
              cell: ({ state, note }) => (
                <>
                  <ToneText tone={TONES[state]}>{texts.states[state]}</ToneText>
                  {note && <span className="wrap-anywhere block text-ink-2">{note}</span>}
                </>
              ),
            },
          ]}
        />
      </div>
      {totals.map(({ state, total }) => (
        <p key={state} className="flex justify-between gap-4 border-line border-t px-4 py-2 font-medium text-xs">
          {texts.totals[state]} <span className="figures">{total}</span>
        </p>
      ))}
      {tokens.map(({ token, symbol }) => (
        <p key={token} className="flex items-center justify-between gap-4 border-line border-t px-4 py-1 text-ink-2 text-xs">
          {texts.token} {symbol} <MonoId id={token} head={8} tail={6} />
        </p>
      ))}
    </>
  )
}

const Recipient = ({ address }: { address: string }) => (
  <Mono title={address}>
    <span className="max-md:hidden">{address}</span>
    <span className="whitespace-nowrap md:hidden">{shortenId(address, 6, 4)}</span>
  </Mono>
)
