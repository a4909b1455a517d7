'use client'
import { useEffect, useRef, useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { FormDialog } from '@/app/_client/form-dialog'
import { useMutation } from '@/app/_client/use-mutation'
import { refreshQueries } from '@/app/_client/use-query'
import { useHasRole } from '@/app/_client/use-session'
import { signAct, useWallet } from '@/app/_features/wallet'
import { expiryFrom } from '@/app/_features/wallet/act-time'
import type { DeploymentSummary } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { Field } from '@/app/_ui/controls/field'
import { Segmented } from '@/app/_ui/controls/segmented'
import { TextInput } from '@/app/_ui/controls/text-input'
import { ToneText } from '@/app/_ui/display/tone-text'
import { toast } from '@/app/_ui/overlays/toast'
import { describeStop } from '@/engine/core'
import { type PauseResult, pauseEach } from './pause-each'
import { pauseTexts as texts } from './pause-texts'

/** Pauses several deployments, with the owner’s signatures or as an admin. It stays open to show those that were not paused. */
export function PauseDialog({ deployments, onClose }: { deployments: readonly DeploymentSummary[]; onClose: () => void }) {
  const { account } = useWallet()
  const isOperator = useHasRole('admin')
  const isOwned = ({ owner }: DeploymentSummary) => owner === account?.owner
  const [role, setRole] = useState<'owner' | 'operator'>(isOperator && !deployments.some(isOwned) ? 'operator' : 'owner')
  const [reason, setReason] = useState('')
  const [isSubmitted, setSubmitted] = useState(false)
  const [results, setResults] = useState<Readonly<Record<string, PauseResult>>>({})
  const batch = useRef<AbortController>(undefined)
  useEffect(() => () => batch.current?.abort(), [])

  const remaining = deployments.filter(({ id }) => results[id]?.state !== 'paused')
  const targets = role === 'owner' ? remaining.filter(isOwned) : remaining
  const withApprovers = targets.filter(({ approvers }) => approvers).length
  const lacksReason = role === 'operator' && reason.trim() === ''

  const mutation = useMutation(
    async () => {
      batch.current = new AbortController()
      let left = remaining.length
      await pauseEach(targets, {
        signal: batch.current.signal,
        pause: role === 'owner' ? await ownerPause(account?.address ?? '', batch.current.signal) : ({ id }) => operatorPause(id, reason),
        onResult({ id }, result) {
          if (result.state === 'paused') left--
          setResults((before) => ({ ...before, [id]: result }))
        },
      })
      if (left > 0) return
      toast.ok(texts.progress(deployments.length, deployments.length))
      onClose()
    },
    { onSettled: () => void refreshQueries('deployments') },
  )

  return (
    <FormDialog
      title={texts.title(deployments.length)}
      mutation={mutation}
      failed={texts.notPaused}
      submit={{
        label: texts.submit[role](targets.length),
        disabledReason: targets.length > 0 ? undefined : account ? texts.noneOwned : texts.noAccount,
      }}
      secondary={
        <Button variant="ghost" onClick={() => (mutation.busy ? batch.current?.abort() : onClose())}>
          {mutation.busy ? texts.stop : texts.close}
        </Button>
      }
      onSubmit={() => {
        setSubmitted(true)
        if (!lacksReason) mutation.run()
      }}
      onClose={onClose}
    >
      {isOperator && (
        <Segmented label={texts.role} value={role} onValueChange={(next) => mutation.busy || setRole(next)} options={texts.roles} />
      )}
      <p className="text-ink-2 text-sm">{texts.explanation[role]}</p>
      {role === 'owner' && withApprovers > 0 && (
        <ToneText tone="warn" className="text-xs">
          {texts.approvers(withApprovers)}
        </ToneText>
      )}
      {role === 'operator' && (
        <Field label={texts.reason} help={texts.reasonHelp} error={isSubmitted && lacksReason ? texts.noReason : undefined}>
          <TextInput spellCheck maxLength={500} value={reason} onChange={(event) => setReason(event.target.value)} />
        </Field>
      )}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling list must be reachable by keyboard */}
      <ul tabIndex={0} aria-label={texts.list} className="max-h-60 overflow-y-auto border-line border-b text-xs">
        {deployments.map((deployment) => (
          <li key={deployment.id} className="flex flex-wrap justify-between gap-x-4 border-line border-t py-1.5">
            <span className="wrap-anywhere font-medium">{deployment.name}</span>
            <Result result={results[deployment.id]} isForeign={role === 'owner' && account !== null && !isOwned(deployment)} />
            {deployment.consumer && <span className="basis-full text-warn">{describeStop(deployment.consumer)}</span>}
          </li>
        ))}
      </ul>
      <p role="status" className="text-xs empty:hidden">
        {Object.keys(results).length > 0 && texts.progress(deployments.length - remaining.length, deployments.length)}
      </p>
    </FormDialog>
  )
}

function Result({ result, isForeign }: { result: PauseResult | undefined; isForeign: boolean }) {
  if (!result) return isForeign && <span className="text-ink-3">{texts.foreign}</span>
  if (result.state === 'paused') return <ToneText tone="ok">{texts.paused}</ToneText>
  return (
    <>
      <ToneText tone="bad">{texts.notPaused}</ToneText>
      <span className="wrap-anywhere basis-full text-ink-2">
        {result.problem.detail} {result.problem.remedy}
      </span>
    </>
  )
}

const operatorPause = (id: string, reason: string) => callApi(routes.pauseAsOperator, { params: { id }, body: { reason } })

/** Returns a function that signs and sends one pause, with the same text as the Pause button of a deployment’s page. */
async function ownerPause(address: string, signal: AbortSignal) {
  const instance = (await callApi(routes.getHealth, {})).instance ?? ''
  return async ({ id, name, owner }: DeploymentSummary) => {
    const { nextNonce: nonce, nowMs } = await callApi(routes.getOwner, { params: { key: owner } })
    const text = { version: 2 as const, name, address }
    const signed = await signAct({ action: 'pause', text, instance, owner, nonce, expiryMs: expiryFrom(nowMs), deployment: id }, signal)
    await callApi(routes.pauseDeployment, { params: { id }, body: { signed } })
  }
}
