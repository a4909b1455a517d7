'use client'
import { type RefObject, useEffect } from 'react'
import type { GraphNode } from '@/engine/core'
import { stopFocusingBrick } from '../canvas/focus-brick'
import { useEditorStore } from '../state/context'

const focusedNodes = new WeakSet<GraphNode>()

/** Focuses an empty field of a brick that the last edit has added, so that the user can paste into it. Selecting a brick does not. */
export function useFocusWhenAdded(field: RefObject<HTMLInputElement | null>, node: GraphNode, isEmpty: boolean): void {
  const store = useEditorStore()
  // biome-ignore lint/correctness/useExhaustiveDependencies: only the first render of a brick’s form may take the focus.
  useEffect(() => {
    const before = store.getState().history.past.at(-1)
    const isNew = before !== undefined && !before.nodes.some(({ id }) => id === node.id)
    if (!isEmpty || !isNew || focusedNodes.has(node)) return
    // A menu that has added the brick gives the focus back as it closes.
    const frame = requestAnimationFrame(() => {
      focusedNodes.add(node)
      stopFocusingBrick()
      field.current?.focus()
      field.current?.select()
    })
    return () => cancelAnimationFrame(frame)
  }, [])
}
