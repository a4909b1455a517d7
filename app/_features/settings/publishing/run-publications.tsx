'use client'
import { CloudUpload } from 'lucide-react'
import { useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { ProblemState } from '@/app/_client/query-view'
import { useQuery } from '@/app/_client/use-query'
import type { Run } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { Card } from '@/app/_ui/layout/card'
import { PublishDialog } from './confirm-dialog'
import { NoStore, PublicationList } from './publication-list'
import { publishingTexts } from './texts'

const texts = publishingTexts.evidence
const PENDING_REFRESH_MS = 1_500

/** The addresses of a run’s published evidence, and the button that publishes it. */
export function RunPublications({ run, hasEnded }: { run: Pick<Run, 'id' | 'owner' | 'role' | 'clearedMs'>; hasEnded: boolean }) {
  const input = { params: { id: run.id } }
  const cached = useQuery(routes.listRunPublications, input, { enabled: false })
  const isPending = cached.state === 'ready' && cached.data.publications.some(({ status }) => status === 'pending')
  const query = useQuery(routes.listRunPublications, input, { refreshMs: isPending ? PENDING_REFRESH_MS : undefined })
  const [isConfirming, setConfirming] = useState(false)
  if (query.state === 'loading') return null
  if (query.state === 'failed')
    return (
      <Card title={texts.title}>
        <ProblemState title={publishingTexts.failed} problem={query.problem} onRetry={query.retry} />
      </Card>
    )
  const { hasStore, publications } = query.data
  const mayPublish = hasEnded && run.clearedMs === null && run.role !== 'viewer'
  if (publications.length === 0 && !mayPublish) return null
  const queued = publications.find((one) => one.status !== 'published')
  const label = queued ? publishingTexts.retry : publications.length > 0 ? texts.again : texts.publish
  return (
    <Card title={texts.title}>
      <div className="flex flex-col gap-2">
        {publications.length === 0 && <p className="text-ink-3 text-xs">{texts.offer}</p>}
        <PublicationList publications={publications.toReversed()} kind="evidence" />
        {mayPublish && !hasStore && <NoStore />}
        {mayPublish && hasStore && queued?.problem !== null && (
          <Button size="sm" className="self-start" icon={<CloudUpload size={13} aria-hidden="true" />} onClick={() => setConfirming(true)}>
            {label}
          </Button>
        )}
      </div>
      {isConfirming && (
        <PublishDialog
          owner={run.owner}
          title={texts.confirm}
          text={texts.content}
          submit={texts.publish}
          act={() => callApi(routes.publishEvidence, input)}
          refresh={`runs/${run.id}/publications`}
          onClose={() => setConfirming(false)}
        />
      )}
    </Card>
  )
}
