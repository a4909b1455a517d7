'use client'
import { Columns2, Download, RotateCcw, Workflow } from 'lucide-react'
import { useMemo, useState } from 'react'
import { routes } from '@/app/_client/api'
import { ProblemState, StaleQueryBanner } from '@/app/_client/query-view'
import { useQuery } from '@/app/_client/use-query'
import { useSession } from '@/app/_client/use-session'
import { RunPublications } from '@/app/_features/settings/publishing/lazy'
import { AccessButton } from '@/app/_features/team/access-button'
import type { NamedChains } from '@/app/_format/chain-names'
import { RunGraphCard } from '@/app/_graph/deployed/graph-card'
import { DemoDataBadge } from '@/app/_graph/marks/demo-data-badge'
import type { ChainInfo, Run, SubstrateChainInfo } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { buttonClass } from '@/app/_ui/controls/button-class'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { TextLink } from '@/app/_ui/controls/text-link'
import { cx } from '@/app/_ui/cx'
import { Badge } from '@/app/_ui/display/badge'
import { formatBytes, formatCount, formatUtc } from '@/app/_ui/format'
import { PageBody } from '@/app/_ui/layout/page-body'
import { PageHeader } from '@/app/_ui/layout/page-header'
import { StaleBanner } from '@/app/_ui/layout/stale-banner'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { amountOf, isDecimal, isPrice } from '@/bricks/kit'
import type { RunView, SettlementView } from '@/engine/core'
import { CancelButton } from './cancel-button'
import { AgreedCard } from './cards/agreed-card'
import { CommitteeCard } from './cards/committee-card'
import { compareHrefOf } from './cards/compare-href'
import { countConfirmations } from './cards/confirmations'
import { EffectsPanel } from './cards/effects-panel'
import { EventsPanel } from './cards/events-panel'
import { GroupFeeds } from './cards/lazy-group-feeds'
import { ObservationsChart } from './cards/observations-chart'
import { SettlementPanel } from './cards/settlement-panel'
import { ClearedRun } from './cleared-run'
import { EndNotice } from './end-notice'
import { evidencePath, useChecks, useVerified, type Verified } from './evidence/use-verified'
import { VerifiedPanel } from './evidence/verified-panel'
import { FactsStrip } from './facts-strip'
import { MissingNotice } from './missing-notice'
import { operatorTexts } from './operator-texts'
import { PinButton } from './pin-button'
import { formatOf, isRunByOperators, limitOf, readBundleParts } from './read-run'
import { Proof } from './result/proof'
import { ResultLead, RunPayments } from './result/result-card'
import { endedWithoutCommittee, hasRefusedSource, labelOfRun, mainBrick } from './run-labels'
import { RunSkeleton } from './run-skeleton'
import { StageStrip } from './stage-strip'
import { isFailureStatus, labelOfSummary } from './status-labels'
import { runTexts } from './texts'
import { isRunFinal, type LiveRun, useRun } from './use-run'
import { WaitNotice } from './wait-notice'

const SightingCard = lazyComponent(() => import('./cards/sighting-card').then(({ SightingCard }) => SightingCard), { rare: true })
const RunSourcesCard = lazyComponent(() => import('./cards/run-sources-card').then(({ RunSourcesCard }) => RunSourcesCard), { rare: true })

const CHAIN_MS = 2000
const PANEL = 'rounded-3 border border-line bg-panel'

const hasDetails = ({ clearedMs, withheld }: Run) => clearedMs === null && !withheld

/** The live page of a run: what it did, and then its observations, agreement, signatures and writes, which the browser verifies. */
export function RunPage({ id }: { id: string }) {
  const live = useRun(id)
  const { query, view } = live
  const run = query.state === 'ready' ? query.data : undefined
  const isDetailed = run !== undefined && hasDetails(run)
  const waitsForBlocks = isDetailed && view.settlements.some(({ state }) => state !== 'final') && !isRunFinal(view)
  const chains = useQuery(
    routes.listChains,
    {},
    {
      enabled: view.settlements.length + view.failedDeliveries.length > 0 || run?.sighting !== undefined,
      refreshMs: waitsForBlocks ? CHAIN_MS : undefined,
    },
  )
  const verified = useVerified(id, view, { enabled: isDetailed && !endedWithoutCommittee(view), onDemand: run?.largeEvidence === true })
  const checks = useChecks(run, view)
  if (query.state === 'loading') return <RunSkeleton />
  if (query.state === 'failed')
    return (
      <PageBody>
        <PageHeader crumbs={[{ label: runTexts.title, href: '/runs' }]} title={runTexts.title} />
        <ProblemState
          title={runTexts.failed}
          problem={query.problem}
          onRetry={query.retry}
          retrying={query.retrying}
          elsewhere={<ButtonLink href="/runs">{runTexts.all}</ButtonLink>}
        />
      </PageBody>
    )
  const loadedChains = chains.state === 'ready' ? chains.data : undefined
  return (
    <RunBody
      live={live}
      run={query.data}
      chains={loadedChains?.chains ?? []}
      substrateChains={loadedChains?.substrateChains ?? []}
      verified={verified}
      checks={checks}
    />
  )
}

