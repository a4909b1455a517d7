'use client'
import { useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { ProblemState, QueryView } from '@/app/_client/query-view'
import { RequireRole } from '@/app/_client/require-role'
import { useMutation } from '@/app/_client/use-mutation'
import { useQuery } from '@/app/_client/use-query'
import type { ChainInfo, RelayedTransaction, TransactionPurpose } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { TextLink } from '@/app/_ui/controls/text-link'
import { Badge, type Tone } from '@/app/_ui/display/badge'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { type Column, Table } from '@/app/_ui/display/table'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { formatCount, shortenId } from '@/app/_ui/format'
import { Card } from '@/app/_ui/layout/card'
import { explorerOf } from './explorers'
import { PushMenu } from './push-menu'
import { chainTexts } from './texts'

const texts = chainTexts.sent
const REFRESH_MS = 4000
/** The card opens on this many of the newest transactions, and on all pending ones, which may need a push. */
const FIRST_ROWS = 3
const TONES: Record<RelayedTransaction['status'], Tone> = { open: 'run', mined: 'ok', reverted: 'bad', abandoned: 'idle' }

/** What this installation sent to a chain, each with the run or deployment it was for. */
export function TransactionsCard({ chain, onTransaction }: { chain: ChainInfo; onTransaction: (hash: string) => void }) {
  const params = { chain: chain.id }
  const query = useQuery(routes.listTransactions, { params }, { refreshMs: REFRESH_MS })
  const [older, setOlder] = useState<{ transactions: RelayedTransaction[]; more: boolean }>()
  const [isUnfolded, setUnfolded] = useState(false)
  const { run, busy, problem } = useMutation(async (before: number) => {
    const page = await callApi(routes.listTransactions, { params, query: { before } })
    setOlder((known) => ({ transactions: [...(known?.transactions ?? []), ...page.transactions], more: page.more }))
  })

  return (
    <Card flush title={texts.title} hint={texts.hint}>
      <QueryView
        query={query}
        className="m-4"
        failed={texts.failed}
        loading={<SkeletonRows rows={FIRST_ROWS} />}
        isEmpty={({ transactions }) => transactions.length === 0}
        empty={<p className="border-line border-t px-4 py-6 text-ink-3 text-xs">{texts.none}</p>}
      >
        {(newest) => {
          const all = [...newest.transactions, ...(older?.transactions ?? [])]
          // Pages may overlap, because the newest one grows while older ones load, so rows are deduplicated by nonce.
          const rows = [...new Map(all.toReversed().map((row) => [row.nonce, row])).values()].reverse()
          const oldest = rows.at(-1)
          const hasMore = older ? older.more : newest.more
          const shown = rows.filter(({ status }, index) => isUnfolded || index < FIRST_ROWS || status !== 'mined')
          const isFolded = shown.length < rows.length
          return (
            <>
              <Table caption={texts.title} columns={columnsOf(chain, onTransaction)} rows={shown} rowKey={({ nonce }) => String(nonce)} />
              {problem && (
                <ProblemState className="m-4" title={texts.failed} problem={problem} onRetry={oldest && (() => run(oldest.nonce))} />
              )}
              {(isFolded || hasMore) && oldest && (
                <div className="flex justify-center border-line border-t p-3">
                  <Button
                    size="sm"
                    busy={busy}
                    onClick={() => {
                      setUnfolded(true)
                      if (!isFolded) run(oldest.nonce)
                    }}
                  >
                    {texts.older}
                  </Button>
                </div>
              )}
            </>
          )
        }}
      </QueryView>
    </Card>
  )
}

function columnsOf(chain: ChainInfo, onTransaction: (hash: string) => void): Column<RelayedTransaction>[] {
  const { columns } = texts
  return [
    { id: 'nonce', head: columns.nonce, numeric: true, wideOnly: true, className: 'w-12', cell: ({ nonce }) => formatCount(nonce) },
    {
      id: 'what',
      head: columns.what,
      className: 'max-sm:w-full max-sm:py-2 max-sm:pl-4',
      cell: (row) => (
        <>
          <PurposeLink purpose={row.for} />
          {row.reason !== null && <span className="wrap-anywhere block text-2xs text-bad">{row.reason}</span>}
        </>
      ),
    },
    {
      id: 'state',
      head: columns.state,
      cell: ({ status }) => <Badge tone={TONES[status]}>{texts.states[status]}</Badge>,
    },
    {
      id: 'hash',
      head: columns.hash,
      className: 'whitespace-nowrap',
      cell: ({ hash }) => <Hash chain={chain} hash={hash} onTransaction={onTransaction} />,
    },
    { id: 'block', head: columns.block, numeric: true, wideOnly: true, cell: ({ block }) => (block === null ? '–' : formatCount(block)) },
    { id: 'when', head: columns.when, numeric: true, wideOnly: true, cell: ({ createdMs }) => <TimeAgo atMs={createdMs} /> },
    {
      id: 'push',
      head: <span className="sr-only">{columns.push}</span>,
      numeric: true,
      className: 'w-8',
      cell: (row) => (
        <RequireRole least="admin">
          <PushMenu chain={chain.id} row={row} />
        </RequireRole>
      ),
    },
  ]
}

/** A transaction’s purpose, as a link to its run or deployment. */
export function PurposeLink({ purpose }: { purpose: TransactionPurpose }) {
  switch (purpose.purpose) {
    case 'settlement':
      return (
        <span className="flex flex-wrap items-baseline gap-x-1.5 gap-y-2">
          <span className="font-medium">{texts.settlement}</span>
          <TextLink href={`/runs/${purpose.run.id}`}>{texts.ofRun(formatCount(purpose.run.number))}</TextLink>
          <TextLink href={`/deployments/${purpose.deployment.id}`} className="font-normal text-ink-2">
            {purpose.deployment.name}
          </TextLink>
          {purpose.delivered === false && <span className="text-warn">{texts.notDelivered}</span>}
          {purpose.unwrittenFeeds !== undefined && <span className="text-warn">{texts.unwritten(purpose.unwrittenFeeds)}</span>}
        </span>
      )
    case 'signer_set':
    case 'request_contract':
      return (
        <span className="flex flex-wrap items-baseline gap-x-1.5">
          <span className="font-medium">
            {purpose.purpose === 'signer_set' ? texts.signerSet(purpose.version) : texts.requestContracts[purpose.contract]}
          </span>
          {purpose.deployment && (
            <TextLink href={`/deployments/${purpose.deployment.id}`} className="font-normal text-ink-2">
              {purpose.deployment.name}
            </TextLink>
          )}
        </span>
      )
    case 'feed':
    case 'withdrawal':
      return (
        <span className="flex flex-wrap items-baseline gap-x-1.5">
          <span className="font-medium">{purpose.purpose === 'feed' && purpose.isGroup ? texts.group : texts[purpose.purpose]}</span>
          <span className="figures text-ink-3">{shortenId(purpose.purpose === 'feed' ? purpose.feed : purpose.to, 8, 4)}</span>
        </span>
      )
  }
}

function Hash({ chain, hash, onTransaction }: { chain: ChainInfo; hash: string | null; onTransaction: (hash: string) => void }) {
  if (hash === null) return <span className="text-ink-3">–</span>
  const short = shortenId(hash, 8, 4)
  if (chain.local)
    return (
      <button
        type="button"
        aria-label={texts.open(short)}
        className="figures min-h-6 rounded-1 text-accent hover:underline pointer-coarse:min-h-11"
        onClick={() => onTransaction(hash)}
      >
        {short}
      </button>
    )
  const explorer = explorerOf(chain.id, { kind: 'tx', id: hash })
  return explorer === undefined ? (
    <span className="figures" title={hash}>
      {short}
    </span>
  ) : (
    <TextLink href={explorer} target="_blank" rel="noreferrer" className="figures font-normal">
      {short}
    </TextLink>
  )
}
