import { Columns2, Download, Workflow } from 'lucide-react'
import { useSession } from '@/app/_client/use-session'
import { AccessButton } from '@/app/_features/team/access-button'
import type { NamedChains } from '@/app/_format/chain-names'
import { DemoDataBadge } from '@/app/_graph/marks/demo-data-badge'
import type { Run } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { buttonClass } from '@/app/_ui/controls/button-class'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { TextLink } from '@/app/_ui/controls/text-link'
import { Badge } from '@/app/_ui/display/badge'
import { formatBytes, formatCount, formatUtc } from '@/app/_ui/format'
import { PageHeader } from '@/app/_ui/layout/page-header'
import type { RunView } from '@/engine/core'
import { CancelButton } from './cancel-button'
import { compareHrefOf } from './cards/compare-href'
import { evidencePath, type Verified } from './evidence/use-verified'
import { PinButton } from './pin-button'
import { hasDetails, isRunByOperators } from './read-run'
import { endedWithoutCommittee, hasRefusedSource, labelOfRun } from './run-labels'
import { isFailureStatus, labelOfSummary } from './status-labels'
import { runTexts } from './texts'

/** A run’s number and state, and what can be done with it. */
export function RunHeader({ run, view, chains, verified }: { run: Run; view: RunView; chains: NamedChains; verified: Verified }) {
  const { text, tone } =
    run.withheld || (run.queued && !view.committee && view.status.kind !== 'ended')
      ? labelOfSummary(run)
      : labelOfRun(view, run.messageOnly)
  const chainNames = [...new Set(view.settlements.flatMap(({ chain }) => chains.find(({ id }) => id === chain)?.name ?? []))]
  const mayEdit = run.role !== 'viewer'
  const isGuest = useSession()?.kind === 'guest'
  const ended = view.status.kind === 'ended'
  const hasEvidence = ended && hasDetails(run) && !endedWithoutCommittee(view)
  const isFailure = view.status.kind === 'ended' && isFailureStatus(view.status.end)
  const failedSource = run.sources?.find(({ state, reader }) => state === 'failed' && reader)
  const compareHref = failedSource
    ? compareHrefOf(run.id, failedSource)
    : hasRefusedSource(view, run.graph) && `/w/new?run=${run.id}&compare=1`
  const bytes = verified.state === 'done' ? verified.verdict.bytes : undefined
  return (
    <PageHeader
      crumbs={[
        { label: run.deploymentName, href: `/deployments/${run.deploymentId}` },
        ...chainNames.map((label) => ({ label })),
        ...(isRunByOperators(run) ? [] : [{ label: runTexts.epoch(run.epoch) }]),
        { label: formatUtc(run.dueMs) },
      ]}
      title={runTexts.run(formatCount(run.number))}
      badge={
        <>
          <Badge tone={tone}>{text}</Badge>
          {run.usesDemoData && <DemoDataBadge />}
        </>
      }
      text={run.retryOf && <TextLink href={`/runs/${run.retryOf.id}`}>{runTexts.retryOf(run.retryOf.number)}</TextLink>}
      actions={
        <>
          {mayEdit && <CancelButton run={run} status={view.status} />}
          {mayEdit && <AccessButton subject={`run:${run.id}`} name={`${run.deploymentName}, ${runTexts.run(formatCount(run.number))}`} />}
          {ended && mayEdit && <PinButton run={run} />}
          {hasEvidence && mayEdit && !isGuest && compareHref && (
            <ButtonLink href={compareHref} variant="primary">
              <Columns2 size={14} aria-hidden="true" />
              {runTexts.compare}
            </ButtonLink>
          )}
          {(hasEvidence || isFailure) && !isGuest && (
            <ButtonLink href={`/w/new?run=${run.id}`} variant={isFailure ? 'secondary' : 'ghost'}>
              <Workflow size={14} aria-hidden="true" />
              {runTexts.toEditor}
            </ButtonLink>
          )}
          {hasEvidence ? (
            <a href={evidencePath(run.id)} download={`run-${run.number}.evidence.json`} className={buttonClass({ variant: 'secondary' })}>
              <Download size={14} aria-hidden="true" />
              {runTexts.evidence}
              {bytes !== undefined && <span className="figures font-normal text-2xs text-ink-3 max-sm:hidden">{formatBytes(bytes)}</span>}
            </a>
          ) : (
            <Button icon={<Download size={14} aria-hidden="true" />} disabledReason={noEvidenceReason(run, view)}>
              {runTexts.evidence}
            </Button>
          )}
        </>
      }
    />
  )
}

function noEvidenceReason({ withheld, clearedMs }: Run, view: RunView): string {
  if (withheld) return runTexts.withheld.title
  if (clearedMs !== null) return runTexts.cleared.evidence
  return endedWithoutCommittee(view) ? runTexts.noEvidence : runTexts.evidenceEarly
}
