import type { DragEvent } from 'react'
import type { EditorStore } from '../state/store'
import { draggedField, type FieldDrop } from './response-field'
import { takeField } from './take-field'

/** Lets a field of a response be dropped here. Returns false if something else is dragged. */
export function allowFieldDrop(event: DragEvent): boolean {
  if (!draggedField.current) return false
  event.preventDefault()
  event.dataTransfer.dropEffect = 'copy'
  return true
}

/** Makes the dragged field a value. Returns false if something else was dropped. */
export function dropField(store: EditorStore, event: DragEvent, drop: FieldDrop): boolean {
  const field = draggedField.current
  if (!field) return false
  event.preventDefault()
  draggedField.current = undefined
  // A drop on the source itself names no place, so it counts as a click.
  takeField(store, field, drop.brick === field.node ? undefined : drop)
  return true
}
