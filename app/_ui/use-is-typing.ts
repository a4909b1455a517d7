'use client'
import { useSyncExternalStore } from 'react'

let isTyping = false
const listeners = new Set<() => void>()

function setTyping(next: boolean): void {
  if (next === isTyping) return
  isTyping = next
  for (const listener of listeners) listener()
}

/** Pasted text is complete, whereas a single key usually has another after it. */
const isKeystroke = (event: Event): boolean =>
  event instanceof InputEvent && (event.inputType.startsWith('delete') || (event.inputType === 'insertText' && event.data?.length === 1))

if (typeof window !== 'undefined') {
  // A render between the change of a field and its `onChange` would put the old text back, so the state changes only before or after both.
  addEventListener('beforeinput', (event) => isKeystroke(event) && setTyping(true), true)
  addEventListener('input', (event) => setTyping(isKeystroke(event)))
  addEventListener('keydown', ({ key }) => key === 'Enter' && setTyping(false), true)
  addEventListener('focusout', () => setTyping(false), true)
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/** Whether the user is in the middle of typing. That ends when they paste, press Enter or leave the field. A lookup waits for it. */
export const useIsTyping = (): boolean =>
  useSyncExternalStore(
    subscribe,
    () => isTyping,
    () => false,
  )
