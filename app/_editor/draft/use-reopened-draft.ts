'use client'
import { useEffect } from 'react'
import { restoreKept } from '@/app/_client/reload/use-kept-state'
import type { DraftSource } from './source'

/** The key under which a reload keeps the open draft’s sentence and answers. */
export const DRAFT_KEY = 'draft'

/** Calls `open` if the draft dialog was open when the page was reloaded. The dialog restores its answers itself. */
export function useReopenedDraft(open: (source: DraftSource) => void): void {
  // biome-ignore lint/correctness/useExhaustiveDependencies: a draft is reopened only once, when the page has loaded
  useEffect(() => {
    const kept = restoreKept<{ source: DraftSource }>(DRAFT_KEY)
    if (kept) open(kept.source)
  }, [])
}
