import { listRefilteredLists, newPaymentTexts as texts } from '../../analysis/consequences'
import { ApiError, type Client, type ReplyOf } from '../../sdk/client'
import type { BundleContent } from '../../workflow/bundle/bundle'
import { graphOfBundle } from '../../workflow/bundle/graph-of-bundle'
import { oneLine } from '../terminal/safe-console'

/** The unpaid rows that a changed filter adds to one pay list. */
export type NewPayments = ReplyOf<'findNewPayments'>['lists'][number]

/** A little more than a job’s time limit, so that the installation’s own error arrives first. */
const TIMEOUT_MS = 125_000

/** Has the installation find the rows that an upgrade’s filters newly pay. A failure becomes the lists’ `problem`, because they only inform. */
export async function findNewPayments(client: Client, was: BundleContent, now: BundleContent): Promise<NewPayments[]> {
  const refiltered = listRefilteredLists({ was, now })
  if (refiltered.length === 0) return []
  try {
    const body = { graph: graphOfBundle(now, 'Next'), runningGraph: graphOfBundle(was, 'Running') }
    return (await client.findNewPayments({ body }, { timeoutMs: TIMEOUT_MS })).lists
  } catch (error) {
    if (!(error instanceof ApiError)) throw error
    const problem = error.message
    return refiltered.map(({ now: { node, jobName } }) => ({ node, jobName, problem, count: 0, total: '', rows: [] }))
  }
}

/** Returns the lines that show a list’s new payments. */
export function formatNewPayments(list: NewPayments): string[] {
  const { problem, caveat, count, rows } = list
  return [
    texts.summary(list),
    ...rows.map(({ id, amount, recipients }) => `  ${[id, amount, recipients.join(', ')].filter(Boolean).join('  ')}`),
    ...(count > rows.length ? [texts.more(count - rows.length)] : []),
    ...(caveat === undefined ? [] : [caveat]),
    ...(problem === undefined ? [] : [texts.checkByHand]),
  ].map(oneLine)
}
