'use client'
import { useState } from 'react'
import { callApi, type Problem, routes, toProblem } from '../_client/api'
import { ProblemState } from '../_client/queried'
import { refreshQueries } from '../_client/use-query'
import { ownerAddress } from '../_deployments/owner-name'
import type { UsageRow } from '../_schemas'
import { Button } from '../_ui/button'
import { Field } from '../_ui/field'
import { formatCount, shortenId } from '../_ui/format'
import { type Fact, KeyValue } from '../_ui/key-value'
import { TextInput } from '../_ui/text-input'
import { uiTexts } from '../_ui/texts'
import { toast } from '../_ui/toast'
import { Window } from '../_ui/window'
import { operatorTexts } from './texts'

const texts = operatorTexts.order

/** What the operator is about to do, and to what. */
export interface Order extends Pick<UsageRow, 'owner' | 'stakePha'> {
  action: 'pause' | 'resume' | 'close'
  deployment: NonNullable<UsageRow['deployment']>
}

/** Says what an order does, and asks for the reason of a stop. */
export function OrderDialog({ order, onClose }: { order: Order; onClose: () => void }) {
  const { action, deployment } = order
  const [reason, setReason] = useState('')
  const [tried, setTried] = useState(false)
  const [busy, setBusy] = useState(false)
  const [problem, setProblem] = useState<Problem>()
  const lacksReason = action !== 'resume' && reason.trim() === ''

  async function submit() {
    setTried(true)
    if (lacksReason || busy) return
    setBusy(true)
    setProblem(undefined)
    try {
      toast.ok(await send(order, reason))
      onClose()
    } catch (error) {
      setProblem(toProblem(error))
      setBusy(false)
    }
    void refreshQueries('operator')
  }

  return (
    <Window title={texts[action].title(deployment.name)} text={texts[action].text} onClose={onClose}>
      <form
        noValidate
        className="flex flex-col gap-3"
        onSubmit={(event) => {
          event.preventDefault()
          void submit()
        }}
      >
        <KeyValue dense facts={factsOf(order)} />
        {action !== 'resume' && (
          <Field label={texts.reason} help={texts.reasonHelp} error={tried && lacksReason ? texts.noReason : undefined}>
            <TextInput autoFocus spellCheck maxLength={500} value={reason} onChange={(event) => setReason(event.target.value)} />
          </Field>
        )}
        {problem && <ProblemState title={texts.failed} problem={problem} />}
        <div className="flex justify-end gap-2">
          <Button variant="ghost" onClick={onClose}>
            {uiTexts.cancel}
          </Button>
          <Button type="submit" variant={action === 'close' ? 'danger' : 'primary'} busy={busy}>
            {action === 'close' ? texts.closeForGood : texts[action].verb}
          </Button>
        </div>
      </form>
    </Window>
  )
}

/** Names are not unique: these say which one is meant. */
const factsOf = ({ deployment: { id, operatorStop }, owner, stakePha }: Order): Fact[] => [
  { id: 'id', name: texts.id, value: shortenId(id), mono: true },
  { id: 'owner', name: operatorTexts.usage.owner, value: shortenId(ownerAddress(owner), 6, 4), mono: true },
  { id: 'stake', name: operatorTexts.usage.figures.stakePha, value: formatCount(stakePha), mono: true },
  ...(operatorStop ? [{ id: 'why', name: texts.pausedFor, value: operatorStop.reason }] : []),
]

/** Gives the order; what came of it, in words. */
async function send({ action, deployment: { id } }: Order, reason: string): Promise<string> {
  if (action === 'resume') {
    const { status } = await callApi(routes.resumeAsOperator, { params: { id } })
    return status === 'running' ? texts.done.running : texts.staysPaused
  }
  const route = action === 'pause' ? routes.pauseAsOperator : routes.closeAsOperator
  const { status, cancelledRuns } = await callApi(route, { params: { id }, body: { reason } })
  return texts.done[status] + texts.cancelled(cancelledRuns)
}
