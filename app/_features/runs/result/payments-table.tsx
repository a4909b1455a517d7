'use client'
import { type PaymentRow, tokensOf, totalOf, unitOf } from '@/app/_format/results/payments'
import { Mono, MonoId } from '@/app/_ui/display/mono'
import { Table } from '@/app/_ui/display/table'
import { ToneText } from '@/app/_ui/display/tone-text'
import { shortenId } from '@/app/_ui/format'
import { formatNumber } from '@/app/_ui/format-number'
import { useIsPhone } from '@/app/_ui/use-media-query'
import { resultTexts } from './texts'

const texts = resultTexts.payments
const TONES = { done: 'ok', would: 'neutral', pending: 'run', failed: 'bad', would_fail: 'bad', skipped: 'idle' } as const

/** The payments of a run or a dry run, with a total for each result. Those that failed come first. */
export function PaymentsTable({ payments }: { payments: readonly PaymentRow[] }) {
  const isPhone = useIsPhone()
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
        {isPhone ? <PaymentList rows={rows} tokens={tokens} /> : <PaymentColumns rows={rows} tokens={tokens} />}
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

interface RowsProps {
  rows: readonly (PaymentRow & { position: number })[]
  tokens: ReturnType<typeof tokensOf>
}

function PaymentColumns({ rows, tokens }: RowsProps) {
  return (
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
        { id: 'amount', head: texts.amount, numeric: true, cell: (row) => <Amount row={row} tokens={tokens} /> },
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
  )
}

/** A phone has no room for a note beside three other columns, so each note gets the whole width. */
function PaymentList({ rows, tokens }: RowsProps) {
  return (
    <ul aria-label={texts.caption} className="text-xs">
      {rows.map((row) => (
        <li key={row.position} className="grid grid-cols-[1fr_auto] gap-x-4 gap-y-1 border-line border-t px-4 py-2 first:border-t-0">
          <span className="wrap-anywhere font-medium">{row.id ?? '–'}</span>
          <ToneText tone={TONES[row.state]} className="justify-self-end">
            {texts.states[row.state]}
          </ToneText>
          {row.recipient !== undefined && (
            <span className="whitespace-nowrap">
              <span className="text-ink-3">{texts.to}</span> <Recipient address={row.recipient} />
            </span>
          )}
          {row.amount !== undefined && (
            <span className="figures wrap-anywhere col-start-2 text-right">
              <Amount row={row} tokens={tokens} />
            </span>
          )}
          {row.note && <p className="wrap-anywhere col-span-2 text-ink-2">{row.note}</p>}
        </li>
      ))}
    </ul>
  )
}

function Amount({ row, tokens }: { row: PaymentRow; tokens: RowsProps['tokens'] }) {
  if (row.amount === undefined) return '–'
  return (
    <span title={`${row.amount} ${row.token ?? row.coin}`}>
      {formatNumber(row.amount)} <span className="text-ink-3">{unitOf(row, tokens)}</span>
    </span>
  )
}

const Recipient = ({ address }: { address: string }) => (
  <Mono title={address}>
    <span className="max-md:hidden">{address}</span>
    <span className="whitespace-nowrap md:hidden">{shortenId(address, 6, 4)}</span>
  </Mono>
)
