import { capitaliseReason } from '@/app/_features/runs/reason-text'
import type { Deployment } from '@/app/_schemas'
import { formatCount } from '@/app/_ui/format'
import { DueIn } from '../due-in'
import { TabLink } from '../tabs/tab-link'
import { type ResultKind, leadTexts as texts } from './texts'

/** Takes the place of a deployment’s first result, and says what has to happen for it. */
export function Waiting({ deployment, kind }: { deployment: Deployment; kind: ResultKind }) {
  const { status, lastRun } = deployment
  return (
    <div className="flex flex-col gap-1 text-ink-2 text-xs">
      <p className="font-strong text-ink text-lg leading-tight tracking-tight">
        {(status === 'running' ? texts.waitingFor : texts.none)[kind]}
      </p>
      {lastRun?.status === 'skipped' && (
        <p className="wrap-anywhere line-clamp-4">
          {texts.next.skipped(formatCount(lastRun.number), capitaliseReason(lastRun.titledReason ?? lastRun.reason))}
        </p>
      )}
      {status === 'running' && (
        <p>
          <NextStep deployment={deployment} />
        </p>
      )}
    </div>
  )
}

function NextStep({ deployment }: { deployment: Deployment }) {
  const { lastRun, hook, wokenBy, nextDueMs, substrateAccounts } = deployment
  if (substrateAccounts.some(({ status }) => status === 'opening')) return texts.next.opening
  if (lastRun?.endedMs === null) return texts.next[lastRun.queued ? 'queued' : 'active'](formatCount(lastRun.number))
  if (hook)
    return (
      <>
        {texts.next.webhook} <TabLink tab="integration">{texts.next.setUp}</TabLink>
      </>
    )
  if (!wokenBy && nextDueMs === null) return texts.next.manual
  return (
    <>
      {wokenBy ? texts.next.chain : texts.next.scheduled} <DueIn deployment={deployment} />.
    </>
  )
}
