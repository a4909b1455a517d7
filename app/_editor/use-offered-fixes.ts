'use client'
import { useEffect, useState } from 'react'
import { type Diagnostic, type Fix, fixesOf } from '@/engine/core'
import { withBricks } from './catalogue/load-bricks'
import { canOfferFix } from './state/can-offer-fix'
import { useEditor, useEditorStore } from './state/context'

/**
 * Returns the fixes of some diagnostics, without those that would add problems. Each trial is a compilation, so it runs in a task of its
 * own, which the next edit cancels. The last verdicts hold until then, so that the buttons do not flicker while the user types.
 */
export function useOfferedFixes(diagnostics: readonly Diagnostic[]): Fix[] {
  const store = useEditorStore()
  const fixes = useEditor((state) => state.readOnly) ? [] : diagnostics.flatMap(fixesOf)
  const compiled = useEditor((state) => (fixes.length > 0 ? state.compiled : undefined))
  const [verdicts, setVerdicts] = useState<readonly boolean[]>([])
  // biome-ignore lint/correctness/useExhaustiveDependencies: `fixes` is a new array in every render, so its text stands for it
  useEffect(() => {
    if (!compiled) return setVerdicts((last) => (last.length > 0 ? [] : last))
    let isCurrent = true
    const judge = () => isCurrent && setVerdicts(fixes.map((fix) => canOfferFix(store.getState(), fix)))
    const addedBricks = fixes.flatMap((fix) => ('brick' in fix ? fix.brick : []))
    const timer = setTimeout(() => withBricks(store, addedBricks, judge))
    return () => {
      isCurrent = false
      clearTimeout(timer)
    }
  }, [store, compiled, JSON.stringify(fixes)])
  return fixes.filter((_, index) => verdicts[index])
}
