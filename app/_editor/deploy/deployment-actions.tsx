'use client'
import { CircleStop, Pause, Play, Zap } from 'lucide-react'
import { useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { useMutation } from '@/app/_client/use-mutation'
import { refreshQueries } from '@/app/_client/use-query'
import { signAct, THROWAWAY, useLocalMode, useWallet, useWalletRequest, WalletWait } from '@/app/_features/wallet'
import { notOwnerReason } from '@/app/_features/wallet/owner-reason'
import { expiryOfAct, sendAct } from '@/app/_features/wallet/send-act'
import type { Deployment } from '@/app/_schemas'
import { withBasePath } from '@/app/_ui/base-path'
import { Button } from '@/app/_ui/controls/button'
import { formatCount } from '@/app/_ui/format'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { Dialog } from '@/app/_ui/overlays/dialog'
import { toast } from '@/app/_ui/overlays/toast'
import type { TypedValue } from '@/bricks/kit/types/form-field'
import type { OwnerAct } from '@/engine/core'
import { announceProposal } from './approvers/announce-proposal'
import { proposalTexts } from './approvers/proposal-texts'
import { ConsumerEffect } from './consumer/consumer-effect'
import { LostKeyHint } from './lost-key-hint'
import { RevokeReminder } from './safe/revoke-reminder'
import { deployTexts } from './texts'

type Action = Exclude<OwnerAct['action'], 'deploy' | 'upgrade' | 'transfer' | 'retry' | 'release'>

type ActFields = { catchUp?: true; values?: TypedValue[] }

const WALLET_OWNER_LEAD = 'Connect the owner’s wallet to use these buttons. Without it, pause or close this deployment on the'

const ValuesDialog = lazyComponent(async () => (await import('./actions/values-dialog')).ValuesDialog, { rare: true })
const RoundsDialog = lazyComponent(async () => (await import('./rounds/rounds-dialog')).RoundsDialog, { rare: true })
const NewOwnerHint = lazyComponent(async () => (await import('./approvers/new-owner')).NewOwnerHint, { rare: true })
const ResumeDialog = lazyComponent(async () => (await import('./actions/resume-dialog')).ResumeDialog, { rare: true })

/**
 * The owner’s actions on a deployment: run now, pause or resume, and close. Each asks the wallet for one signature. With approvers, all
 * but a pause become proposals.
 */
export function DeploymentActions({ deployment, onDone }: { deployment: Deployment; onDone?: () => void }) {
  const { id, name, owner, instance, status, operatorStop, stakePha, approvers, form } = deployment
  const { account, isGone } = useWallet()
  const [confirming, setConfirming] = useState<Action>()
  const [unsentValues, setUnsentValues] = useState<TypedValue[]>()
  const [lastAction, setLastAction] = useState<Action>()
  const [isSigning, setSigning] = useState(false)
  const walletRequest = useWalletRequest()
  const isLocal = useLocalMode()
  const mutation = useMutation(async (action: Action, address: string, fields: ActFields) => {
    const signal = walletRequest.start()
    const { nextNonce, nowMs } = await callApi(routes.getOwner, { params: { key: owner } })
    const text = { version: 2 as const, name, address }
    const act = { action, text, instance, owner, nonce: nextNonce, expiryMs: expiryOfAct({ action }, approvers, nowMs), deployment: id }
    setSigning(true)
    const signed = await signAct({ ...act, ...fields }, signal).finally(() => setSigning(false))
    const sent = await sendAct({ signed }, approvers, (body) => send(action, id, body, deployment))
    setUnsentValues(undefined)
    if (!sent.isDone) announceProposal(sent.proposal)
    void refreshQueries('deployments')
    void refreshQueries('runs')
    onDone?.()
  })
  if (status === 'closed') return null
  const reason = notOwnerReason(account, isGone, owner)
  const { problem } = mutation
  const confirmsPause = approvers !== undefined || (deployment.consumer !== undefined && deployment.targets.some(({ feed }) => feed))
  const busy = mutation.busy ? lastAction : undefined

  function perform(action: Action, fields: ActFields = {}) {
    if (!account) return
    setLastAction(action)
    // The dialog would cover the Cancel button while the wallet is open.
    setConfirming(undefined)
    setUnsentValues(fields.values)
    mutation.run(action, account.address, fields)
  }

  const button = (action: Action) => ({
    busy: busy === action,
    disabledReason: reason ?? actionDisabledReason(action, deployment),
    disabled: busy !== undefined && busy !== action,
  })
  return (
    <div className="flex flex-col gap-3">
      {/* biome-ignore lint/a11y/useSemanticElements: buttons that belong together, not fields of a form */}
      <div role="group" aria-label={deployTexts.acts} className="flex flex-wrap gap-2">
        {!deployment.wokenBy && !deployment.scheduledOnly && (
          <Button
            icon={<Zap size={14} aria-hidden="true" />}
            {...button('run')}
            onClick={() => (form ? setConfirming('run') : perform('run'))}
          >
            {deployTexts.run}
          </Button>
        )}
        {status === 'running' || operatorStop?.ownerPaused === false ? (
          <Button
            icon={<Pause size={14} aria-hidden="true" />}
            {...button('pause')}
            onClick={() => (confirmsPause ? setConfirming('pause') : perform('pause'))}
          >
            {operatorStop ? deployTexts.keepPaused : deployTexts.pause}
          </Button>
        ) : (
          <Button
            icon={<Play size={14} aria-hidden="true" />}
            {...button('resume')}
            onClick={() => (deployment.wokenBy?.kind === 'event' ? setConfirming('resume') : perform('resume'))}
          >
            {deployTexts.resume}
          </Button>
        )}
        <Button
          variant="ghost"
          icon={<CircleStop size={14} aria-hidden="true" />}
          {...button('close')}
          onClick={() => setConfirming('close')}
        >
          {deployTexts.close}
        </Button>
      </div>
      {isSigning && account?.source !== THROWAWAY && <WalletWait onCancel={walletRequest.cancel} />}
      {approvers && account && account.owner !== owner && <NewOwnerHint deployment={deployment} account={account} approvers={approvers} />}
      {isLocal && !(approvers && account) && account?.owner !== owner && (
        <p className="max-w-72 text-2xs text-ink-3">
          <LostKeyHint lead={deployment.hasThrowawayOwner ? deployTexts.lostKey.lost : WALLET_OWNER_LEAD} />
        </p>
      )}
      <Dialog
        open={confirming === 'close'}
        onOpenChange={() => setConfirming(undefined)}
        danger
        title={deployTexts.closeTitle}
        text={`${deployTexts.closeText(formatCount(stakePha))}${approvers ? ` ${proposalTexts.note(approvers)}` : ''}`}
        confirm={approvers ? proposalTexts.propose : deployTexts.close}
        onConfirm={() => perform('close')}
      >
        {(deployment.consumer || deployment.hasChecklist) && <ConsumerEffect of="stop" />}
        <RevokeReminder />
      </Dialog>
      {confirming === 'run' && deployment.roundFields && (
        <RoundsDialog
          deployment={deployment}
          unsent={unsentValues}
          onClose={() => setConfirming(undefined)}
          onConfirm={(values) => perform('run', { values })}
        />
      )}
      {confirming === 'run' && form && !deployment.roundFields && (
        <ValuesDialog
          fields={form}
          current={deployment.currentValues}
          unsent={unsentValues}
          approvers={approvers}
          onClose={() => setConfirming(undefined)}
          onConfirm={(values) => perform('run', { values })}
        />
      )}
      {confirming === 'resume' && (
        <ResumeDialog
          approvers={approvers}
          onClose={() => setConfirming(undefined)}
          onConfirm={(catchUp) => perform('resume', catchUp ? { catchUp } : {})}
        />
      )}
      {confirmsPause && (
        <Dialog
          open={confirming === 'pause'}
          onOpenChange={() => setConfirming(undefined)}
          title={proposalTexts.pauseTitle}
          text={approvers ? proposalTexts.pauseText(approvers) : deployTexts.pauseText}
          confirm={deployTexts.pause}
          onConfirm={() => perform('pause')}
        >
          <ConsumerEffect of="stop" />
        </Dialog>
      )}
      {problem && <ErrorState title={problem.title} what={problem.detail} remedy={problem.remedy} code={problem.code} />}
    </div>
  )
}

function actionDisabledReason(action: Action, { status, operatorStop }: Pick<Deployment, 'status' | 'operatorStop'>): string | undefined {
  if (operatorStop && (action === 'run' || action === 'resume')) return deployTexts.operatorPaused
  return action === 'run' && status === 'paused' ? deployTexts.onlyRunning : undefined
}

async function send(
  action: Action,
  id: string,
  body: { signed: Awaited<ReturnType<typeof signAct>> },
  { stakePha, wokenBy }: Pick<Deployment, 'stakePha' | 'wokenBy'>,
): Promise<void> {
  const input = { params: { id }, body }
  switch (action) {
    case 'run': {
      const { runId } = await callApi(routes.runDeployment, input)
      toast.ok(deployTexts.started, {
        action: { label: deployTexts.openRun, onClick: () => window.location.assign(withBasePath(`/runs/${runId}`)) },
      })
      return
    }
    case 'pause':
      await callApi(routes.pauseDeployment, input)
      toast.ok(wokenBy?.kind === 'event' ? deployTexts.pausedWatch : deployTexts.paused)
      return
    case 'resume':
      await callApi(routes.resumeDeployment, input)
      toast.ok(deployTexts.resumed)
      return
    case 'close':
      await callApi(routes.closeDeployment, input)
      toast.ok(deployTexts.closed(formatCount(stakePha)))
  }
}
