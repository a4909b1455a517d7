import type { Metadata } from 'next'
import { notFound, permanentRedirect } from 'next/navigation'
import { loadPageData } from '@/app/_server/load-server'
import { Contents } from '../../../_features/docs/manual/contents'
import { MovedSectionRedirect } from '../../../_features/docs/manual/moved-section-redirect'
import { movedPageHref, movedSectionsOf } from '../../../_features/docs/manual/moved-sections'
import { manualPages } from '../../../_features/docs/manual/pages'
import { PrevNextLinks } from '../../../_features/docs/manual/prev-next-links'
import { docsTexts } from '../../../_features/docs/texts'
import { Blocks } from '../../../_ui/display/markdown-view'
import { PageHeader } from '../../../_ui/layout/page-header'

interface Props {
  params: Promise<{ page: string }>
  searchParams: Promise<{ from?: string | string[] }>
}

const find = async ({ params }: Props) => {
  const { page } = await params
  const moved = movedPageHref(page)
  if (moved !== undefined) permanentRedirect(moved)
  return manualPages.find(({ id }) => id === page) ?? notFound()
}

export async function generateMetadata(props: Props): Promise<Metadata> {
  const { title, text } = await find(props)
  return { title, description: text }
}

export default async function Page(props: Props) {
  const { id } = await find(props)
  const { from } = await props.searchParams
  const { title, tokens, sections } = await (await loadPageData()).readManual(id)
  return (
    <div className="mx-auto grid w-full grid-cols-1 gap-x-10 gap-y-4 p-4 md:p-6 xl:grid-cols-[minmax(0,50rem)_12rem] xl:justify-center">
      <PageHeader crumbs={[{ label: docsTexts.title, href: '/docs' }, { label: title }]} title={title} />
      <div className="xl:col-start-2 xl:row-span-2 xl:row-start-1">
        {sections.length > 0 && (
          <Contents sections={sections.map(({ id: anchor, title: name, depth }) => ({ id: anchor, title: name, depth }))} />
        )}
      </div>
      <article className="flex min-w-0 flex-col gap-3 text-md leading-[1.6]">
        <Blocks tokens={tokens} />
        <PrevNextLinks id={id} />
        <MovedSectionRedirect hrefs={movedSectionsOf(id, from?.toString())} />
      </article>
    </div>
  )
}
