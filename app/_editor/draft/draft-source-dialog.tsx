'use client'
import type { DraftedSource } from '@/engine/core'
import { type ConfirmedSource, choicesOf } from '@/engine/workflow/source'
import { ConfirmSourceDialog } from '../source/confirm-source-dialog'

/** Confirms one source of a draft. It starts from the earlier confirmation if there is one, and otherwise from the sentence. */
export function DraftSourceDialog({
  source,
  earlier,
  ...props
}: {
  source: DraftedSource
  earlier: ConfirmedSource | undefined
  title: string | undefined
  onConfirm: (source: ConfirmedSource, sample: string) => void
  onClose: () => void
}) {
  return (
    <ConfirmSourceDialog
      {...props}
      request={earlier?.request ?? { url: source.url }}
      choices={earlier ? choicesOf(earlier.confirmed) : source.choices}
      combine={earlier?.combine ?? source.combine}
      asksCondition={source.waits}
    />
  )
}
