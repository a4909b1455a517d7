'use client'
import { routes } from '@/app/_client/api'
import { QueryView } from '@/app/_client/query-view'
import { useQuery } from '@/app/_client/use-query'
import { capitaliseReason } from '@/app/_features/runs/reason-text'
import { statusLabels } from '@/app/_features/runs/status-labels'
import type { Reason, ReasonList, UsageScope } from '@/app/_schemas'
import { TextLink } from '@/app/_ui/controls/text-link'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { ToneText } from '@/app/_ui/display/tone-text'
import { docsHref } from '@/app/_ui/docs-href'
import { formatCount } from '@/app/_ui/format'
import { Card } from '@/app/_ui/layout/card'
import { uiTexts } from '@/app/_ui/texts'
import { adminTexts } from './texts'

const texts = adminTexts.reasons
const REFRESH_MS = 30_000

/** Why runs did not settle and messages were refused, the most frequent first. */
export function ReasonsCard({ scope }: { scope: UsageScope }) {
  const query = useQuery(routes.listReasons, { query: scope }, { refreshMs: REFRESH_MS })
  return (
    <Card flush title={texts.title} hint={texts.hint}>
      <QueryView query={query} className="m-4" failed={texts.failed} loading={<SkeletonRows rows={3} />}>
        {(list) => <Reasons {...list} />}
      </QueryView>
    </Card>
  )
}

/** The reasons, with a warning if their counts are incomplete. An empty list then does not mean that nothing failed. */
export function Reasons({ reasons, isCounted }: ReasonList) {
  if (isCounted && reasons.length === 0) return <p className="border-line border-t px-4 py-6 text-ink-3 text-xs">{texts.none}</p>
  return (
    <>
      {!isCounted && (
        <p role="status" className="border-line border-t px-4 py-3 text-warn text-xs">
          {texts.incomplete}
        </p>
      )}
      {reasons.length > 0 && (
        <ul aria-label={texts.title}>
          {reasons.map((reason) => (
            <Line key={`${reason.kind} ${reason.code}`} reason={reason} />
          ))}
        </ul>
      )}
    </>
  )
}

function Line({ reason: { kind, code, times, deployments, lastMs, example } }: { reason: Reason }) {
  const { text, tone } = kind === 'message' ? { ...statusLabels.refused, text: texts.message } : statusLabels[kind]
  return (
    <li className="grid gap-x-6 gap-y-1 border-line border-t px-4 py-3 text-xs md:grid-cols-[13rem_minmax(0,1fr)_16rem]">
      <div>
        <p className="flex items-center gap-2">
          <ToneText tone={tone}>{text}</ToneText>
          <span className="figures font-strong">{formatCount(times)} ×</span>
        </p>
        {code !== '' && (
          <TextLink href={docsHref(code)} className="figures font-normal text-2xs" title={uiTexts.aboutCode}>
            {code}
          </TextLink>
        )}
      </div>
      <div className="wrap-anywhere">
        <p>{capitaliseReason(example.reason)}</p>
        {example.remedy !== '' && (
          <p className="mt-0.5 text-ink-2">
            <span className="font-medium">{uiTexts.remedy}: </span>
            {example.remedy}
          </p>
        )}
      </div>
      <div className="wrap-anywhere text-ink-3">
        <p>
          {texts.where(deployments, example.times)} <TextLink href={`/deployments/${example.deployment}`}>{example.name}</TextLink>
        </p>
        <p className="mt-1.5 flex gap-3">
          <TimeAgo atMs={lastMs} />
          {example.runId !== null && <TextLink href={`/runs/${example.runId}`}>{texts.example}</TextLink>}
        </p>
      </div>
    </li>
  )
}
