'use client'
import { Circle, CircleCheck, CircleHelp, CircleMinus } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { FormDialog } from '@/app/_client/form-dialog'
import { toastProblem, useMutation } from '@/app/_client/use-mutation'
import { refreshQueries } from '@/app/_client/use-query'
import { useHasRole } from '@/app/_client/use-session'
import { consumerTexts } from '@/app/_editor/deploy/consumer/texts'
import type { ChecklistItem, Deployment } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { Field } from '@/app/_ui/controls/field'
import { TextInput } from '@/app/_ui/controls/text-input'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { ConsumerButton } from './consumer-button'
import { checklistTexts as texts } from './texts'

const ICONS = { done: CircleCheck, open: Circle, waived: CircleMinus }

interface Props {
  item: ChecklistItem
  deployment: Pick<Deployment, 'id' | 'role' | 'consumer'>
}

const refresh = (id: string) => refreshQueries(`deployments/${id}/checklist`)

/** One item on one line. Fix unfolds its remedy and `children`, which are the controls that carry it out. The last open item starts unfolded. */
export function ChecklistRow({ item, deployment, isLastOpen, children }: Props & { isLastOpen: boolean; children: ReactNode }) {
  const { title, state, summary, findings, waiver, needsAdmin } = item
  const [isUnfolded = isLastOpen, setUnfolded] = useState<boolean>()
  const [isWaiving, setWaiving] = useState(false)
  const isAdmin = useHasRole('admin')
  const mayChange = needsAdmin ? isAdmin : deployment.role !== 'viewer'
  const undo = useMutation(() => callApi(routes.deleteChecklistWaiver, { params: { id: deployment.id, item: item.id } }), {
    onError: toastProblem(texts.waiver.failed),
    onSettled: () => refresh(deployment.id),
  })
  const Icon = ICONS[state]
  const named = (action: string) => ({ 'aria-label': `${action}: ${title}`, children: action })
  return (
    <li className="border-line border-t px-4 py-1.5 text-xs">
      <div className="flex min-h-control-sm flex-wrap items-center gap-x-2 gap-y-1">
        <Icon size={14} role="img" aria-label={texts.states[state]} className={state === 'done' ? 'text-ok' : 'text-ink-3'} />
        <span className="w-28 font-medium max-sm:flex-1">{title}</span>
        <p className="wrap-anywhere min-w-0 flex-1 text-ink-2 max-sm:order-last max-sm:basis-full">
          {summary} {waiver && state === 'open' && texts.waiver.lapsed}
          {waiver && state === 'waived' && (
            <span className="block text-ink-3">
              {texts.waiver.by(waiver.by)} <TimeAgo atMs={waiver.atMs} />: {waiver.reason}
            </span>
          )}
        </p>
        {state !== 'done' && <Button size="sm" {...named(texts.fix)} aria-expanded={isUnfolded} onClick={() => setUnfolded(!isUnfolded)} />}
        {mayChange && state === 'done' && item.id === 'consumer' && <ConsumerButton deployment={deployment} />}
        {mayChange && state === 'open' && (
          <Button size="sm" variant="ghost" {...named(texts.waiver.action)} onClick={() => setWaiving(true)} />
        )}
        {mayChange && state === 'waived' && (
          <Button size="sm" variant="ghost" {...named(texts.waiver.undo)} busy={undo.busy} onClick={() => undo.run()} />
        )}
      </div>
      {isUnfolded && state !== 'done' && (
        <div className="flex flex-wrap items-center gap-2 py-2 sm:pl-35.5">
          <p className="wrap-anywhere basis-full">
            {[...new Set(findings.map(({ remedy }) => remedy))].join(' ')} {needsAdmin && !isAdmin && texts.askAdmin}
          </p>
          {mayChange && children}
        </div>
      )}
      {isWaiving && <WaiveDialog item={item} deployment={deployment} onClose={() => setWaiving(false)} />}
    </li>
  )
}

/** Stands in for the item about the consumer until someone has named one. It does not count as open. */
export const ConsumerQuestionRow = ({ deployment }: Pick<Props, 'deployment'>) => (
  <li className="flex flex-wrap items-center gap-x-2 gap-y-1 border-line border-t px-4 py-1.5 text-xs">
    <CircleHelp size={14} aria-hidden="true" className="text-ink-3" />
    <span className="w-28 font-medium max-sm:flex-1">{consumerTexts.title}</span>
    <p className="min-w-0 flex-1 text-ink-2 max-sm:order-last max-sm:basis-full">
      {consumerTexts.question} {consumerTexts.why}
    </p>
    {deployment.role !== 'viewer' && <ConsumerButton deployment={deployment} />}
  </li>
)

function WaiveDialog({ item, deployment: { id }, onClose }: Props & { onClose: () => void }) {
  const [reason, setReason] = useState('')
  const isEmpty = reason.trim() === ''
  const mutation = useMutation(
    () => callApi(routes.waiveChecklistItem, { params: { id, item: item.id }, body: { reason, findings: item.findings } }).then(onClose),
    { onSettled: () => refresh(id) },
  )
  return (
    <FormDialog
      title={texts.waiver.title(item.title)}
      text={item.summary}
      mutation={mutation}
      failed={texts.waiver.failed}
      submit={{ label: texts.waiver.action, disabledReason: isEmpty ? texts.waiver.noReason : undefined }}
      onSubmit={() => !isEmpty && mutation.run()}
      onClose={onClose}
    >
      <Field label={texts.waiver.reason} help={texts.waiver.help}>
        <TextInput autoFocus maxLength={200} value={reason} onChange={(event) => setReason(event.target.value)} />
      </Field>
    </FormDialog>
  )
}
