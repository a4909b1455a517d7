'use client'
import { useState } from 'react'
import { routes } from '@/app/_client/api'
import { QueryView } from '@/app/_client/query-view'
import { useQuery } from '@/app/_client/use-query'
import { capitaliseReason } from '@/app/_features/runs/reason-text'
import { type NamedChains, withChainNames } from '@/app/_format/chain-names'
import type { Deployment, OpenItem } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { TextLink } from '@/app/_ui/controls/text-link'
import { Badge } from '@/app/_ui/display/badge'
import { MonoId } from '@/app/_ui/display/mono'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { Card } from '@/app/_ui/layout/card'
import { DismissAllButton, DismissOneButton } from './dismiss-buttons'
import { ResumeCallsButton } from './resume-calls-button'
import { SignAgainButton } from './sign-again-button'
import { openItemTexts as texts } from './texts'

const REFRESH_MS = 4000
/** The card is above the rest of the page, so it stays short. */
const PAGE_SIZE = 5

interface Props {
  deployment: Deployment
  chains: NamedChains
}

/** The work that a deployment accepted but did not carry out. It shows one page at a time, so that every item shown is kept up to date. */
export function OpenItemsCard({ deployment, chains }: Props) {
  const [cursors, setCursors] = useState<readonly string[]>([])
  const before = cursors.at(-1)
  const input = { params: { id: deployment.id }, query: { limit: PAGE_SIZE, ...(before !== undefined && { before }) } }
  const query = useQuery(routes.listOpenItems, input, { refreshMs: REFRESH_MS })
  const list = query.state === 'ready' ? query.data : undefined
  if (list?.items.length === 0 && before !== undefined) setCursors(cursors.slice(0, -1))
  if (list?.total === 0) return null
  const next = list?.cursor ?? undefined
  return (
    <Card
      flush
      title={texts.title}
      hint={list && texts.hint(list.total)}
      end={list && list.total > 1 && deployment.role !== 'viewer' && <DismissAllButton deployment={deployment} list={list} />}
    >
      <QueryView query={query} className="m-4" failed={texts.failed} loading={<SkeletonRows rows={2} />}>
        {({ items }) => (
          <ul aria-label={texts.title}>
            {items.map((item, index) => (
              <Item
                key={`${item.runId}/${item.slot}`}
                item={item}
                isRemedyShown={item.remedy !== items[index - 1]?.remedy}
                deployment={deployment}
                chains={chains}
              />
            ))}
          </ul>
        )}
      </QueryView>
      {(before !== undefined || next !== undefined) && (
        <div className="flex justify-center gap-2 border-line border-t p-2">
          <Button size="sm" disabled={before === undefined} onClick={() => setCursors(cursors.slice(0, -1))}>
            {texts.newer}
          </Button>
          <Button size="sm" disabled={next === undefined} onClick={() => next && setCursors([...cursors, next])}>
            {texts.older}
          </Button>
        </div>
      )}
    </Card>
  )
}

/** Items often have one cause, so a remedy is not repeated below the same one. */
function Item({ item, isRemedyShown, deployment, chains }: Props & { item: OpenItem; isRemedyShown: boolean }) {
  const { runId, runNumber, kind, target, reason, remedy, openedMs, canRetry } = item
  return (
    <li className="flex gap-x-6 gap-y-2 border-line border-t px-4 py-3 text-xs max-sm:flex-col">
      <div className="flex min-w-0 flex-1 flex-col gap-1">
        <div className="flex flex-wrap items-center gap-x-3 gap-y-1">
          <Badge tone="bad">
            {item.holdsCalls
              ? texts.resume.badge
              : item.needsDeclaration
                ? texts.unconfirmed
                : item.paydayMs
                  ? texts.missedPayday
                  : texts.kinds[kind]}
          </Badge>
          <TextLink href={`/runs/${runId}`}>{texts.run(runNumber)}</TextLink>
          <TimeAgo atMs={openedMs} className="text-ink-3" />
          {target && (
            <span className="text-ink-3">
              {item.call ?? <MonoId id={target.receiver} />} {texts.target(withChainNames(target.chain, chains))}
            </span>
          )}
        </div>
        <p className="wrap-anywhere">{capitaliseReason(reason)}</p>
        {isRemedyShown && remedy !== '' && <p className="wrap-anywhere text-ink-2">{remedy}</p>}
      </div>
      {deployment.role !== 'viewer' && (
        <div className="flex shrink-0 flex-wrap items-start gap-2">
          {canRetry && deployment.status !== 'closed' && <SignAgainButton deployment={deployment} item={item} />}
          {item.holdsCalls ? (
            <ResumeCallsButton deployment={deployment} item={item} />
          ) : (
            <DismissOneButton deployment={deployment} item={item} />
          )}
        </div>
      )}
    </li>
  )
}
