'use client'
import { type ReactNode, useState } from 'react'
import { compareHrefOf } from '@/app/_features/runs/cards/compare-href'
import { withChainNames } from '@/app/_format/chain-names'
import type { ChainInfo, Deployment, Finding, SubstrateChainInfo } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { buttonClass } from '@/app/_ui/controls/button-class'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { CopyButton } from '@/app/_ui/controls/copy-button'
import { MonoId } from '@/app/_ui/display/mono'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { backupCommand, type Cause } from '@/engine/core'
import { editorHrefOf } from '../editor-href'
import { FixButton } from '../fix-button'
import { applyAlertFix } from '../fixed-terms'
import { clipWords } from '../notices/clip-words'
import { MAX_ACTION_WORDS } from '../notices/notice'
import { TabLink, type TabName } from '../tabs/tab-link'
import { UpgradeBricksButton } from '../upgrade-bricks-button'
import { findingTexts } from './texts'

const rare = { rare: true }
const FreezeDialog = lazyComponent(async () => (await import('../feed/freeze-dialog')).FreezeDialog, rare)
const FundDialog = lazyComponent(async () => (await import('./fund-dialog')).FundDialog, rare)
const ReleaseDialog = lazyComponent(async () => (await import('./release-dialog')).ReleaseDialog, rare)
const SafeDialog = lazyComponent(async () => (await import('../safe-card')).SafeDialog, rare)
const TestSafeButton = lazyComponent(async () => (await import('@/app/_editor/deploy/safe/stand-in-safe')).TestSafeButton, rare)

const texts = findingTexts.actions

export interface ActionContext {
  deployment: Deployment
  chains: readonly (ChainInfo | SubstrateChainInfo)[]
  isAdmin: boolean
}

/** A finding’s button. `step` replaces the remedy on the folded card, and is empty if the button says it all. */
type Action = { button: ReactNode; step?: string } | undefined
type ActionOf = (finding: Finding, context: ActionContext) => Action

function DialogButton({ label, dialog }: { label: string; dialog: (close: () => void) => ReactNode }) {
  const [isOpen, setOpen] = useState(false)
  return (
    <>
      <Button size="sm" onClick={() => setOpen(true)}>
        {label}
      </Button>
      {isOpen && dialog(() => setOpen(false))}
    </>
  )
}

const link = (label: string, href: string | false | undefined): Action =>
  href
    ? {
        button: (
          <ButtonLink size="sm" href={href}>
            {label}
          </ButtonLink>
        ),
      }
    : undefined
const tab =
  (label: string, name: TabName): ActionOf =>
  () => ({
    button: (
      <TabLink tab={name} className={buttonClass({ size: 'sm' })}>
        {label}
      </TabLink>
    ),
  })
const safe =
  (label: string): ActionOf =>
  (_, { deployment }) => ({
    button: <DialogButton label={label} dialog={(close) => <SafeDialog id={deployment.id} onClose={close} />} />,
  })

const upgradeBricks: ActionOf = (_, { deployment }) =>
  deployment.role === 'viewer' ? undefined : { button: <UpgradeBricksButton deployment={deployment} /> }
const admin: ActionOf = (_, { isAdmin }) => link(texts.admin, isAdmin && '/operator')
const chainPage: ActionOf = ({ chain }) => link(texts.chain, chain && `/chain?id=${chain}`)
const edit: ActionOf = (_, { deployment }) => link(texts.edit, editorHrefOf(deployment))
const run: ActionOf = ({ runId }) => link(texts.run, runId && `/runs/${runId}`)
const queuedRun: ActionOf = (_, { deployment: { firstQueuedRun: first } }) => link(texts.run, first ? `/runs/${first.id}` : undefined)
const operators = tab(texts.operators, 'settings')

const release: ActionOf = (_, { deployment }) =>
  deployment.role !== 'viewer' && deployment.health.heldValues?.some(({ isAccepted }) => !isAccepted)
    ? {
        button: <DialogButton label={texts.release} dialog={(close) => <ReleaseDialog deployment={deployment} onClose={close} />} />,
        step: findingTexts.checkFirst,
      }
    : undefined

/** A controller signs with its own wallet, so it needs no role here. */
const unfreeze: ActionOf = ({ chain }, { deployment, chains }) => {
  const group = deployment.feedGroups?.find((one) => one.chain === chain)
  const controller = group?.control ? group.control.controller : group?.firstController
  if (!group || !controller) return undefined
  const info = chains.find(({ id }) => id === chain)
  const props = { group, controller, rpcUrl: (info && 'publicRpcUrl' in info && info.publicRpcUrl) || null }
  return {
    button: <DialogButton label={texts.unfreeze} dialog={(close) => <FreezeDialog action="unfreeze" {...props} onClose={close} />} />,
  }
}

