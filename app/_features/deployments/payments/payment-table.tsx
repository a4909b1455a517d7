import { TransactionLink } from '@/app/_features/chains/transaction-link'
import type { ChainInfo, ListedPayment, PaymentList } from '@/app/_schemas'
import type { Tone } from '@/app/_ui/display/badge'
import { MonoId } from '@/app/_ui/display/mono'
import { type Column, Table } from '@/app/_ui/display/table'
import { ToneText } from '@/app/_ui/display/tone-text'
import { inOneLine } from '@/bricks/kit/in-one-line'
import { formatStatementTime, STATE_NAMES } from '@/engine/core'
import { Amount } from './amount'
import { paymentTexts as texts } from './texts'

const TONES: Readonly<Record<ListedPayment['state'], Tone>> = {
  paid: 'ok',
  marked_done: 'idle',
  being_paid: 'run',
  not_paid: 'bad',
  left_list: 'warn',
  dismissed: 'idle',
}

type Row = ListedPayment & { position: number }

/** One page of a statement. A narrow screen has no room for its columns, so it gets a list. */
export function PaymentTable({ list, chains }: { list: PaymentList; chains: readonly ChainInfo[] }) {
  const rows = list.payments.map((payment, position) => ({ ...payment, position }))
  const idOf = (row: Row) => <PaymentId payment={row} isWithheld={list.withheld === true} />
  const dateOf = ({ dateMs }: Row) => <span className="figures whitespace-nowrap">{formatStatementTime(dateMs).slice(0, -3)}</span>
  const transactionOf = ({ chain, transaction }: Row) =>
    transaction && <TransactionLink chainId={chain} chain={chains.find(({ id }) => id === chain)} hash={transaction} />
  const round: Column<Row> = {
    id: 'round',
    head: texts.columns.round,
    className: 'wrap-anywhere min-w-24',
    cell: (row) => inOneLine(row.round ?? ''),
  }
  const columns: Column<Row>[] = [
    { id: 'date', head: texts.columns.date, cell: dateOf },
    { id: 'id', head: texts.columns.id, className: 'min-w-28 max-w-72', cell: idOf },
    ...(rows.some((row) => row.round !== null) ? [round] : []),
    { id: 'transfer', head: texts.columns.transfer, className: 'min-w-64 pr-8', cell: (row) => <Transfers payment={row} /> },
    { id: 'state', head: texts.columns.state, className: 'min-w-56 max-w-96', cell: (row) => <State payment={row} /> },
    { id: 'transaction', head: texts.columns.transaction, className: 'whitespace-nowrap', cell: transactionOf },
  ]
  return (
    <>
      <div className="border-line border-t max-lg:hidden">
        <Table caption={texts.title} columns={columns} rows={rows} rowKey={({ position }) => String(position)} />
      </div>
      <ul aria-label={texts.title} className="text-xs lg:hidden">
        {rows.map((row) => (
          <li key={row.position} className="flex flex-col gap-1 border-line border-t px-4 py-3">
            <div className="font-medium">{idOf(row)}</div>
            <Transfers payment={row} />
            <State payment={row} />
            <div className="flex flex-wrap justify-between gap-x-4 gap-y-1 text-ink-3">
              <span>{dateOf(row)} UTC</span>
              {row.transaction && (
                <span>
                  {texts.columns.transaction} {transactionOf(row)}
                </span>
              )}
            </div>
          </li>
        ))}
      </ul>
    </>
  )
}

function PaymentId({ payment: { id, idHash }, isWithheld }: { payment: ListedPayment; isWithheld: boolean }) {
  if (id !== null) return <bdi className="wrap-anywhere">{inOneLine(id)}</bdi>
  if (isWithheld) return <span className="text-ink-3">{texts.withheldId}</span>
  if (idHash === null) return <span className="text-ink-3">{texts.noId}</span>
  return (
    <>
      <MonoId id={idHash} className="whitespace-nowrap" />
      <span className="block text-ink-3">{texts.hashOnly}</span>
    </>
  )
}

function Transfers({ payment }: { payment: ListedPayment }) {
  return payment.transfers?.map((transfer, position) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: a payment may have two equal transfers, and their order is fixed
    <div key={position} className="flex items-center justify-between gap-x-4 text-right max-lg:flex-wrap lg:whitespace-nowrap">
      <span className="flex shrink-0 items-center gap-1.5">
        <span className="text-ink-3 lg:hidden">{texts.to}</span>
        <MonoId id={transfer.recipient} head={8} tail={6} />
      </span>
      <Amount of={transfer} />
    </div>
  ))
}

function State({ payment: { state, cause, note } }: { payment: ListedPayment }) {
  return (
    <div>
      <ToneText tone={TONES[state]} className="whitespace-nowrap">
        {STATE_NAMES[state]}
      </ToneText>
      {note !== '' && (
        <p title={cause ?? undefined} className="wrap-anywhere text-ink-2">
          {inOneLine(note)}
        </p>
      )}
    </div>
  )
}
