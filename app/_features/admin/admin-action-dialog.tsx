'use client'
import { useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { FormDialog } from '@/app/_client/form-dialog'
import { useMutation } from '@/app/_client/use-mutation'
import { refreshQueries, useQuery } from '@/app/_client/use-query'
import { ownerAddress } from '@/app/_features/deployments/owner-name'
import type { UsageRow } from '@/app/_schemas'
import { Checkbox } from '@/app/_ui/controls/checkbox'
import { Field } from '@/app/_ui/controls/field'
import { TextInput } from '@/app/_ui/controls/text-input'
import { type Fact, KeyValue } from '@/app/_ui/display/key-value'
import { ToneText } from '@/app/_ui/display/tone-text'
import { formatCount, shortenId } from '@/app/_ui/format'
import { toast } from '@/app/_ui/overlays/toast'
import { describeStop } from '@/engine/core'
import { adminTexts } from './texts'

const texts = adminTexts.order

/** An admin’s action and the deployment that it applies to. */
export interface AdminAction extends Pick<UsageRow, 'owner' | 'stakePha'> {
  action: 'pause' | 'resume' | 'close'
  deployment: NonNullable<UsageRow['deployment']>
}

/** Confirms an admin’s action. Pausing and closing require a reason. */
export function AdminActionDialog({ order, onClose }: { order: AdminAction; onClose: () => void }) {
  const { action, deployment } = order
  const [reason, setReason] = useState('')
  const [catchUp, setCatchUp] = useState(true)
  const [isSubmitted, setSubmitted] = useState(false)
  const details = useQuery(routes.getDeployment, { params: { id: deployment.id } }, { enabled: action !== 'resume' })
  const consumer = action !== 'resume' && details.state === 'ready' && details.data.consumer
  const lacksReason = action !== 'resume' && reason.trim() === ''

  const mutation = useMutation(
    async () => {
      toast.ok(await send(order, reason, catchUp))
      onClose()
    },
    { onSettled: () => void refreshQueries('operator') },
  )

  function submit() {
    setSubmitted(true)
    if (!lacksReason) mutation.run()
  }

  return (
    <FormDialog
      title={texts[action].title(deployment.name)}
      text={texts[action].text}
      mutation={mutation}
      failed={texts.failed}
      submit={action === 'close' ? { label: texts.closeForGood, variant: 'danger' } : { label: texts[action].verb }}
      onSubmit={submit}
      onClose={onClose}
    >
      <KeyValue dense facts={factsOf(order)} />
      {consumer && (
        <ToneText tone="warn" className="text-xs">
          {describeStop(consumer)}
        </ToneText>
      )}
      {action === 'resume' && !deployment.operatorStop?.ownerPaused && (
        <Checkbox checked={catchUp} onCheckedChange={setCatchUp} label={texts.resume.catchUp} />
      )}
      {action !== 'resume' && (
        <Field label={texts.reason} help={texts.reasonHelp} error={isSubmitted && lacksReason ? texts.noReason : undefined}>
          <TextInput autoFocus spellCheck maxLength={500} value={reason} onChange={(event) => setReason(event.target.value)} />
        </Field>
      )}
    </FormDialog>
  )
}

/** The facts that identify the deployment, because names are not unique. */
const factsOf = ({ deployment: { id, operatorStop }, owner, stakePha }: AdminAction): Fact[] => [
  { id: 'id', name: texts.id, value: shortenId(id), mono: true },
  { id: 'owner', name: adminTexts.usage.owner, value: shortenId(ownerAddress(owner), 6, 4), mono: true },
  { id: 'stake', name: adminTexts.usage.figures.stakePha, value: formatCount(stakePha), mono: true },
  ...(operatorStop ? [{ id: 'why', name: texts.pausedFor, value: operatorStop.reason }] : []),
]

/** Sends the action to the API and returns the success message. */
async function send({ action, deployment: { id } }: AdminAction, reason: string, catchUp: boolean): Promise<string> {
  if (action === 'resume') {
    const { status } = await callApi(routes.resumeAsOperator, { params: { id }, query: { catchUp: String(catchUp) } })
    return status === 'running' ? texts.done.running : texts.staysPaused
  }
  const route = action === 'pause' ? routes.pauseAsOperator : routes.closeAsOperator
  const { status, cancelledRuns } = await callApi(route, { params: { id }, body: { reason } })
  return texts.done[status] + texts.cancelled(cancelledRuns)
}
