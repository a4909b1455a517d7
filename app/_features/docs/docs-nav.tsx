'use client'
import { ChevronRight } from 'lucide-react'
import { usePathname } from 'next/navigation'
import { HoverPrefetchLink } from '@/app/_ui/controls/hover-prefetch-link'
import { cx } from '@/app/_ui/cx'
import { isCurrent } from '@/app/_ui/layout/nav'
import { referenceGroups } from './manual/reference-pages'
import { taskGroups } from './manual/task-pages'
import { docsTexts } from './texts'

const GROUP_TITLE = 'px-2 pb-1 font-medium text-2xs text-ink-3'
const ROW = 'flex min-h-control items-center rounded-2 px-2 py-1 text-sm transition-colors duration-hover'
const IDLE_ROW = 'text-ink-2 hover:bg-hover hover:text-ink'

/** The sidebar navigation. It lists every task page, and opens only the reference subject of the current page. */
export function DocsNav({ className }: { className?: string }) {
  const pathname = usePathname()
  return (
    <nav aria-label={docsTexts.title} className={cx('flex flex-col gap-4', className)}>
      {taskGroups.map(({ title, pages }) => (
        <div key={title}>
          <p className={GROUP_TITLE}>{title}</p>
          <PageLinks pages={pages} pathname={pathname} />
        </div>
      ))}
      <div>
        <p className={GROUP_TITLE}>{docsTexts.reference}</p>
        {referenceGroups.map(({ title, pages }) => (
          <details key={title} open={pages.some(({ id }) => isCurrent(`/docs/${id}`, pathname))} className="group">
            <summary className={cx(ROW, IDLE_ROW, 'cursor-pointer list-none justify-between [&::-webkit-details-marker]:hidden')}>
              {title}
              <ChevronRight size={14} aria-hidden="true" className="shrink-0 text-ink-3 group-open:rotate-90" />
            </summary>
            <PageLinks pages={pages} pathname={pathname} className="ml-2 border-line border-l pl-1" />
          </details>
        ))}
      </div>
    </nav>
  )
}

interface PageLinksProps {
  pages: readonly { id: string; title: string }[]
  pathname: string
  className?: string
}

function PageLinks({ pages, pathname, className }: PageLinksProps) {
  return (
    <ul className={className}>
      {pages.map(({ id, title }) => {
        const href = `/docs/${id}`
        const current = isCurrent(href, pathname)
        return (
          <li key={id}>
            <HoverPrefetchLink
              href={href}
              ref={current ? scrollIntoView : undefined}
              aria-current={current ? 'page' : undefined}
              className={cx(ROW, current ? 'bg-hover font-medium text-ink' : IDLE_ROW)}
            >
              {title}
            </HoverPrefetchLink>
          </li>
        )
      })}
    </ul>
  )
}

/** Scrolls the sidebar to the current page’s link. `Element.scrollIntoView` would also move the page away from a linked section. */
function scrollIntoView(link: HTMLAnchorElement | null) {
  const nav = link?.closest('nav')
  if (!link || !nav) return
  const offset = link.getBoundingClientRect().top - nav.getBoundingClientRect().top
  const isVisible = offset >= 0 && offset + link.offsetHeight <= nav.clientHeight
  if (!isVisible) nav.scrollTop += offset - nav.clientHeight / 2
}
