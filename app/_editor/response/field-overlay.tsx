'use client'
import { useMemo } from 'react'
import { proposeField } from '@/engine/workflow/source'
import { ConfirmSourceDialog } from '../source/confirm-source-dialog'
import { useEditorStore } from '../state/context'
import { EmptyFieldDialog } from './empty-field-dialog'
import { commitValue } from './make-value'
import type { FieldDrop, ResponseField } from './response-field'
import { responseTexts as texts } from './texts'

const NOTHING_PRESENT = { age: false, range: false, combination: false }

interface FieldQuestion {
  field: ResponseField
  drop: FieldDrop | undefined
}

/** Asks what a clicked field leaves open, and then makes it a value. Of an empty field, that is only the type. */
export function FieldOverlay({ isEmpty, ...question }: FieldQuestion & { isEmpty: boolean }) {
  return isEmpty ? <EmptyFieldDialog {...question} /> : <ConfirmField {...question} />
}

function ConfirmField({ field, drop }: FieldQuestion) {
  const store = useEditorStore()
  const { choices, textAs } = useMemo(() => proposeField(field.text, field.location, Date.now()), [field])
  const close = () => store.getState().set({ overlay: undefined })
  return (
    <ConfirmSourceDialog
      origin={texts.question}
      response={field.text}
      choices={choices}
      present={NOTHING_PRESENT}
      onConfirm={(source) => {
        close()
        // The user may have chosen another field, whose text has another type.
        const isSameField = source.confirmed.value.path.endsWith(String(field.location.at(-1) ?? ''))
        commitValue(store, field, { source, textAs: isSameField ? textAs : undefined }, drop)
      }}
      onClose={close}
    />
  )
}
