import * as z from 'zod'
import type { StatementPosition } from '@/engine/server'
import { readCursor } from '../http/pagination'
import type { Call, Reply } from '../http/use-case'
import { readStatement } from './statement'

const skipSchema = z.string().regex(/^\d{1,9}$/)

function positionOf(cursor: string): StatementPosition {
  const { atMs, id } = readCursor(cursor, skipSchema)
  return { dateMs: Number(atMs), skip: Number(id) }
}

/** Lists a page of a deployment’s payments in a period, newest first. @throws {Fault} `deployment_unknown`. */
export async function listPayments({ params: { id }, query: { limit, before, ...query } }: Call<'listPayments'>): Reply<'listPayments'> {
  const start = before === undefined ? undefined : positionOf(before)
  const { pages, ...summary } = await readStatement(id, query, (readPage) => readPage(limit, start))
  return { ...summary, payments: pages.payments, cursor: pages.next && `${pages.next.dateMs}.${pages.next.skip}` }
}
