'use client'
import { useState } from 'react'
import { refreshQueries } from '@/app/_client/use-query'
import type { SheetFocus } from '@/app/_editor/deploy/sheet-props'
import { AlertChannelDialog } from '@/app/_features/settings/lazy-alert-channel-dialog'
import { THROWAWAY, useWallet } from '@/app/_features/wallet'
import { withChainNames } from '@/app/_format/chain-names'
import type { ChainInfo, ChecklistItem, Deployment, SubstrateChainInfo } from '@/app/_schemas'
import { withBasePath } from '@/app/_ui/base-path'
import { Button } from '@/app/_ui/controls/button'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { CodeBlock } from '@/app/_ui/display/code-block'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { backupCommand, MIN_OPERATORS } from '@/engine/core'
import { editorHrefOf, newDeploymentHrefOf } from '../editor-href'
import { ConsumerButton } from './consumer-button'
import { checklistTexts } from './texts'

const rare = { rare: true }
const BudgetDialog = lazyComponent(async () => (await import('@/app/_features/chains/budgets/budget-dialog')).BudgetDialog, rare)
const InviteOperators = lazyComponent(
  async () => (await import('@/app/_features/operators/invitations/invite-operators')).InviteOperators,
  rare,
)
const NewOwnerHint = lazyComponent(async () => (await import('@/app/_editor/deploy/approvers/new-owner')).NewOwnerHint, rare)

const texts = checklistTexts.fixes
const PHAT = 'npx --no-install phat'
/** `set -C` keeps the shell from overwriting an existing key. */
const CREATE_KEY = '(umask 077; set -C; openssl rand -hex 32 > owner.key)'

export interface FixProps {
  item: ChecklistItem
  deployment: Deployment
  chains: readonly (ChainInfo | SubstrateChainInfo)[]
  onOpenSheet: (focus: SheetFocus) => void
}

const appUrl = () => location.origin + withBasePath('')
const withKeyFile = (command: string) => `${PHAT} ${command} --url ${appUrl()} --key-file owner.key`
const targetsOf = ({ chains, substrateChains = [] }: Deployment) => [...chains, ...substrateChains]

/** The buttons, links and commands that fix a checklist item. */
export function ItemFix(props: FixProps) {
  const { item, deployment, chains } = props
  const has = (kind: string) => item.findings.some(({ key }) => key.startsWith(kind))
  const chainLink = (chain = '') => <Link key={chain} href={`/chain?id=${chain}`} label={texts.chain(withChainNames(chain, chains))} />
  const deployAgain = <Link href={newDeploymentHrefOf(deployment, targetsOf(deployment))} label={texts.deployAgain} />
  if (deployment.generation === 1 && ['controller', 'operators', 'approvers'].includes(item.id)) return deployAgain
  switch (item.id) {
    case 'owner':
      return <OwnerFix {...props} />
    case 'controller':
      if (has('unknown')) return chainLink(item.findings.find(({ key }) => key.startsWith('unknown'))?.chain)
      return deployment.targets.some(({ answers }) => answers === 'functions') ? deployAgain : <SheetButton {...props} focus="controller" />
    case 'consumer':
      return (
        <>
          {has('consumer_interface') ? deployAgain : <Link href={editorHrefOf(deployment)} label={texts.workflow} />}
          <ConsumerButton deployment={deployment} />
        </>
      )
    case 'safe':
      return <p className="text-ink-2">{texts.safe}</p>
    case 'sources':
      return <Link href={editorHrefOf(deployment)} label={texts.sources} />
    case 'operators':
      return (
        <>
          <div className="min-w-0 basis-full">
            <InviteOperators
              owner={deployment.owner}
              chains={[...new Set([...targetsOf(deployment), ...deployment.permissions.chainsRead])]}
              secrets={deployment.nodeSecrets ?? []}
              wanted={Math.max(0, MIN_OPERATORS - (deployment.operators?.length ?? 0))}
            />
          </div>
          <SheetButton {...props} focus="operators" />
        </>
      )
    case 'approvers':
      return <SheetButton {...props} focus={item.findings.length === 1 && has('simulated') ? 'operators' : 'approvers'} />
    case 'gas':
      return item.findings.map(({ chain, address }) =>
        address ? <Commands key={chain} title={texts.relayer} lines={[address]} /> : chainLink(chain),
      )
    case 'budget':
      return item.findings.map(({ key, chain: id }) => {
        const chain = key.startsWith('none') && chains.find((one) => one.id === id)
        return chain ? <BudgetButton key={id} id={deployment.id} chain={chain} /> : chainLink(id)
      })
    case 'alerts':
      return <AlertButton {...props} />
    case 'monitor':
      return <Link href="/operator" label={texts.monitor} />
    case 'backup':
      return (
        <>
          <Commands title={texts.backup} lines={[backupCommand(Date.now())]} />
          <Link href="/docs/backup#schedule-automatic-backups" label={texts.schedule} />
        </>
      )
  }
}

