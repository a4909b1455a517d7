import { CircleAlert, CircleSlash, Fuel, PencilLine, TriangleAlert, Unplug } from 'lucide-react'
import { HEALTH_LABELS } from '@/app/_features/health/health-labels'
import type { ChainInfo, Deployment, DeploymentStatistics, SubstrateChainInfo } from '@/app/_schemas'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { truncateDecimals, weiToDecimal } from '@/app/_ui/wei'
import { healthRemedies } from './health-remedies'
import { ALERT_HEADLINES, AlertBanner } from './notices/alert-banner'
import { FailureNotice } from './notices/failure-notice'
import { Notice } from './notices/notice'
import { TabLink } from './tabs/tab-link'
import { deploymentTexts } from './texts'

const AccountNotices = lazyComponent(() => import('./substrate/account-notices').then(({ AccountNotices }) => AccountNotices), {
  rare: true,
})
const ThrottledNotice = lazyComponent(() => import('./messages/throttled-notice').then(({ ThrottledNotice }) => ThrottledNotice), {
  rare: true,
})
const QueueNotice = lazyComponent(() => import('./notices/queue-notice').then(({ QueueNotice }) => QueueNotice), { rare: true })
const HoldNotice = lazyComponent(() => import('./notices/hold-notice').then(({ HoldNotice }) => HoldNotice), { rare: true })
const IdleNotices = lazyComponent(() => import('./notices/idle-notices').then(({ IdleNotices }) => IdleNotices), { rare: true })
const AbandonedNotice = lazyComponent(() => import('./notices/abandoned-notice').then(({ AbandonedNotice }) => AbandonedNotice), {
  rare: true,
})
const OutdatedNotice = lazyComponent(() => import('./notices/outdated-notice').then(({ OutdatedNotice }) => OutdatedNotice), { rare: true })
const ProposalNotices = lazyComponent(() => import('./notices/proposal-notices').then(({ ProposalNotices }) => ProposalNotices), {
  rare: true,
})

const texts = deploymentTexts.notices
const TRIGGER_HEADLINES: Readonly<Record<string, string>> = {
  beacon_unavailable: texts.beaconLead,
  request_contract_missing: texts.contractLead,
}
/** The codes of alerts whose problem the page already shows in another place. */
const SHOWN_ELSEWHERE: ReadonlySet<string> = new Set([
  'operator_stopped',
  'chain_not_followed',
  'budget_spent',
  'trigger_behind',
  'queue_delayed',
  'open_items',
  'value_held',
  'feeds_failing',
])

interface Props {
  deployment: Deployment
  chains: readonly ChainInfo[]
  substrateChains?: readonly SubstrateChainInfo[]
  sources?: DeploymentStatistics['sources']['list']
}

/** Banners for everything that keeps a deployment from working as its owner expects, each with a remedy. */
export function Notices({ deployment, chains, substrateChains = [], sources = [] }: Props) {
  const { status, workflow, versions, lastFailure, notices, handovers, substrateAccounts } = deployment
  const problem = deployment.watch?.problem
  const cause = deployment.health.problem?.cause
  const isThrottlingShown = cause === 'messages_throttled' || cause === 'backlog_full' || cause === 'queue_full'
  const revision = versions.find(({ n }) => n === deployment.version)?.revision ?? null
  const editableWorkflowId = workflow && !workflow.deleted && deployment.role !== 'viewer' ? workflow.id : undefined
  const deploymentChains = chains.filter(({ id }) => deployment.chains.includes(id))
  return (
    <>
      <HealthNotice deployment={deployment} />
      {deployment.health.heldValues && <HoldNotice deployment={deployment} held={deployment.health.heldValues} />}
      {deployment.health.availability && <IdleNotices deployment={deployment} />}
      {deployment.health.queue && <QueueNotice deployment={deployment} />}
      {deployment.hook && status === 'running' && !isThrottlingShown && <ThrottledNotice id={deployment.id} />}
      {lastFailure && status !== 'closed' && (
        <FailureNotice deployment={deployment} failure={lastFailure} sources={sources} chains={[...chains, ...substrateChains]} />
      )}
      {deployment.abandonedFeeds && status !== 'closed' && <AbandonedNotice feeds={deployment.abandonedFeeds} />}
      {problem && (
        <Notice
          icon={<Unplug size={14} />}
          lead={TRIGGER_HEADLINES[problem.code] ?? texts.notFollowedLead}
          action={<TimeAgo atMs={problem.sinceMs} className="text-ink-2" />}
        >
          {problem.message} {problem.remedy}
        </Notice>
      )}
      {notices.map((notice) => (
        <AlertBanner
          key={notice.subject}
          notice={notice}
          lostSources={deployment.role === 'viewer' ? undefined : deployment.health.lostSources}
          isShown={
            SHOWN_ELSEWHERE.has(notice.code) ||
            (notice.code === 'relayer_low' && chains.some(({ id }) => notice.subject.endsWith(id))) ||
            (lastFailure !== undefined && notice.subject === '' && !(notice.code in ALERT_HEADLINES))
          }
          workflowId={editableWorkflowId}
        />
      ))}
      {deployment.approvers && status !== 'closed' && <ProposalNotices deployment={deployment} />}
      {deployment.feedWarnings?.map(({ code, message, remedy }) => (
        <Notice key={code} icon={<TriangleAlert size={14} />} lead={texts.wrongPriceLead}>
          {message} {remedy}
        </Notice>
      ))}
      {(deployment.outdatedBricks.length > 0 || deployment.overrulingRanges) && (
        <OutdatedNotice deployment={deployment} workflowId={editableWorkflowId} />
      )}
      {workflow?.ahead && status !== 'closed' && (
        <Notice
          icon={<PencilLine size={14} />}
          lead={texts.aheadLead}
          action={
            workflow.deleted ? null : (
              <>
                <ButtonLink size="sm" href={`/w/${workflow.id}`}>
                  {texts.toEditor}
                </ButtonLink>
                {editableWorkflowId !== undefined && (
                  <ButtonLink size="sm" href={`/w/${workflow.id}?upgrade=${deployment.id}&deploy=1`}>
                    {texts.deployChanges}
                  </ButtonLink>
                )}
              </>
            )
          }
        >
          {texts.ahead(workflow.revision, revision)}
        </Notice>
      )}
      <NotRunning deployment={deployment} />
      {status !== 'closed' && handovers.some(({ state }) => state === 'pending' || state === 'unopened') && (
        <Notice icon={<TriangleAlert size={14} />} lead={texts.handoverLead} action={<TabLink tab="settings">{texts.toOperators}</TabLink>}>
          {handovers.some(({ state }) => state === 'pending') ? texts.handover.pending : texts.handover.unopened}
        </Notice>
      )}
      <RecoveryNotice recovery={deployment.recovery} />
      {substrateAccounts.length > 0 && <AccountNotices accounts={substrateAccounts} chains={substrateChains} />}
      {status !== 'closed' && deploymentChains.map((chain) => <ChainNotice key={chain.id} chain={chain} />)}
    </>
  )
}

