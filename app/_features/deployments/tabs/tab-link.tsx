'use client'
import type { MouseEvent, ReactNode } from 'react'

/** The tabs of a deployment’s page. */
export type TabName = 'runs' | 'payments' | 'sources' | 'integration' | 'settings'

/** The id of the element that holds the tabs. */
export const TABS_ID = 'deployment-tabs'

/** Puts a tab into the URL, from which the page reads it. The default tab has no parameter. */
export function selectTab(tab: TabName): void {
  const url = new URL(window.location.href)
  if (tab === 'runs') url.searchParams.delete('tab')
  else url.searchParams.set('tab', tab)
  window.history.replaceState(null, '', url)
}

/** A link to a tab of the same page. It moves the focus there, which also scrolls the tab into view. */
export function TabLink({ tab, className, children }: { tab: TabName; className?: string; children: ReactNode }) {
  function open(event: MouseEvent) {
    if (event.metaKey || event.ctrlKey || event.shiftKey) return
    event.preventDefault()
    selectTab(tab)
    document.getElementById(TABS_ID)?.querySelector(`[data-tab="${tab}"]`)?.closest('button')?.focus()
  }
  return (
    <a
      href={`?tab=${tab}`}
      onClick={open}
      className={className ?? 'whitespace-nowrap rounded-1 font-medium text-accent underline-offset-2 hover:underline'}
    >
      {children}
    </a>
  )
}
