import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { codeGroups } from '../codes'
import { movedPageHref, movedSectionsOf } from './moved-sections'
import moved from './moved-sections.json'
import { hrefOf, manualPages, pageFileOf } from './pages'
import { readPage } from './read-page'

/** Each line has a page that was published, and the anchors that it had. Links to them exist outside this repository. */
const published = readFileSync(new URL('published-anchors.txt', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => line.split(' '))

const places = manualPages.flatMap(({ id }) => {
  const { sections } = readPage(readFileSync(`docs/${pageFileOf(id)}`, 'utf8'), { hrefOf, pictureOf: () => undefined })
  return [`/docs/${id}`, ...sections.map((section) => `/docs/${id}#${section.id}`)]
})
places.push(...codeGroups.flatMap(({ codes }) => Object.keys(codes).map((code) => `/docs/errors#${code}`)))

/** Follows a link as a browser does: the server’s redirect, which keeps the fragment, and then the page’s. */
function follow(page: string, anchor = ''): string {
  const { pathname, searchParams } = new URL(movedPageHref(page) ?? `/docs/${page}`, 'http://localhost')
  const current = manualPages.find(({ id }) => pathname === `/docs/${id}`)
  const href = current && movedSectionsOf(current.id, searchParams.get('from') ?? undefined)[`#${anchor}`]
  return href ?? `/docs/${page}${anchor && `#${anchor}`}`
}

test('every published page and anchor leads to a page or a heading', () => {
  const links = published.flatMap(([page = '', ...anchors]) => ['', ...anchors].map((anchor) => follow(page, anchor)))
  expect(links.filter((href) => !places.includes(href))).toEqual([])
})

test('no redirect hides a page or a heading', () => {
  const sources = Object.entries(moved).flatMap(([page, anchors]) =>
    Object.keys(anchors).map((anchor) => `/docs/${page}${anchor && `#${anchor}`}`),
  )
  expect(sources.filter((href) => places.includes(href))).toEqual([])
})

test('a page gets only its own redirects, or those of the removed page that led to it', () => {
  expect(movedSectionsOf('limits')['#publishing-limits']).toBe('/docs/limits#archive-limits')
  expect(movedSectionsOf('install')['#storage']).toBeUndefined()
  expect(movedSectionsOf('install', 'operating')['#storage']).toBe('/docs/data-retention#how-long-runs-are-kept')
  for (const from of ['operating', 'monitoring', 'constructor', ''])
    expect(movedSectionsOf('limits', from)).toEqual(movedSectionsOf('limits'))
  expect(['limits', 'nowhere', 'constructor'].map(movedPageHref)).toEqual([undefined, undefined, undefined])
})
