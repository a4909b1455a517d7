'use client'
import { useMemo, useState } from 'react'
import { routes } from '@/app/_client/api'
import { ProblemState, StaleQueryBanner } from '@/app/_client/query-view'
import { useQuery } from '@/app/_client/use-query'
import { RunPublications } from '@/app/_features/settings/publishing/lazy'
import { RunGraphCard } from '@/app/_graph/deployed/graph-card'
import type { ChainInfo, Run, SubstrateChainInfo } from '@/app/_schemas'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { TextLink } from '@/app/_ui/controls/text-link'
import { Badge } from '@/app/_ui/display/badge'
import { Fold } from '@/app/_ui/layout/fold'
import { PageBody } from '@/app/_ui/layout/page-body'
import { PageHeader } from '@/app/_ui/layout/page-header'
import { StaleBanner } from '@/app/_ui/layout/stale-banner'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { amountOf, isDecimal, isPrice } from '@/bricks/kit'
import type { RunView } from '@/engine/core'
import { CommitteeCard } from './cards/committee-card'
import { EffectsPanel } from './cards/effects-panel'
import { EventsPanel } from './cards/events-panel'
import { GroupFeeds } from './cards/lazy-group-feeds'
import { EndNotice } from './end-notice'
import type { RunChecks } from './evidence/member-checks'
import { ProofBand } from './evidence/proof-band'
import { useChecks, useVerified, type Verified } from './evidence/use-verified'
import { verdictOf } from './evidence/verdict'
import { MissingNotice } from './missing-notice'
import { operatorTexts } from './operator-texts'
import { RunPicture } from './picture/run-picture'
import { formatOf, hasDetails, isRunByOperators, readAgreed, readBundleParts, writesToNoChain } from './read-run'
import { ResultLead, RunPayments } from './result/result-card'
import { RunHeader } from './run-header'
import { endedWithoutCommittee, hasUnsentReports, mainBrick, observedValues, withNumberedCities } from './run-labels'
import { RunSkeleton } from './run-skeleton'
import { runTexts } from './texts'
import { isRunFinal, type LiveRun, useRun } from './use-run'
import { WaitNotice } from './wait-notice'

const SightingCard = lazyComponent(() => import('./cards/sighting-card').then(({ SightingCard }) => SightingCard), { rare: true })

const CHAIN_MS = 2000

/** The live page of a run: what it did, and then how that came about, which the browser verifies. */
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
      enabled: view.settlements.length + view.failedDeliveries.length > 0 || run?.sighting !== undefined || run?.sources !== undefined,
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

interface BodyProps {
  live: LiveRun
  run: Run
  chains: readonly ChainInfo[]
  substrateChains: readonly SubstrateChainInfo[]
  verified: Verified
  checks: RunChecks | undefined
}

/** The page’s content once the run has loaded. */
export function RunBody({ live, run, chains, substrateChains, verified, checks }: BodyProps) {
  const bundle = useMemo(() => readBundleParts(run.bundle), [run.bundle])
  const [chosenBrick, setBrick] = useState<string>()
  const isDetailed = hasDetails(run)
  const liveView = useMemo(() => withNumberedCities(live.view), [live.view])
  const view = isDetailed ? liveView : { ...liveView, agreement: readAgreed(run) }
  const hasOperators = isRunByOperators(run)
  const hasPicture = !(isDetailed && endedWithoutCommittee(view))
  const hasCommittee = isDetailed && view.committee !== undefined
  const brick = chosenBrick ?? mainBrick(view, (candidate) => hasAmount(view, candidate))
  const format = formatOf(bundle, brick, substrateChains)
  const verdict = verdictOf(verified, checks)
  const isUnsent = view.status.kind === 'running' && hasUnsentReports(view)
  const effects = !writesToNoChain(bundle) && <EffectsPanel view={view} run={run} />
  // A message that is failing has a button, or explains why the run waits.
  const leadsWithEffects = run.effects.some(({ status, tries }) => status === 'failed' || (status === 'pending' && tries > 0))
  return (
    <PageBody>
      <RunHeader run={run} view={view} chains={[...chains, ...substrateChains]} verified={verified} />
      <ResultLead
        run={run}
        isUnsent={isUnsent}
        feedName={bundle?.settlements.length === 1 ? bundle.settlements[0]?.feed?.description : undefined}
        badge={
          hasCommittee && (
            <a href="#proof" className="flex min-h-6 items-center gap-1.5 rounded-1 text-ink-3 text-xs hover:text-ink">
              {runTexts.verified.label}
              <Badge tone={verdict.tone}>{verdict.text}</Badge>
            </a>
          )
        }
      />
      {isDetailed && <StreamBanners live={live} />}
      <EndNotice view={view} run={run} />
      {isDetailed && <WaitNotice run={run} isUnsent={isUnsent} />}
      {isDetailed && <MissingNotice run={run} />}
      <RunPayments run={run} />
      {leadsWithEffects && effects}
      {hasPicture && (
        <RunPicture
          run={run}
          view={view}
          bundle={bundle}
          brick={brick}
          format={format}
          onBrickChange={setBrick}
          chains={chains}
          substrateChains={substrateChains}
          checks={checks}
          proof={<ProofBand verified={verified} checks={checks} />}
        />
      )}
      <GroupFeeds run={run} chains={chains} />
      {!leadsWithEffects && effects}
      {run.sighting && <SightingCard sighting={run.sighting} chains={chains} substrateChains={substrateChains} />}
      {isDetailed && (
        <div className="flex flex-col gap-1 *:open:mb-3">
          {hasCommittee && (
            <Fold isStatic title={runTexts.committee.fold}>
              <CommitteeCard view={view} brick={brick} format={format} checks={checks} hasOperators={hasOperators} />
            </Fold>
          )}
          <Fold isStatic title={runTexts.events.fold(view.events.length)}>
            <EventsPanel view={view} stream={live.stream} />
          </Fold>
        </div>
      )}
      <RunGraphCard run={run} />
      {/* The key reloads the list when the run ends, which may queue its evidence. */}
      {hasPicture && !run.withheld && <RunPublications key={view.status.kind} run={run} hasEnded={view.status.kind === 'ended'} />}
      {isDetailed && (
        <footer className="flex flex-wrap items-center gap-x-3 gap-y-2 text-ink-3 text-xs">
          <span className="min-w-0 flex-1 max-sm:basis-full">{hasOperators ? operatorTexts.footer : runTexts.simulated}</span>
          <TextLink href="/docs/trust">{runTexts.whatThatMeans}</TextLink>
        </footer>
      )}
    </PageBody>
  )
}

/** Says when the page may be behind the run. */
function StreamBanners({ live: { query, view, stream } }: { live: LiveRun }) {
  const isGapped = view.status.kind === 'gapped'
  return (
    <>
      {stream.kind === 'retrying' ? (
        <StaleBanner text={runTexts.events.staleText} sinceMs={stream.sinceMs} />
      ) : (
        <StaleQueryBanner query={query} />
      )}
      {isGapped && <StaleBanner text={runTexts.gapped} onRetry={query.retry} />}
      {!isGapped && view.missing.length > 0 && <StaleBanner text={runTexts.incomplete(view.missing.length)} onRetry={query.retry} />}
    </>
  )
}

/** Whether an agree brick has a numeric value, in the agreement or in any observation. */
function hasAmount(view: RunView, brick: string): boolean {
  const observed = view.members.map((member) => observedValues(member, brick))
  return [view.agreement?.values[brick], ...observed].some((ports) =>
    Object.values(ports ?? {}).some((value) => (isDecimal(value) || isPrice(value)) && amountOf(value) !== undefined),
  )
}
