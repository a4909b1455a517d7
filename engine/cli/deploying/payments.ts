import { writeFileSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import { Fault } from '../../../bricks/kit'
import { inOneLine } from '../../../bricks/kit/in-one-line'
import { formatStatementTime, STATE_NAMES, type StatementAmount, statementFilterSchema } from '../../protocol/payments/statement'
import { STATEMENT_CSV_HEADER, writeStatementLines } from '../../protocol/payments/statement-csv'
import { isIncomplete } from '../../protocol/payments/statement-gaps'
import type { Client, InputOf, ReplyOf } from '../../sdk/client'
import { EXIT, UsageError } from '../command'
import { printTable } from '../terminal/print-table'
import { connectToRead } from './open-items'

type Statement = Omit<ReplyOf<'listPayments'>, 'cursor'>
type Values = Parameters<typeof connectToRead>[1] & { [Name in 'month' | 'from' | 'to' | 'state' | 'status' | 'out']?: string }

const PAGE_SIZE = 5_000
const MAX_READINGS = 3

/** `phat deployments payments`: prints a deployment’s statement, or writes it as CSV. */
export async function runPayments(idOrFile: string | undefined, values: Values): Promise<number> {
  const { month, from, to, out } = values
  const { success, data: state } = statementFilterSchema.optional().safeParse(values.state)
  if (!success || values.status !== undefined) throw new UsageError('To filter payments, use --state paid or --state unpaid.')
  const { client, id } = await connectToRead(idOrFile, values)
  const statement = await readStatement(client, { params: { id }, query: { month, from, to, state } })
  const { payments, gaps, withheld } = statement
  const ok = !isIncomplete(gaps)
  if (out !== undefined) writeFileSync(out, STATEMENT_CSV_HEADER + writeStatementLines(payments))
  if (values.json) console.log(JSON.stringify({ ok, id, ...statement }))
  else {
    if (out === undefined) printPayments(payments)
    else console.log(`Wrote ${payments.length} ${payments.length === 1 ? 'payment' : 'payments'} to ${out}.`)
    printTotals(statement)
  }
  if (withheld)
    console.error('Warning: Ids and unpaid amounts are left out, because the deployment uses a secret. Add its owner’s --key-file.')
  for (const gap of gaps) console.error(inOneLine(`${isIncomplete([gap]) ? 'Warning: ' : ''}${gap.message}`))
  return ok ? EXIT.ok : EXIT.different
}

/** Reads all pages. A row that is paid meanwhile moves to another page and could be missed, so the reading then starts again. */
async function readStatement(client: Client, { params, query }: InputOf<'listPayments'>): Promise<Statement> {
  for (let reading = 0; reading < MAX_READINGS; reading++) {
    const { cursor, ...first } = await client.listPayments({ params, query: { ...query, limit: PAGE_SIZE } })
    let isUnchanged = true
    for (let before = cursor; before !== null && isUnchanged; ) {
      const page = await client.listPayments({ params, query: { ...query, limit: PAGE_SIZE, before } })
      isUnchanged = isDeepStrictEqual([page.counts, page.totals], [first.counts, first.totals])
      first.payments.push(...page.payments)
      before = page.cursor
    }
    if (isUnchanged) return first
  }
  throw new Fault('statement_changing', 'The payments kept changing while their pages were read.', {
    remedy: 'Try again once the current run has ended, or choose a shorter period.',
    retry: true,
  })
}

const describeAmount = ({ amount, baseUnits, token, unit }: StatementAmount): string =>
  amount === null ? `${baseUnits} base units of the token ${token}` : `${amount} ${unit}`

function printPayments(payments: Statement['payments']): void {
  const rows = payments.flatMap(({ dateMs, state, transfers, transaction, id, idHash, note }) => {
    const name = id ?? (idHash === null ? '-' : `hash ${idHash}`)
    const moves = transfers?.length ? transfers.map((one) => [describeAmount(one), one.recipient]) : [['-', '-']]
    const text = inOneLine(note === '' ? name : `${name}  (${note})`)
    return moves.map((move) => [formatStatementTime(dateMs), STATE_NAMES[state], ...move, transaction ?? '-', text])
  })
  if (rows.length === 0) console.log('No payment matches.')
  else printTable([['DATE (UTC)', 'STATE', 'AMOUNT', 'RECIPIENT', 'TRANSACTION', 'ID'], ...rows])
}

function printTotals({ totals, counts, gaps }: Statement): void {
  const hasSeveralChains = new Set(totals.map(({ chain }) => chain)).size > 1
  const sums = totals.map((total) => `${describeAmount(total)}${hasSeveralChains ? ` on ${total.chain}` : ''}`)
  console.log(inOneLine(`Total paid${isIncomplete(gaps) ? ' (incomplete)' : ''}: ${sums.join(' and ') || '0'}`))
  console.log(`Payments in the period: ${counts.paid} paid, ${counts.unpaid} unpaid, ${counts.markedDone} marked as done.`)
}
