'use client'
import { Button } from '@/app/_ui/controls/button'
import { Window } from '@/app/_ui/overlays/window'
import { EMPTY_FIELD_TYPES } from '@/engine/workflow/source'
import { useEditorStore } from '../state/context'
import { makeEmptyValue } from './make-value'
import type { FieldDrop, ResponseField } from './response-field'
import { responseTexts } from './texts'

const texts = responseTexts.empty

/** Asks for the type of a clicked field that has no value yet. */
export function EmptyFieldDialog({ field, drop }: { field: ResponseField; drop: FieldDrop | undefined }) {
  const store = useEditorStore()
  const close = () => store.getState().set({ overlay: undefined })
  return (
    <Window title={texts.title(String(field.location.at(-1) ?? ''))} text={texts.text} onClose={close}>
      <div className="grid grid-cols-2 gap-2 sm:grid-cols-3">
        {EMPTY_FIELD_TYPES.map((type) => (
          <Button key={type} onClick={() => makeEmptyValue(store, field, type, drop)}>
            {texts.types[type]}
          </Button>
        ))}
      </div>
    </Window>
  )
}
