'use client'
import { useState } from 'react'
import { hostOf } from '@/bricks/kit'
import { DEFAULT_MAX_SPREAD } from '@/bricks/kit/sources/limits'
import type { DraftedSource } from '@/engine/core'
import { type ConfirmedSource, choicesOf } from '@/engine/workflow/source'
import { ConfirmSourceDialog } from '../source/confirm-source-dialog'
import { amountIn, type Peers } from '../source/list/peers'
import type { Confirmations } from './use-draft'

/** Confirms one source of a draft. It starts from the earlier confirmation if there is one, and otherwise from the sentence. */
export function DraftSourceDialog({
  source,
  earlier,
  others,
  ...props
}: {
  source: DraftedSource
  earlier: ConfirmedSource | undefined
  /** The draft’s other confirmed sources, with which the value is compared. */
  others: readonly Confirmations[string][]
  title: string | undefined
  onConfirm: (source: ConfirmedSource, sample: string) => void
  onClose: () => void
}) {
  const [peers] = useState(() => (source.waits ? undefined : peersAmong(others)))
  return (
    <ConfirmSourceDialog
      {...props}
      request={earlier?.request ?? { url: source.url }}
      choices={earlier ? choicesOf(earlier.confirmed) : source.choices}
      combine={earlier?.combine ?? source.combine}
      peers={peers}
      guards={earlier?.guards}
      asksCondition={source.waits}
    />
  )
}

function peersAmong(others: readonly Confirmations[string][]): Peers {
  const quotes = others.flatMap(({ source, sample }) => {
    const amount = amountIn(source, sample)
    return amount === undefined ? [] : [{ name: hostOf(String(source.request.url)), amount }]
  })
  return { quotes, spread: { maxSpread: DEFAULT_MAX_SPREAD }, unit: others.map(({ source }) => source.confirmed.value.unit).find(Boolean) }
}
