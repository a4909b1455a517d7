import type { Client, ReplyOf } from '../../sdk/client'
import { oneLine } from '../terminal/safe-console'

/** Returns the lines that say what a retry does. An id is quoted, so that it cannot pass for another line or amount. */
export function retryLines({
  readsAgain,
  calls,
}: {
  readsAgain: boolean
  calls: Pick<ReplyOf<'previewRetry'>['calls'][number], 'id' | 'summary'>[]
}): string[] {
  if (readsAgain) return ['The source is read again, and what it shows now is paid. The old report is not signed again.']
  const lines = calls.map(({ id, summary }) => (id === null ? summary : `Id ${JSON.stringify(id)}: ${summary}`))
  return ['These stored values are signed again:', ...lines.map((line) => `  ${oneLine(line)}`)]
}

/** Prints what the retry of a report does. It uses standard error and asks nothing, so that scripts are not affected. */
export async function printRetryPreview(client: Client, id: string, item: { runId: string; slot: number }): Promise<void> {
  const preview = await client.previewRetry({ params: { id }, query: { runId: item.runId, slot: item.slot } })
  for (const line of retryLines(preview)) console.error(line)
}
