'use client'
import { type FormEvent, type KeyboardEvent, useCallback, useEffect } from 'react'
import { useEditorStore } from '../state/context'

/** Returns the handlers that tell the store while the user types in a brick’s form. Typing ends with Enter, or when the field is left. */
export function useTyping(node: string) {
  const store = useEditorStore()
  const endTyping = useCallback(() => {
    const { beforeTyping, set } = store.getState()
    if (beforeTyping) set({ beforeTyping: undefined })
  }, [store])
  // A field that is removed while it has the focus sends no blur event.
  // biome-ignore lint/correctness/useExhaustiveDependencies: another brick has other fields
  useEffect(() => endTyping, [endTyping, node])
  return {
    onChangeCapture: startTyping,
    onBeforeInputCapture: startTyping,
    onBlur: endTyping,
    onKeyDown: ({ key, target }: KeyboardEvent) => {
      if (key === 'Enter' && target instanceof HTMLInputElement) endTyping()
    },
  }

  function startTyping({ target }: FormEvent) {
    const { beforeTyping, compiled, set } = store.getState()
    const isText = target instanceof HTMLElement && target.matches('input[type=text], input:not([type]), textarea, [contenteditable=true]')
    if (isText && !beforeTyping) set({ beforeTyping: compiled.problems })
  }
}
