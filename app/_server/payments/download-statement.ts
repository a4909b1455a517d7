import { deploymentParams, type PaymentList, type StatementQuery, statementQuery } from '@/app/_schemas'
import { isIncomplete, STATEMENT_CSV_HEADER, writeStatementLines } from '@/engine/core'
import type { StatementPosition } from '@/engine/server'
import { isWithheld, withholdPayment } from '../access/withheld'
import { parse, type RouteContext } from '../routing/handle'
import { readStatement } from './statement'

/** Other requests are served between two pages. */
const PAGE_SIZE = 5_000

/** The file has a line for each transfer and nothing else, so only its name can say that it lacks some. */
function fileNameOf(id: string, { month, from, to, state }: StatementQuery, gaps: PaymentList['gaps']): string {
  const isOpen = gaps.some(({ code }) => code === 'period_open')
  const shortcoming = isIncomplete(gaps) ? 'incomplete' : isOpen && 'so-far'
  const parts = ['payments', id.slice(2, 10), month, from && `from-${from}`, to && `to-${to}`, state, shortcoming]
  return `${parts.filter(Boolean).join('-')}.csv`
}

/** Responds with all payments of a period as CSV. The file is built before it is sent, so that an error cannot leave a part that looks whole. */
export async function downloadStatement(request: Request, context: RouteContext): Promise<Response> {
  const { id } = parse(deploymentParams, await context.params, 'address')
  const query = parse(statementQuery, Object.fromEntries(new URL(request.url).searchParams), 'query')
  const mustWithhold = await isWithheld(request, `deployment:${id}`)
  const { pages, gaps } = await readStatement(id, query, async (readPage) => {
    const parts: Blob[] = []
    let start: StatementPosition | undefined
    do {
      request.signal.throwIfAborted()
      const { payments, next } = await readPage(PAGE_SIZE, start)
      parts.push(new Blob([writeStatementLines(mustWithhold ? payments.map(withholdPayment) : payments)]))
      start = next ?? undefined
    } while (start)
    return parts
  })
  const headers = {
    'content-type': 'text/csv; charset=utf-8',
    'content-disposition': `attachment; filename="${fileNameOf(id, query, gaps)}"`,
    'cache-control': 'no-store',
    ...(gaps.length > 0 && { 'statement-gaps': gaps.map(({ code }) => code).join(', ') }),
  }
  return new Response(new Blob([STATEMENT_CSV_HEADER, ...pages]), { headers })
}