/** The page’s content once the run has loaded. */
export function RunBody({
  live: { query, view, stream },
  run,
  chains,
  substrateChains,
  verified,
  checks,
}: {
  live: LiveRun
  run: Run
  chains: readonly ChainInfo[]
  substrateChains: readonly SubstrateChainInfo[]
  verified: Verified
  checks: ReturnType<typeof useChecks>
}) {
  const bundle = useMemo(() => readBundleParts(run.bundle), [run.bundle])
  const [chosenBrick, setBrick] = useState<string>()
  const hasOperators = isRunByOperators(run)
  const brick = chosenBrick ?? mainBrick(view, (candidate) => hasAmount(view, candidate))
  const format = formatOf(bundle, brick, substrateChains)
  const confirmationsOf = (settlement: SettlementView) =>
    countConfirmations(
      settlement,
      chains.find(({ id }) => id === settlement.chain),
    )
  const pendingSettlement = view.settlements.find(({ state }) => state !== 'final') ?? view.settlements[0]
  const header = <RunHeader run={run} view={view} chains={[...chains, ...substrateChains]} verified={verified} />
  if (!hasDetails(run))
    return (
      <ClearedRun
        run={run}
        view={view}
        chains={chains}
        substrateChains={substrateChains}
        confirmationsOf={confirmationsOf}
        header={header}
      />
    )
  const sources = run.sources && run.sources.length > 1 && (
    <RunSourcesCard
      brickNames={run.brickNames}
      sources={run.sources}
      editableRun={run.role === 'viewer' ? undefined : run.id}
      chains={[...chains, ...substrateChains]}
    />
  )
  const hasBadSource = run.sources?.some(({ state }) => state === 'failed' || state === 'disputed')
  const effects = <EffectsPanel view={view} run={run} />
  // A failed message has a button, and a stored document is a result, so neither is folded.
  const showsEffects =
    run.effects.some(({ status, tries }) => status === 'failed' || (status === 'pending' && tries > 0)) ||
    view.events.some(({ type, data }) => type === 'effect.done' && data.document)
  return (
    <PageBody>
      <div className="flex flex-col gap-4 max-md:-order-2">
        {header}
        <ResultLead run={run} feedName={bundle?.settlements.length === 1 ? bundle.settlements[0]?.feed?.description : undefined} />
      </div>
      {stream.kind === 'retrying' && <StaleBanner text={runTexts.events.staleText} sinceMs={stream.sinceMs} />}
      {stream.kind !== 'retrying' && <StaleQueryBanner query={query} />}
      {view.status.kind === 'gapped' && <StaleBanner text={runTexts.gapped} onRetry={query.retry} />}
      {view.missing.length > 0 && view.status.kind !== 'gapped' && (
        <StaleBanner text={runTexts.incomplete(view.missing.length)} onRetry={query.retry} />
      )}
      <EndNotice view={view} run={run} />
      <WaitNotice run={run} />
      <MissingNotice run={run} />
      <RunPayments run={run} />
      <GroupFeeds run={run} chains={chains} />
      {run.sighting && <SightingCard sighting={run.sighting} chains={chains} substrateChains={substrateChains} />}
      {showsEffects && <div className={PANEL}>{effects}</div>}
      {hasBadSource && sources}
      <Proof view={view} verified={verified} checks={checks} isSimulated={!hasOperators}>
        <StageStrip view={view} messageOnly={run.messageOnly} confirmations={pendingSettlement && confirmationsOf(pendingSettlement)} />
        <section className={cx(PANEL, 'grid overflow-hidden xl:grid-cols-[15.5rem_minmax(0,1fr)]')}>
          <div>
            <AgreedCard view={view} brick={brick} format={format} hasOperators={hasOperators} onBrickChange={setBrick} />
            <FactsStrip view={view} chains={chains} substrateChains={substrateChains} confirmationsOf={confirmationsOf} />
          </div>
          <div className="min-w-0 border-line p-4 max-xl:border-t xl:border-l">
            <ObservationsChart view={view} brick={brick} limit={limitOf(bundle, brick)} format={format} hasOperators={hasOperators} />
          </div>
        </section>
        <CommitteeCard view={view} brick={brick} format={format} checks={checks} hasOperators={hasOperators} />
        {!hasBadSource && sources}
        <div className="grid grid-cols-1 items-start gap-4 md:grid-cols-2">
          <div className={PANEL}>
            <SettlementPanel view={view} run={run} chains={chains} substrateChains={substrateChains} confirmationsOf={confirmationsOf} />
            {!showsEffects && effects}
          </div>
          <div className={PANEL}>
            {!endedWithoutCommittee(view) && <VerifiedPanel verified={verified} />}
            {/* The key reloads the list when the run ends, which may queue its evidence. */}
            {!endedWithoutCommittee(view) && <RunPublications key={view.status.kind} run={run} hasEnded={view.status.kind === 'ended'} />}
            <EventsPanel view={view} stream={stream} ended={run.endedMs !== null} />
          </div>
        </div>
        <RunGraphCard run={run} />
        <footer className="flex flex-wrap items-center gap-x-3 gap-y-2 text-ink-3 text-xs">
          <span className="min-w-0 flex-1 max-sm:basis-full">{hasOperators ? operatorTexts.footer : runTexts.simulated}</span>
          <TextLink href="/docs/trust">{runTexts.whatThatMeans}</TextLink>
        </footer>
      </Proof>
    </PageBody>
  )
}

function RunHeader({ run, view, chains, verified }: { run: Run; view: RunView; chains: NamedChains; verified: Verified }) {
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
          {'again' in verified && (
            <Button variant="ghost" icon={<RotateCcw size={14} aria-hidden="true" />} onClick={verified.again}>
              {runTexts.verifyAgain}
            </Button>
          )}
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
              {bytes !== undefined && <span className="figures font-normal text-2xs text-ink-3">{formatBytes(bytes)}</span>}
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

/** Whether an agree brick has a numeric value, in the agreement or in any observation. */
function hasAmount(view: RunView, brick: string): boolean {
  const observedValues = view.members.map(({ sight }) => ('observation' in sight ? sight.observation?.values[brick] : undefined))
  return [view.agreement?.values[brick], ...observedValues].some((ports) =>
    Object.values(ports ?? {}).some((value) => (isDecimal(value) || isPrice(value)) && amountOf(value) !== undefined),
  )
}