const copyCommand = (command: string) => (
  <CopyButton variant="secondary" text={command} label={texts.command}>
    {texts.command}
  </CopyButton>
)

const ACTIONS: Readonly<Record<string, ActionOf>> = {
  restore_unconfirmed: admin,
  restore_unreviewed: admin,
  database_failover: admin,
  engine_down: admin,
  run_overdue: admin,
  backlog_full: admin,
  chain_removed: edit,
  chain_down: chainPage,
  node_behind: chainPage,
  chain_stalled: chainPage,
  read_chain_stalled: chainPage,
  relayer_unfunded: chainPage,
  relayer_low: chainPage,
  account_not_open: chainPage,
  transaction_stuck: chainPage,
  transaction_cancelled: chainPage,
  check_failed: chainPage,
  budget_spent: ({ chain }, { isAdmin }) => withoutRemedy(link(texts.budget, isAdmin && chain && `/chain?id=${chain}`)),
  trigger_missing: edit,
  trigger_failing: tab(texts.trigger, 'sources'),
  trigger_behind: tab(texts.trigger, 'sources'),
  group_frozen: unfreeze,
  group_moved: run,
  feed_not_moved: tab(texts.integration, 'integration'),
  safe_not_granted: safe(texts.grant),
  safe_allowance_differs: safe(texts.grant),
  safe_too_wide: safe(texts.revoke),
  queue_full: queuedRun,
  queue_delayed: queuedRun,
  messages_throttled: () => link(texts.messages, '?tab=runs#messages'),
  operators_offline: operators,
  committee_degraded: operators,
  operator_outdated: operators,
  enclave_outdated: operators,
  value_held: release,
  safe_short_of_funds: run,
  open_items: run,
  runs_failing: run,
  run_failed: run,
  feeds_failing: run,
  write_late: run,
  write_overdue: run,
  read_late: run,
  run_stuck: run,
  effect_retrying: run,
  events_skipped: run,
  bricks_held: upgradeBricks,
  bricks_changed: upgradeBricks,
  workflow_outdated: edit,
  source_gone: edit,
  sources_apart: edit,
  rate_above_limit: edit,
  source_unchanged: edit,
  fork_gas_low: edit,
  answer_gas_low: edit,
  backup_overdue: ({ sinceMs }) => ({ button: copyCommand(backupCommand(sinceMs ?? 0)), step: findingTexts.backUp }),
  settings_lost: (finding, context) => (context.deployment.hasAlertChannel ? chainPage : tab(texts.settings, 'settings'))(finding, context),
} satisfies Record<Cause, ActionOf>

/** The button of a fix that the server has worked out. Anyone may fund a relayer. */
const fixOf: ActionOf = ({ fix, chain = '' }, { deployment, chains }) => {
  if (fix?.kind === 'fund') {
    const dialog = (close: () => void) => <FundDialog {...fix} chainName={withChainNames(chain, chains)} onClose={close} />
    const button = (
      <>
        <MonoId id={fix.address} head={8} tail={6} />
        <DialogButton label={findingTexts.fund.action} dialog={dialog} />
      </>
    )
    return { button, step: findingTexts.fund.send(fix.amount, fix.symbol) }
  }
  const { id, owner, role, workflow } = deployment
  if (!fix || role === 'viewer') return undefined
  if (fix.kind === 'test_safe') return { button: <TestSafeButton id={id} state="not_granted" />, step: findingTexts.testSafe }
  if (fix.kind === 'compare') return withoutRemedy(link(texts.compare, compareHrefOf(fix.runId, fix)))
  if (fix.kind === 'replace_key')
    return fix.command
      ? { button: copyCommand(fix.command) }
      : withoutRemedy(link(texts.replaceKey, `/settings?${new URLSearchParams({ secret: fix.secret, owner })}`))
  if (!workflow || workflow.deleted) return undefined
  const title = clipWords(fix.title, MAX_ACTION_WORDS)
  return { button: <FixButton workflowId={workflow.id} upgrades={id} title={title} fix={(graph) => applyAlertFix(graph, fix)} />, step: '' }
}

const withoutRemedy = (action: Action): Action => action && { ...action, step: '' }

/** Returns the best button that this user has for a finding. A newer server may send a cause that this page does not know. */
export const actionOf: ActionOf = (finding, context) =>
  fixOf(finding, context) ?? (ACTIONS[finding.cause] ?? chainPage)(finding, context) ?? run(finding, context)
