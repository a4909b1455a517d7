import type { ReactNode } from 'react'
import { DocsNav } from '../../_features/docs/docs-nav'
import { DocsSearch } from '../../_features/docs/search/docs-search'

/** The layout of the docs: a sidebar with the search and the navigation, or only the search on narrow screens. */
export default function DocsLayout({ children }: { children: ReactNode }) {
  return (
    <div className="flex flex-1 flex-col xl:flex-row">
      {/* Scroll anchoring must follow the text, so that a linked section stays in place when a lazy panel above it grows. */}
      <div className="border-line px-4 pt-4 [overflow-anchor:none] md:px-6 xl:w-palette xl:shrink-0 xl:border-r xl:px-3 xl:pt-0">
        <div className="flex flex-col gap-4 xl:sticky xl:top-topbar xl:max-h-[calc(100dvh-var(--size-topbar))] xl:py-4">
          <DocsSearch />
          <DocsNav className="-m-1 min-h-0 overflow-y-auto p-1 max-xl:hidden" />
        </div>
      </div>
      <div className="flex min-w-0 flex-1 flex-col">{children}</div>
    </div>
  )
}
