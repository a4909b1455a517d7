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
import { MIN_DETAIL_DAYS } from '@/engine/core'
import { readLimit } from './read-limit'
import { settingsTexts } from './texts'

const texts = settingsTexts.storage
type Rule = Retention['rule']

/** Sets how long runs keep their details. It asks for confirmation if that would prune any, because pruning is irreversible. */
export function RetentionForm({ rule, onSaved }: { rule: Rule; onSaved: () => void }) {
  const [days, setDays] = useState(String(rule.days ?? ''))
  const [runs, setRuns] = useState(String(rule.runs ?? ''))
  const [pendingConfirmation, setPendingConfirmation] = useState<{ rule: Rule; clears: Retention['storage']['clears'] }>()
  const parsedDays = readLimit(days, { least: MIN_DETAIL_DAYS, most: 9_999 })
  const parsedRuns = readLimit(runs, { least: 1, most: 999_999_999 })
  const adminOnlyReason = useAdminOnlyReason()
  const isSame = parsedDays === rule.days && parsedRuns === rule.runs

  const { busy, run } = useMutation((step: () => Promise<void>) => step(), { onError: toastProblem(texts.saveFailed) })

  async function save(next: Rule) {
    await callApi(routes.saveRetention, { body: next })
    toast.ok(texts.saved)
    setPendingConfirmation(undefined)
    onSaved()
  }

  async function submit() {
    if (parsedDays === undefined || parsedRuns === undefined) return
    const next = { days: parsedDays, runs: parsedRuns }
    if (parsedDays === null && parsedRuns === null) return save(next)
    const query = { ...(parsedDays === null ? {} : { days: parsedDays }), ...(parsedRuns === null ? {} : { runs: parsedRuns }) }
    const { clears } = (await callApi(routes.getRetention, { query })).storage
    if (clears.runs === 0) return save(next)
    setPendingConfirmation({ rule: next, clears })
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
        <TextLink href="/docs/operations#data-retention" className="underline">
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
      </div>
      <Button type="submit" busy={busy && !pendingConfirmation} disabledReason={adminOnlyReason ?? (isSame ? texts.same : undefined)}>
        {texts.save}
      </Button>
      {pendingConfirmation && (
        <Dialog
          open
          onOpenChange={(open) => !open && setPendingConfirmation(undefined)}
          danger
          title={texts.clearTitle(formatCount(pendingConfirmation.clears.runs))}
          text={texts.clearText(formatBytes(pendingConfirmation.clears.bytes))}
          confirm={texts.clear}
          busy={busy}
          onConfirm={() => run(() => save(pendingConfirmation.rule))}
        />
      )}
    </form>
  )
}