function OwnerFix(props: FixProps) {
  const { deployment, item } = props
  const { account } = useWallet()
  const { approvers, owner, targets } = deployment
  if (item.findings.every(({ severity }) => severity === 0)) return <SheetButton {...props} focus="newVersion" />
  const wallet = account && account.source !== THROWAWAY && account.owner !== owner ? account : undefined
  const hint = !wallet && <p className="basis-full text-ink-2">{texts.selectWallet}</p>
  if (approvers)
    return wallet ? (
      <NewOwnerHint deployment={deployment} approvers={approvers} account={wallet} />
    ) : (
      <>
        {hint}
        <Commands title={texts.withKeyFile} lines={[CREATE_KEY, withKeyFile(`deployments replace-owner ${deployment.id}`)]} />
      </>
    )
  const flags = [
    ...targets.map(({ node, chain, feed, answers, safe, address }) =>
      answers || safe ? '' : `--target ${node}=${chain}${feed ? '' : `/${address}`}`,
    ),
    ...deployment.substrateTargets.map(({ node, chain, feed }) => (feed ? `--target ${node}=${chain}` : '')),
    ...targetsOf(deployment).map((chain) => `--controller ${chain}=ADDRESS`),
  ]
  return (
    <>
      {hint}
      <Link href={newDeploymentHrefOf(deployment, targetsOf(deployment))} label={texts.deployAgain} />
      {account?.owner === owner && <SheetButton {...props} focus="approvers" />}
      <Commands title={texts.keyFile} lines={[CREATE_KEY, `${withKeyFile('deploy FILE')} ${flags.filter(Boolean).join(' ')}`]} />
    </>
  )
}

const Commands = ({ title, lines }: { title: string; lines: readonly string[] }) => (
  <CodeBlock wrap className="basis-full" title={title} label={title} text={lines.join('\n')} />
)

function Link({ href, label }: { href: string | undefined; label: string }) {
  if (href === undefined) return <p className="text-ink-2">{texts.noWorkflow}</p>
  return (
    <ButtonLink size="sm" href={href}>
      {label}
    </ButtonLink>
  )
}

const useIsOwner = ({ owner }: Deployment): boolean => useWallet(({ account }) => account?.owner === owner)

const FLAGS: Record<SheetFocus, string> = {
  newVersion: '',
  controller: '--controller CHAIN=ADDRESS',
  operators: '--operator NAME=ADDRESS …',
  approvers: '--approver ADDRESS … --approvals 2',
}

/** An owner whose key is in a file cannot sign in the sheet, and gets the command too. */
function SheetButton({ deployment, focus, onOpenSheet }: FixProps & { focus: SheetFocus }) {
  const isOwner = useIsOwner(deployment)
  const command = `${withKeyFile('deploy FILE')} --deployment ${deployment.id} ${FLAGS[focus]}`
  return (
    <>
      <Button size="sm" onClick={() => onOpenSheet(focus)}>
        {texts[focus]}
      </Button>
      {!isOwner && <Commands title={texts.keyFile} lines={[command]} />}
    </>
  )
}

function AlertButton({ deployment }: FixProps) {
  const [isOpen, setOpen] = useState(false)
  const isOwner = useIsOwner(deployment)
  return (
    <>
      <Button size="sm" disabledReason={isOwner ? undefined : checklistTexts.needsOwner} onClick={() => setOpen(true)}>
        {texts.alerts}
      </Button>
      {!isOwner && (
        <Commands
          title={texts.withKeyFile}
          lines={[
            `echo '{"channel": "webhook", "url": "URL"}' | ${withKeyFile(`deployments checklist ${deployment.id}`)} --alert-channel -`,
          ]}
        />
      )}
      {/* A deployment’s own channel takes precedence, so it replaces a failing one of either kind. */}
      {isOpen && <AlertChannelDialog of={deployment.hasAlertChannel ? deployment.id : 'all'} onClose={() => setOpen(false)} />}
    </>
  )
}

function BudgetButton({ id, chain }: { id: string; chain: FixProps['chains'][number] }) {
  const [isOpen, setOpen] = useState(false)
  function close() {
    setOpen(false)
    void refreshQueries(`deployments/${id}/checklist`)
  }
  return (
    <>
      <Button size="sm" onClick={() => setOpen(true)}>
        {texts.budget(chain.name)}
      </Button>
      {isOpen && (
        <BudgetDialog
          chain={'token' in chain ? { id: chain.id, ...chain.token, coinUsd: null } : chain}
          initialForm={{ whose: 'oneDeployment', of: id, amount: '' }}
          onClose={close}
        />
      )}
    </>
  )
}
