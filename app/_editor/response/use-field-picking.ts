'use client'
import type { Picking } from '../inspector/data/field-row'
import type { ValueLocation } from '../inspector/value-location'
import { useEditorStore } from '../state/context'
import { draggedField, type ResponseField } from './response-field'
import { takeField } from './take-field'

/** Returns what makes the rows of a document values. `fieldAt` is called only for the row that is clicked or dragged. */
export function useFieldPicking(
  fieldAt: (valueLocation: ValueLocation) => ResponseField,
  isInDocument: (valueLocation: ValueLocation) => boolean = () => true,
): Pick<Picking, 'valueActionsAt'> {
  const store = useEditorStore()
  return {
    valueActionsAt(valueLocation) {
      if (store.getState().readOnly || !isInDocument(valueLocation)) return undefined
      return {
        make: () => takeField(store, fieldAt(valueLocation)),
        startDrag: () => {
          draggedField.current = fieldAt(valueLocation)
        },
        endDrag: () => {
          draggedField.current = undefined
        },
      }
    },
  }
}
