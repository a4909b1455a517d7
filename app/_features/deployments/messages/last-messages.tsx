'use client'
import { routes } from '@/app/_client/api'
import { QueryView } from '@/app/_client/query-view'
import { useQuery } from '@/app/_client/use-query'
import type { MessageList, ReceivedMessage, RunSummary } from '@/app/_schemas'
import { TextLink } from '@/app/_ui/controls/text-link'
import { Badge } from '@/app/_ui/display/badge'
import { type Column, Table } from '@/app/_ui/display/table'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { docsHref } from '@/app/_ui/docs-href'
import { formatCount } from '@/app/_ui/format'
import { Card } from '@/app/_ui/layout/card'
import { uiTexts } from '@/app/_ui/texts'
import { messageTexts } from './message-texts'

const texts = messageTexts.last
const REFRESH_MS = 4000
/** As many runs as there are listed messages that can have started one. */
const RUNS = 20

/** The latest webhook messages of a deployment, with the reason for each that was refused. Nothing is shown before the first. */
export function LastMessages({ id }: { id: string }) {
  const query = useQuery(routes.listMessages, { params: { id } }, { refreshMs: REFRESH_MS })
  const hasRuns = query.state === 'ready' && query.data.messages.some(({ runId }) => runId)
  const runs = useQuery(routes.listRuns, { query: { deployment: id, limit: RUNS } }, { refreshMs: REFRESH_MS, enabled: hasRuns })
  if (query.state === 'loading' || (query.state === 'ready' && query.data.messages.length === 0 && !query.data.missing)) return null
  return (
    <Card flush title={texts.title}>
      <QueryView query={query} className="m-4" failed={texts.failed} loading={null}>
        {(list) => <MessageTable {...list} runs={runs.state === 'ready' ? runs.data.runs : []} />}
      </QueryView>
    </Card>
  )
}

/** `result` is what the run did that the message has started. */
type Row = ReceivedMessage & { result: string | undefined }

const columns: readonly Column<Row>[] = [
  {
    id: 'outcome',
    head: texts.columns.outcome,
    cell({ outcome }) {
      const { tone, word } = texts.outcomes[outcome]
      return <Badge tone={tone}>{word}</Badge>
    },
  },
  { id: 'why', head: texts.columns.why, className: 'w-full sm:min-w-52', cell: (message) => <MessageOutcome {...message} /> },
  { id: 'at', head: texts.columns.at, numeric: true, cell: ({ atMs }) => <TimeAgo atMs={atMs} /> },
]

export const MessageTable = ({
  messages,
  missing = [],
  runs = [],
}: MessageList & { runs?: readonly Pick<RunSummary, 'id' | 'result'>[] }) => (
  <>
    {missing.includes('unwritten') && (
      <p role="status" className="px-4 pb-3 text-warn text-xs">
        {texts.missing.unwritten}
      </p>
    )}
    {messages.length > 0 && (
      <Table
        caption={texts.title}
        columns={columns}
        rows={messages.map((one) => ({
          ...one,
          result: one.outcome === 'started' ? runs.find(({ id }) => id === one.runId)?.result : undefined,
        }))}
        rowKey={({ outcome, code, runId, atMs, times }) => `${outcome}/${runId ?? code}/${atMs}/${times}`}
      />
    )}
    {missing.includes('older') && <p className="border-line border-t px-4 py-3 text-ink-3 text-xs">{texts.missing.older}</p>}
  </>
)

function MessageOutcome({ outcome, reason, remedy, code, runId, times, isTest, result }: Row) {
  const notes = [...(isTest ? [texts.isTest] : []), ...(times > 1 ? [texts.times(formatCount(times))] : [])]
  return (
    <>
      {reason || texts.outcomes[outcome].text} {notes.length > 0 && <span className="text-ink-3">({notes.join(', ')})</span>}{' '}
      {runId && (
        <TextLink href={`/runs/${runId}`} className="font-normal">
          {texts.run}
        </TextLink>
      )}
      {code !== '' && (
        <TextLink href={docsHref(code)} className="figures font-normal text-2xs" title={uiTexts.aboutCode}>
          {code}
        </TextLink>
      )}
      {result && <span className="wrap-anywhere block text-ink-2">{result}</span>}
      {remedy !== '' && <span className="block text-ink-2">{remedy}</span>}
    </>
  )
}
