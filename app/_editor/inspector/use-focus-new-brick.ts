'use client'
import { useEffect } from 'react'
import type { Brick } from '@/bricks/kit'
import type { GraphNode } from '@/engine/core'
import { useEditorStore } from '../state/context'
import { focusBrickField } from './focus-brick-field'
import { formFields, isFieldRelevant, isUnentered } from './schema-fields'

/** The settings of the bricks that have had the focus, so that selecting a new brick again leaves the focus on its card. */
const focused = new WeakSet<GraphNode['config']>()

/** Focuses the line of text that a brick which was just added is waiting for, so that the user can type or paste at once. */
export function useFocusNewBrick(node: GraphNode, brick: Brick): void {
  const store = useEditorStore()
  // biome-ignore lint/correctness/useExhaustiveDependencies: it runs once for each brick that the form shows
  useEffect(() => {
    const { history, guide } = store.getState()
    const isNew = history.past.at(-1)?.nodes.every(({ id }) => id !== node.id) === true && !focused.has(node.config)
    // The guide asks its next question, and a phone’s keyboard would cover the form.
    if (!isNew || guide !== undefined || matchMedia('(pointer: coarse)').matches) return
    focused.add(node.config)
    const field = formFields(brick).find((one) => isUnentered(one, node.config) && isFieldRelevant(brick, node.config, one.name))
    if (field?.widget === 'text' || field?.widget === 'url') focusBrickField(node.id, field.name)
  }, [store, node.id])
}
