'use client'
import { Download, RotateCcw, Workflow } from 'lucide-react'
import { amountOf, isDecimal, isPrice } from '@/bricks/kit'
import type { RunView, SettlementView } from '@/engine/core'
import { routes } from '../_client/api'
import { ProblemState, StaleMark } from '../_client/queried'
import { useQuery } from '../_client/use-query'
import { useWho } from '../_client/use-who'
import type { NamedChains } from '../_deploy/chain-names'
import { RunDrawing } from '../_drawings/drawing-card'
import { RunPublications } from '../_publishing/lazy'
import type { ChainInfo, Run, SubstrateChainInfo } from '../_schemas'
import { AccessButton } from '../_team/access-button'
import { Badge, SimulatedBadge } from '../_ui/badge'
import { Button } from '../_ui/button'
import { buttonClass } from '../_ui/button-class'
import { ButtonLink } from '../_ui/button-link'
import { cx } from '../_ui/cx'
import { formatBytes, formatCount, formatUtc } from '../_ui/format'
import { lazyComponent } from '../_ui/lazy-component'
import { PageBody } from '../_ui/page-body'
import { PageHeader } from '../_ui/page-header'
import { StaleBanner } from '../_ui/stale-banner'
import { TextLink } from '../_ui/text-link'
import { AgreedCard } from './agreed-card'
import { CancelButton } from './cancel-button'
import { ClearedRun } from './cleared-run'
import { CommitteeCard } from './committee-card'
import { countConfirmations } from './confirmations'
import { EffectsPanel } from './effects-panel'
import { EndNotice } from './end-notice'
import { EventsPanel } from './events-panel'
import { FactsStrip } from './facts-strip'
import { MissingNotice } from './missing-notice'
import { operatorTexts } from './operator-texts'
import { PinButton } from './pin-button'
import { formatOf, isRunByOperators, limitOf, readBundleParts } from './read-run'
import { RunSkeleton } from './run-skeleton'
import { endedWithoutCommittee, mainBrick, wordsOfRun } from './run-words'
import { SawChart } from './saw-chart'
import { SettlementPanel } from './settlement-panel'
import { StageStrip } from './stage-strip'
import { runTexts, wordsOfSummary } from './texts'
import { isOver, type LiveRun, useRun } from './use-run'
import { evidencePath, useChecks, useVerified, type Verified } from './use-verified'
import { VerifiedPanel } from './verified-panel'
import { WaitNotice } from './wait-notice'

const SightingCard = lazyComponent(() => import('./sighting-card').then(({ SightingCard }) => SightingCard), { rare: true })

const CHAIN_MS = 2000

const hasDetails = ({ clearedMs, withheld }: Run) => clearedMs === null && !withheld

/** A run, live: who saw what, what was agreed and signed, what was written, and what this browser found when it checked all that. */
export function RunPage({ id }: { id: string }) {
  const live = useRun(id)
  const { query, view } = live
  const run = query.state === 'ready' ? query.data : undefined
  const isWhole = run !== undefined && hasDetails(run)
  const waitsForBlocks = isWhole && view.settlements.some(({ state }) => state !== 'final') && !isOver(view)
  const chains = useQuery(
    routes.listChains,
    {},
    {
      enabled: view.settlements.length + view.failedDeliveries.length > 0 || run?.sighting !== undefined,
      refreshMs: waitsForBlocks ? CHAIN_MS : undefined,
    },
  )
  const verified = useVerified(id, view, { enabled: isWhole && !endedWithoutCommittee(view), onDemand: run?.largeEvidence === true })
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
  const known = chains.state === 'ready' ? chains.data : undefined
  return (
    <RunBody
      live={live}
      run={query.data}
      chains={known?.chains ?? []}
      substrateChains={known?.substrateChains ?? []}
      verified={verified}
      checks={checks}
    />
  )
}

