import type { ChainInfo, Deployment } from '@/app/_schemas'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { TextLink } from '@/app/_ui/controls/text-link'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { findingTexts } from './findings/texts'
import { Notice } from './notices/notice'
import { TabLink } from './tabs/tab-link'
import { deploymentTexts } from './texts'

const rare = { rare: true }
const AccountNotices = lazyComponent(async () => (await import('./substrate/account-notices')).AccountNotices, rare)
const ThrottledNotice = lazyComponent(async () => (await import('./messages/throttled-notice')).ThrottledNotice, rare)
const QueueNotice = lazyComponent(async () => (await import('./notices/queue-notice')).QueueNotice, rare)
const IdleNotices = lazyComponent(async () => (await import('./notices/idle-notices')).IdleNotices, rare)
const AbandonedNotice = lazyComponent(async () => (await import('./notices/abandoned-notice')).AbandonedNotice, rare)
const OutdatedNotice = lazyComponent(async () => (await import('./notices/outdated-notice')).OutdatedNotice, rare)
const RangeNotice = lazyComponent(async () => (await import('./notices/outdated-notice')).RangeNotice, rare)
const HandoverNotice = lazyComponent(async () => (await import('./notices/handover-notice')).HandoverNotice, rare)
const ProposalNotices = lazyComponent(async () => (await import('./notices/proposal-notices')).ProposalNotices, rare)

const texts = deploymentTexts.notices

/** Cards for what an owner should know beside the findings: events, pending changes, and states that are no fault. */
export function Notices({ deployment, chains = [] }: { deployment: Deployment; chains?: readonly ChainInfo[] }) {
  const { status, workflow, versions, findings = [], notices, handovers, substrateAccounts } = deployment
  const hasFinding = (...causes: string[]) => findings.some(({ cause }) => causes.includes(cause))
  const revision = versions.find(({ n }) => n === deployment.version)?.revision ?? null
  const editableWorkflowId = workflow && !workflow.deleted && deployment.role !== 'viewer' ? workflow.id : undefined
  const unsent = [...new Set(notices.flatMap(({ problem }) => problem ?? []))]
  return (
    <>
      {notices.map(
        ({ subject, code, text, remedy, sinceMs }) =>
          code === 'unapproved_action' && (
            <Notice key={subject} headline={texts.unapprovedLead} text={`${text} ${remedy}`} sinceMs={sinceMs} />
          ),
      )}
      {unsent.length > 0 && <Notice headline={texts.unsentLead} text={unsent.join(' ')} />}
      {deployment.health.availability && <IdleNotices deployment={deployment} />}
      {deployment.health.queue && !hasFinding('queue_delayed') && <QueueNotice deployment={deployment} />}
      {deployment.hook && status === 'running' && !hasFinding('messages_throttled', 'backlog_full', 'queue_full') && (
        <ThrottledNotice id={deployment.id} />
      )}
      {deployment.abandonedFeeds && status !== 'closed' && <AbandonedNotice feeds={deployment.abandonedFeeds} />}
      {deployment.approvers && status !== 'closed' && <ProposalNotices deployment={deployment} />}
      {deployment.feedWarnings?.map(({ code, message, remedy }) => (
        <Notice key={code} headline={texts.wrongPriceLead} text={`${message} ${remedy}`} />
      ))}
      {deployment.outdatedBricks.length > 0 && !hasFinding('bricks_held', 'bricks_changed') && <OutdatedNotice deployment={deployment} />}
      {deployment.overrulingRanges && <RangeNotice deployment={deployment} workflowId={editableWorkflowId} />}
      {workflow?.ahead && status !== 'closed' && (
        <Notice
          headline={texts.aheadLead}
          text={texts.ahead(workflow.revision, revision)}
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
        />
      )}
      <NotRunning deployment={deployment} />
      {status === 'paused' && <BeforeResuming chains={chains.filter(({ id }) => deployment.targets.some(({ chain }) => chain === id))} />}
      {status !== 'closed' && handovers.some(({ state }) => state !== 'current') && <HandoverNotice deployment={deployment} />}
      <RecoveryNotice recovery={deployment.recovery} isOutageShown={hasFinding('operators_offline')} />
      {substrateAccounts.length > 0 && <AccountNotices substrateAccounts={substrateAccounts} findings={findings} />}
    </>
  )
}

/**
 * Warns if too few nodes keep the deployment. Offline nodes are not counted against it while a finding reports their outage. A local
 * chain, which nobody expects to last, is only mentioned beside the operators.
 */
function RecoveryNotice({ recovery, isOutageShown }: Pick<Deployment, 'recovery'> & { isOutageShown: boolean }) {
  const harmless = ['confirmed', 'pending', ...(isOutageShown ? ['offline'] : [])]
  if (!recovery || recovery.nodes.filter(({ copy }) => harmless.includes(copy)).length >= recovery.needed) return null
  const problem = recovery.problems.find(({ code }) => !(isOutageShown && code === 'operator_not_ready'))
  return (
    <Notice
      headline={texts.unrecoverableLead}
      text={problem?.message ?? ''}
      action={<TabLink tab="settings">{texts.toOperators}</TabLink>}
    />
  )
}

/** A paused deployment’s chains are not checked, so this shows what their own pages say. */
const BeforeResuming = ({ chains }: { chains: readonly ChainInfo[] }) =>
  chains.map(
    ({ id, name, state, relayer }) =>
      (state === 'down' || relayer?.low) && (
        <Notice
          key={id}
          tone="neutral"
          headline={state === 'down' ? texts.chainDownLead(name) : texts.lowLead(name)}
          text={texts.beforeResuming}
          action={<TextLink href={`/chain?id=${id}`}>{findingTexts.actions.chain}</TextLink>}
        />
      ),
  )

/** Explains who stopped the deployment, and the consequences. */
function NotRunning({ deployment: { status, operatorStop: stop, wokenBy, runtimeWarnings } }: { deployment: Deployment }) {
  if (status === 'running') return null
  const missed = wokenBy?.protocol ? texts.pausedRequests : wokenBy?.kind === 'state' ? texts.pausedThreshold : texts.pausedWatch
  const missedTriggersText = status === 'paused' && wokenBy && wokenBy.kind !== 'block' ? ` ${missed}` : ''
  const limit = runtimeWarnings?.find(({ code }) => code === 'node_request_limit')
  const notes = missedTriggersText + (limit ? ` ${limit.message} ${limit.remedy}` : '')
  if (!stop) return <Notice headline={texts[`${status}Lead`]} text={texts[status] + notes} />
  // An owner may close a deployment that an admin has paused.
  const lead = `${status === stop.status ? '' : `${texts.closedLead} `}${texts.operatorLead[stop.status]}`
  const effect = status === 'closed' ? texts.closed : texts.operatorPaused(stop.ownerPaused)
  return <Notice headline={lead} text={`“${stop.reason}” ${effect}${notes}`} sinceMs={stop.atMs} />
}
