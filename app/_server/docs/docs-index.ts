import { lexer } from 'marked'
import { codeGroups } from '@/app/_docs/codes'
import { textOf } from '@/app/_docs/manual/read-page'
import type { Entry } from '@/app/_docs/search/search-docs'
import { bricks } from '@/bricks'
import { getBrick } from './bricks'
import { readManualPages } from './manual'

/** Everything that the search of the docs knows: sections of the manual, bricks, codes. */
export async function docsIndex(): Promise<Entry[]> {
  const [pages, helps] = await Promise.all([
    readManualPages(),
    Promise.all(bricks.map(({ id }) => getBrick({ params: { id }, query: undefined, body: undefined }))),
  ])
  return [
    ...pages.flatMap(({ id, title, lead, sections }): Entry[] => [
      { kind: 'manual', title, note: '', href: `/docs/${id}`, text: lead },
      ...sections.map((section) => ({
        kind: 'manual' as const,
        title: section.title,
        note: title,
        href: `/docs/${id}#${section.id}`,
        text: section.text,
      })),
    ]),
    ...helps.map(({ id, title, summary, readme }): Entry => {
      const [, ...help] = lexer(readme).filter(({ type }) => type !== 'space')
      return { kind: 'brick', title, note: id, href: `/docs/bricks/${id}`, text: [summary, ...help.map(textOf)].join(' ') }
    }),
    ...codeGroups.flatMap(({ codes }) =>
      Object.entries(codes).map(
        ([code, { title, cause, remedy }]): Entry => ({
          kind: 'code',
          title,
          note: code,
          href: `/docs/errors#${code}`,
          text: `${cause} ${remedy}`,
        }),
      ),
    ),
  ]
}