/** The page of a run that is known. */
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
  const bundle = readBundleParts(run.bundle)
  const hasOperators = isRunByOperators(run)
  const brick = mainBrick(view, (candidate) => hasAmount(view, candidate))
  const format = formatOf(bundle, brick, substrateChains)
  const confirmationsOf = (settlement: SettlementView) =>
    countConfirmations(
      settlement,
      chains.find(({ id }) => id === settlement.chain),
    )
  const awaited = view.settlements.find(({ state }) => state !== 'final') ?? view.settlements[0]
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
  return (
    <PageBody
      facts={
        <>
          <SettlementPanel view={view} run={run} chains={chains} substrateChains={substrateChains} confirmationsOf={confirmationsOf} />
          <EffectsPanel view={view} run={run} />
          {!endedWithoutCommittee(view) && <VerifiedPanel verified={verified} />}
          {/* The key reloads the list when the run ends, which may queue its evidence. */}
          {!endedWithoutCommittee(view) && <RunPublications key={view.status.kind} run={run} hasEnded={view.status.kind === 'ended'} />}
          <EventsPanel view={view} stream={stream} ended={run.endedMs !== null} />
        </>
      }
    >
      <div className="max-md:-order-2">{header}</div>
      {stream.kind === 'retrying' && <StaleBanner text={runTexts.events.staleText} sinceMs={stream.sinceMs} />}
      {stream.kind !== 'retrying' && <StaleMark query={query} />}
      {view.status.kind === 'gapped' && <StaleBanner text={runTexts.gapped} onRetry={query.retry} />}
      {view.missing.length > 0 && view.status.kind !== 'gapped' && (
        <StaleBanner text={runTexts.incomplete(view.missing.length)} onRetry={query.retry} />
      )}
      <EndNotice view={view} messageOnly={run.messageOnly} />
      <WaitNotice run={run} />
      <MissingNotice run={run} />
      <StageStrip view={view} messageOnly={run.messageOnly} confirmations={awaited && confirmationsOf(awaited)} />
      {run.sighting && <SightingCard sighting={run.sighting} chains={chains} substrateChains={substrateChains} />}
      {/* A phone shows the agreed value first, unless that would push a failure off the screen. */}
      <section
        className={cx(
          'grid overflow-hidden rounded-3 border border-line bg-panel xl:grid-cols-[15.5rem_minmax(0,1fr)]',
          run.status !== 'failed' && run.status !== 'partly_settled' && 'max-md:-order-1',
        )}
      >
        <div>
          <AgreedCard view={view} brick={brick} format={format} hasOperators={hasOperators} />
          <FactsStrip view={view} chains={chains} substrateChains={substrateChains} confirmationsOf={confirmationsOf} />
        </div>
        <div className="min-w-0 border-line p-4 max-xl:border-t xl:border-l">
          <SawChart view={view} brick={brick} limit={limitOf(bundle, brick)} format={format} hasOperators={hasOperators} />
        </div>
      </section>
      <CommitteeCard view={view} brick={brick} format={format} checks={checks} hasOperators={hasOperators} />
      <RunDrawing run={run} />
      <footer className="flex flex-wrap items-center gap-x-3 gap-y-2 text-ink-3 text-xs">
        {!hasOperators && <SimulatedBadge />}
        <span className={`min-w-0 flex-1 max-sm:basis-full ${hasOperators ? '' : 'max-sm:order-1'}`}>
          {hasOperators ? operatorTexts.footer : runTexts.simulated}
        </span>
        <TextLink href="/docs/trust">{runTexts.whatThatMeans}</TextLink>
      </footer>
    </PageBody>
  )
}

function RunHeader({ run, view, chains, verified }: { run: Run; view: RunView; chains: NamedChains; verified: Verified }) {
  const { text, tone } = run.withheld ? wordsOfSummary(run) : wordsOfRun(view, run.messageOnly)
  const chainNames = [...new Set(view.settlements.flatMap(({ chain }) => chains.find(({ id }) => id === chain)?.name ?? []))]
  const mayEdit = run.role !== 'viewer'
  const isGuest = useWho()?.kind === 'guest'
  const ended = view.status.kind === 'ended'
  const hasEvidence = ended && hasDetails(run) && !endedWithoutCommittee(view)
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
      badge={<Badge tone={tone}>{text}</Badge>}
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
          {hasEvidence && !isGuest && (
            <ButtonLink href={`/w/new?run=${run.id}`} variant="ghost">
              <Workflow size={14} aria-hidden="true" />
              {runTexts.onCanvas}
            </ButtonLink>
          )}
          {hasEvidence ? (
            <a href={evidencePath(run.id)} download={`run-${run.number}.evidence.json`} className={buttonClass({ variant: 'secondary' })}>
              <Download size={14} aria-hidden="true" />
              {runTexts.evidence}
              {bytes !== undefined && <span className="figures font-normal text-2xs text-ink-3">{formatBytes(bytes)}</span>}
            </a>
          ) : (
            <Button icon={<Download size={14} aria-hidden="true" />} disabledReason={whyNoEvidence(run, view)}>
              {runTexts.evidence}
            </Button>
          )}
        </>
      }
    />
  )
}

function whyNoEvidence({ withheld, clearedMs }: Run, view: RunView): string {
  if (withheld) return runTexts.withheld.title
  if (clearedMs !== null) return runTexts.cleared.evidence
  return endedWithoutCommittee(view) ? runTexts.noEvidence : runTexts.evidenceEarly
}

/** Whether an agree brick’s values carry a number, in what was agreed or in what anyone saw. */
function hasAmount(view: RunView, brick: string): boolean {
  const seen = view.members.map(({ sight }) => ('observation' in sight ? sight.observation?.values[brick] : undefined))
  return [view.agreement?.values[brick], ...seen].some((ports) =>
    Object.values(ports ?? {}).some((value) => (isDecimal(value) || isPrice(value)) && amountOf(value) !== undefined),
  )
}
