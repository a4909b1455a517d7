import { ArrowRight } from 'lucide-react'
import type { Metadata } from 'next'
import { referenceGroups } from '../../_features/docs/manual/reference-pages'
import { taskGroups } from '../../_features/docs/manual/task-pages'
import { docsTexts } from '../../_features/docs/texts'
import { BrickTile } from '../../_graph/marks/brick-icon'
import { HoverPrefetchLink } from '../../_ui/controls/hover-prefetch-link'
import { Card } from '../../_ui/layout/card'
import { PageBody } from '../../_ui/layout/page-body'
import { PageHeader } from '../../_ui/layout/page-header'

export const metadata: Metadata = { title: docsTexts.title, description: docsTexts.lead }

export default function DocsPage() {
  const { words, next } = docsTexts
  return (
    <PageBody>
      <PageHeader title={docsTexts.title} text={docsTexts.lead} />
      {taskGroups.map(({ title, pages }) => (
        <section key={title} aria-label={title} className="flex flex-col gap-2">
          <h2 className="font-strong text-md">{title}</h2>
          <ul className="grid gap-4 sm:grid-cols-2 xl:grid-cols-4">
            {pages.map((page) => (
              <li key={page.id}>
                <HoverPrefetchLink
                  href={`/docs/${page.id}`}
                  className="group flex h-full items-start gap-3 rounded-3 border border-line bg-panel p-4 transition-colors duration-hover hover:border-line-strong hover:bg-raised"
                >
                  <BrickTile name={page.icon} />
                  <span className="min-w-0 flex-1">
                    <span className="block font-strong text-sm">{page.title}</span>
                    <span className="mt-0.5 block text-ink-3 text-xs">{page.text}</span>
                  </span>
                  <ArrowRight size={14} aria-hidden="true" className="mt-0.5 shrink-0 text-ink-3 group-hover:text-ink" />
                </HoverPrefetchLink>
              </li>
            ))}
          </ul>
        </section>
      ))}
      <section aria-label={docsTexts.reference} className="flex flex-col gap-2">
        <h2 className="font-strong text-md">{docsTexts.reference}</h2>
        <div className="gap-4 rounded-3 border border-line bg-panel p-4 pb-0 sm:columns-2 xl:columns-4">
          {referenceGroups.map(({ title, pages }) => (
            <div key={title} className="break-inside-avoid pb-4">
              <h3 className="pb-1 font-strong text-sm">{title}</h3>
              <ul>
                {pages.map((page) => (
                  <li key={page.id}>
                    <HoverPrefetchLink
                      href={`/docs/${page.id}`}
                      title={page.text}
                      className="block py-1 text-ink-2 text-sm hover:text-accent"
                    >
                      {page.title}
                    </HoverPrefetchLink>
                  </li>
                ))}
              </ul>
            </div>
          ))}
        </div>
      </section>
      <div className="grid items-start gap-4 lg:grid-cols-[minmax(0,1fr)_var(--size-facts)]">
        <Card title={words.title} hint={words.hint} flush>
          <dl>
            {words.list.map(([word, meaning]) => (
              <div key={word} className="grid gap-x-4 border-line border-t px-4 py-2 text-xs sm:grid-cols-[7rem_1fr]">
                <dt className="font-medium">{word}</dt>
                <dd className="text-ink-2">{meaning}</dd>
              </div>
            ))}
          </dl>
        </Card>
        <Card title={next.title}>
          <ol className="flex flex-col gap-3 text-xs">
            {next.steps.map(([step, text], index) => (
              <li key={step} className="flex gap-3">
                <span className="figures flex size-5 shrink-0 items-center justify-center rounded-1 bg-hover text-2xs text-ink-3">
                  {index + 1}
                </span>
                <span className="text-ink-2">
                  <span className="font-medium text-ink">{step}. </span>
                  {text}
                </span>
              </li>
            ))}
          </ol>
        </Card>
      </div>
    </PageBody>
  )
}
