'use client'
import { useEffect, useState } from 'react'
import { type Diagnostic, type Fix, fixesOf } from '@/engine/core'
import { withBricks } from './catalogue/load-bricks'
import { canOfferFix, needsTrial } from './state/can-offer-fix'
import { useEditor, useEditorStore } from './state/context'

const textOf = (fix: Fix): string => JSON.stringify(fix)

/**
 * Returns the fixes of some diagnostics, without those that fail their trial. Each trial is a compilation, so it runs in a task of its
 * own, which the next edit cancels. The last verdicts hold until then, so that the buttons do not flicker while the user types.
 */
export function useOfferedFixes(diagnostics: readonly Diagnostic[]): Fix[] {
  const store = useEditorStore()
  const fixes = useEditor((state) => state.readOnly) ? [] : diagnostics.flatMap(fixesOf)
  const tried = fixes.filter(needsTrial)
  const compiled = useEditor((state) => (tried.length > 0 ? state.compiled : undefined))
  // Fixes are remembered by their text, so that a verdict never applies to another fix in the same place.
  const [passed, setPassed] = useState<readonly string[]>([])
  // biome-ignore lint/correctness/useExhaustiveDependencies: `tried` is a new array in every render, so its text stands for it
  useEffect(() => {
    if (!compiled) return setPassed((last) => (last.length > 0 ? [] : last))
    let isCurrent = true
    const judge = () => isCurrent && setPassed(tried.filter((fix) => canOfferFix(store.getState(), fix)).map(textOf))
    const addedBricks = tried.flatMap((fix) => ('brick' in fix ? fix.brick : []))
    const timer = setTimeout(() => withBricks(store, addedBricks, judge))
    return () => {
      isCurrent = false
      clearTimeout(timer)
    }
  }, [store, compiled, JSON.stringify(tried)])
  return fixes.filter((fix) => !needsTrial(fix) || passed.includes(textOf(fix)))
}
