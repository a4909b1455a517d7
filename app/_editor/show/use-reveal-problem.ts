'use client'
import { INPUT_VALUES } from '@/engine/core'
import { useShell } from '../commands/use-run'
import { focusBrickField } from '../inspector/focus-brick-field'
import { useEditorStore } from '../state/context'
import type { Problem } from '../state/problems'
import { goToStep } from './step-names'

/** Returns a function that leads to where a problem is solved: to its brick and field, or to the palette if a brick is missing. */
export function useRevealProblem(): (problem: Problem) => void {
  const store = useEditorStore()
  const shell = useShell()
  return ({ code, node, path, port, inside }) => {
    // A setting or an input that a custom brick exposes is corrected on the instance.
    const id = path === undefined && port === undefined ? (inside?.node ?? node) : node
    if (id === undefined) {
      if (code === 'no_trigger') shell.focusSearch('trigger')
      else if (code === 'no_settle') shell.focusSearch()
      else store.getState().set({ panel: 'problems' })
      return
    }
    const field = path ?? (port && `${INPUT_VALUES}.${port}`)
    if (goToStep(store.getState(), id) && field !== undefined) focusBrickField(id, field)
  }
}
