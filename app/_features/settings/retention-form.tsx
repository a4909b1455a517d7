'use client'
import { useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { toastProblem, useMutation } from '@/app/_client/use-mutation'
import { useAdminOnlyReason } from '@/app/_client/use-session'
import type { Retention } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { Field } from '@/app/_ui/controls/field'
import { NumberInput } from '@/app/_ui/controls/number-input'
import { TextLink } from '@/app/_ui/controls/text-link'
import { formatBytes, formatCount } from '@/app/_ui/format'
import { Dialog } from '@/app/_ui/overlays/dialog'
import { toast } from '@/app/_ui/overlays/toast'
import { MIN_DELETE_DAYS, MIN_DETAIL_DAYS } from '@/engine/core'
import { readLimit } from './read-limit'
import { settingsTexts } from './texts'

const texts = settingsTexts.storage
type Rule = Retention['rule']

/** Sets how long runs and their details are kept. It asks for confirmation if that would prune any or delete runs sooner, which is irreversible. */
export function RetentionForm({ rule, onSaved }: { rule: Rule; onSaved: () => void }) {
  const [days, setDays] = useState(String(rule.days ?? ''))
  const [runs, setRuns] = useState(String(rule.runs ?? ''))
  const [deleteDays, setDeleteDays] = useState(String(rule.deleteAfterDays ?? ''))
  const [pendingConfirmation, setPendingConfirmation] = useState<{ rule: Rule; title: string; text: string; confirm: string }>()
  const parsedDays = readLimit(days, { least: MIN_DETAIL_DAYS, most: 9_999 })
  const parsedRuns = readLimit(runs, { least: 1, most: 999_999_999 })
  const parsedDeleteDays = readLimit(deleteDays, { least: MIN_DELETE_DAYS, most: 9_999 })
  const adminOnlyReason = useAdminOnlyReason()
  const isSame = parsedDays === rule.days && parsedRuns === rule.runs && parsedDeleteDays === (rule.deleteAfterDays ?? null)

  const { busy, run } = useMutation((step: () => Promise<void>) => step(), { onError: toastProblem(texts.saveFailed) })

  async function save(next: Rule) {
    await callApi(routes.saveRetention, { body: next })
    toast.ok(texts.saved)
    setPendingConfirmation(undefined)
    onSaved()
  }

  async function submit() {
    if (parsedDays === undefined || parsedRuns === undefined || parsedDeleteDays === undefined) return
    const next = { days: parsedDays, runs: parsedRuns, ...(parsedDeleteDays === null ? {} : { deleteAfterDays: parsedDeleteDays }) }
    const query = { ...(parsedDays === null ? {} : { days: parsedDays }), ...(parsedRuns === null ? {} : { runs: parsedRuns }) }
    const clears = parsedDays === null && parsedRuns === null ? null : (await callApi(routes.getRetention, { query })).storage.clears
    const pruning = clears?.runs
      ? { title: texts.clearTitle(formatCount(clears.runs)), text: texts.clearText(formatBytes(clears.bytes)) }
      : null
    if (parsedDeleteDays !== null && parsedDeleteDays < (rule.deleteAfterDays ?? Number.POSITIVE_INFINITY)) {
      const text = texts.deleteText + (clears?.runs ? ` ${texts.alsoClears(formatCount(clears.runs))}` : '')
      return setPendingConfirmation({ rule: next, title: texts.deleteTitle(formatCount(parsedDeleteDays)), text, confirm: texts.delete })
    }
    if (!pruning) return save(next)
    setPendingConfirmation({ rule: next, ...pruning, confirm: texts.clear })
  }

  return (
    <form
      noValidate
      className="flex flex-col items-start gap-2"
      onSubmit={(event) => {
        event.preventDefault()
        if (!busy && !isSame) run(submit)
      }}
    >
      <p className="text-ink-2 text-xs">
        {texts.lead}{' '}
        <TextLink href="/docs/data-retention#how-long-runs-are-kept" className="underline">
          {texts.manual}
        </TextLink>
      </p>
      <div className="grid w-full gap-x-3 sm:grid-cols-2">
        <Field label={texts.days} error={parsedDays === undefined ? texts.daysWrong : undefined}>
          <NumberInput integer placeholder={texts.noLimit} unit={texts.daysUnit} value={days} onValueChange={setDays} />
        </Field>
        <Field label={texts.newest} error={parsedRuns === undefined ? texts.runsWrong : undefined}>
          <NumberInput integer placeholder={texts.noLimit} unit={texts.runsUnit} value={runs} onValueChange={setRuns} />
        </Field>
        <Field label={texts.deleteAfter} error={parsedDeleteDays === undefined ? texts.deleteWrong : undefined}>
          <NumberInput integer placeholder={texts.never} unit={texts.daysUnit} value={deleteDays} onValueChange={setDeleteDays} />
        </Field>
      </div>
      <Button type="submit" busy={busy && !pendingConfirmation} disabledReason={adminOnlyReason ?? (isSame ? texts.same : undefined)}>
        {texts.save}
      </Button>
      {pendingConfirmation && (
        <Dialog
          open
          onOpenChange={(open) => !open && setPendingConfirmation(undefined)}
          danger
          title={pendingConfirmation.title}
          text={pendingConfirmation.text}
          confirm={pendingConfirmation.confirm}
          busy={busy}
          onConfirm={() => run(() => save(pendingConfirmation.rule))}
        />
      )}
    </form>
  )
}