/** Explains why the deployment is failing or late, unless another notice does so in more detail. */
function HealthNotice({ deployment: { health, lastFailure, watch, notices } }: { deployment: Deployment }) {
  if (!health.problem) return null
  const { cause, message, sinceMs } = health.problem
  const isExplained =
    cause === 'open_items' ||
    (cause === 'value_held' && health.heldValues !== undefined) ||
    cause === 'queue_delayed' ||
    (cause === 'runs_failing' && (lastFailure !== undefined || notices.some(({ subject }) => subject === ''))) ||
    (cause === 'write_overdue' && notices.some(({ code }) => code === 'feed_stopped')) ||
    (health.state === 'late' && notices.some(({ code }) => code === 'write_late' || code === 'run_late')) ||
    (cause === 'run_stuck' && notices.some(({ code }) => code === 'effect_retrying')) ||
    (cause === 'trigger_failing' && Boolean(watch?.problem))
  if (isExplained) return null
  return (
    <Notice
      icon={<CircleAlert size={14} />}
      lead={`${HEALTH_LABELS[health.state].label}.`}
      action={sinceMs !== null && <TimeAgo atMs={sinceMs} className="text-ink-2" />}
    >
      {message} {healthRemedies[cause]}
    </Notice>
  )
}

/** Warns if too few nodes keep the deployment. A local chain, which nobody expects to last, is only mentioned beside the operators. */
function RecoveryNotice({ recovery }: Pick<Deployment, 'recovery'>) {
  if (!recovery || recovery.nodes.filter(({ copy }) => copy === 'confirmed' || copy === 'pending').length >= recovery.needed) return null
  return (
    <Notice
      icon={<TriangleAlert size={14} />}
      lead={texts.unrecoverableLead}
      action={<TabLink tab="settings">{texts.toOperators}</TabLink>}
    >
      {recovery.problems[0]?.message}
    </Notice>
  )
}

/** Explains who stopped the deployment, and the consequences. */
function NotRunning({ deployment: { status, operatorStop: stop, wokenBy, runtimeWarnings } }: { deployment: Deployment }) {
  const icon = <CircleSlash size={14} />
  if (status === 'running') return null
  const missed = wokenBy?.protocol ? texts.pausedRequests : wokenBy?.kind === 'state' ? texts.pausedThreshold : texts.pausedWatch
  const missedTriggersText = status === 'paused' && wokenBy && wokenBy.kind !== 'block' && ` ${missed}`
  const limit = runtimeWarnings?.find(({ code }) => code === 'node_request_limit')
  const details = limit && <p className="wrap-anywhere basis-full text-ink-2">{`${limit.message} ${limit.remedy}`}</p>
  if (!stop)
    return (
      <Notice icon={icon} lead={texts[`${status}Lead`]} details={details}>
        {texts[status]}
        {missedTriggersText}
      </Notice>
    )
  // An owner may close a deployment that an admin has paused.
  const lead = `${status === stop.status ? '' : `${texts.closedLead} `}${texts.operatorLead[stop.status]}`
  return (
    <Notice icon={icon} lead={lead} action={<TimeAgo atMs={stop.atMs} className="text-ink-2" />} details={details}>
      <q className="break-words font-medium text-ink">{stop.reason}</q>{' '}
      {status === 'closed' ? texts.closed : texts.operatorPaused(stop.ownerPaused)}
      {missedTriggersText}
    </Notice>
  )
}

function ChainNotice({ chain: { name, symbol, state, problem, relayer } }: { chain: ChainInfo }) {
  if (state === 'down')
    return (
      <Notice icon={<Unplug size={14} />} lead={texts.chainDownLead}>
        {problem ?? name}
      </Notice>
    )
  if (!relayer)
    return (
      <Notice icon={<Fuel size={14} />} lead={texts.noRelayerLead}>
        {texts.noRelayer(name)}
      </Notice>
    )
  if (!relayer.low || relayer.balanceWei === null) return null
  return (
    <Notice icon={<Fuel size={14} />} lead={texts.lowLead}>
      {texts.low(truncateDecimals(weiToDecimal(BigInt(relayer.balanceWei)), 4), symbol, name)} {relayer.howToFund}
    </Notice>
  )
}
