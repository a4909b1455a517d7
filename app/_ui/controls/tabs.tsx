'use client'
import * as Radix from 'radix-ui/tabs'
import type { ReactNode } from 'react'
import { cx } from '../cx'

/** One tab: its label, an optional count, and its content. */
export interface Tab<T extends string = string> {
  value: T
  label: ReactNode
  count?: number
  content: ReactNode
}

/** A row of tabs and the selected tab’s content. `end` is rendered at the right of the row. */
export function Tabs<T extends string>({
  value,
  onValueChange,
  tabs,
  label,
  end,
  className,
  contentClassName,
}: {
  value: T
  onValueChange: (value: T) => void
  tabs: readonly Tab<T>[]
  label: string
  end?: ReactNode
  className?: string
  contentClassName?: string
}) {
  function choose(next: string) {
    const tab = tabs.find((candidate) => candidate.value === next)
    if (tab) onValueChange(tab.value)
  }
  return (
    <Radix.Root value={value} onValueChange={choose} className={cx('flex min-h-0 flex-col', className)}>
      <div className="flex h-strip shrink-0 items-stretch pointer-coarse:h-11 justify-between gap-4 border-line border-b px-4">
        <Radix.List aria-label={label} className="-mx-1.5 -mb-px flex min-w-0 gap-1 overflow-x-auto">
          {tabs.map((tab) => (
            <Radix.Trigger
              key={tab.value}
              value={tab.value}
              className="flex shrink-0 items-center gap-1.5 border-transparent border-b px-1.5 text-ink-3 text-sm transition-colors duration-hover hover:text-ink -outline-offset-2 data-[state=active]:border-ink data-[state=active]:font-medium data-[state=active]:text-ink"
            >
              {tab.label}
              {tab.count !== undefined && <span className="figures rounded-1 bg-hover px-1 text-2xs text-ink-3">{tab.count}</span>}
            </Radix.Trigger>
          ))}
        </Radix.List>
        {end && <div className="flex shrink-0 items-center gap-2 text-xs">{end}</div>}
      </div>
      {tabs.map((tab) => (
        <Radix.Content key={tab.value} value={tab.value} className={cx('min-h-0 flex-1', contentClassName)}>
          {tab.content}
        </Radix.Content>
      ))}
    </Radix.Root>
  )
}
