'use client'
import { type ReactNode, useState } from 'react'
import { RehearsalLine } from '@/app/_editor/deploy/rehearsal/rehearsal-line'
import { rehearsalTexts } from '@/app/_editor/deploy/rehearsal/texts'
import { titleOfAct } from '@/app/_format/act-title'
import type { ProposalDetails } from '@/app/_schemas'
import { cx } from '@/app/_ui/cx'
import { Badge } from '@/app/_ui/display/badge'
import { CodeBlock } from '@/app/_ui/display/code-block'
import { KeyValue } from '@/app/_ui/display/key-value'
import { Skeleton } from '@/app/_ui/display/skeleton'
import { ToneText } from '@/app/_ui/display/tone-text'
import { formatUtc } from '@/app/_ui/format'
import { Card } from '@/app/_ui/layout/card'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { PageBody } from '@/app/_ui/layout/page-body'
import { addressOf, approvalMessage, formerOwnerOf } from '@/engine/core'
import { ApproversCard } from './approvers-card'
import { ChangesCard } from './changes-card'
import { ConsequencesCard, isAllAccepted } from './consequences-card'
import { ReleasedRanges } from './released-ranges'
import { StoredCalls } from './stored-calls'
import { explainAct, explainStatus, STATUSES, approvalTexts as texts } from './texts'
import { TypedValues } from './typed-values'
import { useChanges } from './use-changes'

const FILLS = { ok: 'bg-ok-soft', warn: 'bg-warn-soft', bad: 'bg-bad-soft', run: 'bg-accent-soft', neutral: 'bg-hover', idle: 'bg-hover' }

/** A proposal as an approver reads it. Names and values come from the signed act and the bundles, never from a drawing. */
export function ProposalView({ proposal, banner }: { proposal: ProposalDetails; banner: ReactNode }) {
  const { signed, status, url, rehearsal, noRehearsal, consequences = [], unapprovedActions = [] } = proposal
  const { act } = signed
  const { label, tone } = STATUSES[status]
  const changes = useChanges(proposal)
  const [accepted, setAccepted] = useState<string[]>([])
  const isReviewed = changes === undefined || changes.state === 'ready'
  const disabledReason = !isReviewed ? texts.notReviewed : isAllAccepted(consequences, accepted) ? undefined : texts.notAccepted
  return (
    <PageBody>
      <h1 className="wrap-anywhere font-strong text-xl leading-tight tracking-[-0.02em]">
        {titleOfAct(act)}: {act.text?.name ?? proposal.name}
      </h1>
      {banner}
      <p role="status" className={cx('wrap-anywhere flex flex-wrap items-center gap-x-2 gap-y-1 rounded-3 px-4 py-3 text-sm', FILLS[tone])}>
        <Badge tone={tone} className="-ml-1.5 bg-transparent! font-strong text-sm!">
          {label}
        </Badge>
        {explainStatus(proposal)}
      </p>
      <div className="grid grid-cols-1 items-start gap-4 lg:grid-cols-[minmax(0,1fr)_30rem]">
        <div className="flex min-w-0 flex-col gap-4">
          {consequences.length > 0 && (
            <ConsequencesCard consequences={consequences} accepted={accepted} onAccept={status === 'pending' ? setAccepted : undefined} />
          )}
          <AskedCard proposal={proposal} />
          {unapprovedActions.length > 0 && (
            <Card title={texts.unapproved} hint={texts.unapprovedHint}>
              <KeyValue facts={unapprovedActions.map(({ atMs, text }, at) => ({ id: String(at), name: formatUtc(atMs), value: text }))} />
            </Card>
          )}
          {changes?.state === 'loading' && <Skeleton className="h-40" />}
          {changes?.state === 'failed' && (
            <ErrorState title={texts.changes.failed} what={changes.problem.detail} remedy={changes.problem.remedy} />
          )}
          {changes?.state === 'ready' && <ChangesCard changes={changes.changes} />}
          {'terms' in act && act.terms.enclave && <p className="text-ink-2 text-xs">{texts.quotesNotChecked}</p>}
          {rehearsal && (
            <Card flush className="[&>div>section]:px-4">
              <RehearsalLine status={{ state: 'done', rehearsal }} />
              <p className="px-4 pb-3 text-ink-3 text-xs">{texts.rehearsal}</p>
            </Card>
          )}
          {noRehearsal && (
            <Card title={rehearsalTexts.title}>
              <ToneText tone={noRehearsal.isPending ? 'run' : 'warn'} className="text-xs">
                {noRehearsal.reason}
              </ToneText>
            </Card>
          )}
          <Card title={texts.text} hint={status === 'pending' ? texts.textHelp : undefined}>
            <CodeBlock wrap small text={approvalMessage(act)} label={texts.text} />
          </Card>
        </div>
        <div className="flex min-w-0 flex-col gap-4">
          <ApproversCard proposal={proposal} disabledReason={disabledReason} />
          <Card title={texts.check}>
            <p className="mb-3 text-ink-2 text-xs">{texts.checkHelp}</p>
            <CodeBlock wrap text={`npx --no-install phat approve ${url}`} label={texts.command} />
          </Card>
        </div>
      </div>
    </PageBody>
  )
}

function AskedCard({ proposal: { signed, deployment, createdMs, currentValues, retry } }: { proposal: ProposalDetails }) {
  const { act } = signed
  const proposer = (
    <>
      <span className="figures break-all">{addressOf(act.owner)}</span>, {formerOwnerOf(act) ? texts.notOwner : texts.owner}
    </>
  )
  return (
    <Card title={texts.asked}>
      <p className="wrap-anywhere mb-2 text-sm">{explainAct(act, retry)}</p>
      {retry?.readsAgain === false && <StoredCalls calls={retry.calls} />}
      {act.action === 'release' && <ReleasedRanges ranges={act.ranges} />}
      {'values' in act && <TypedValues values={act.values} current={currentValues} />}
      <KeyValue
        facts={[
          { id: 'proposer', name: texts.proposer, value: proposer },
          { id: 'deployment', name: texts.deployment, value: 'deployment' in act ? act.deployment : deployment, mono: true },
          { id: 'proposed', name: texts.proposed, value: formatUtc(createdMs), mono: true },
          { id: 'until', name: texts.until, value: formatUtc(act.expiryMs), mono: true },
        ]}
      />
    </Card>
  )
}
