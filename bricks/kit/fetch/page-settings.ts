import * as z from 'zod'
import { joinSettings } from '../http/join-pages'

const path = () => z.string().max(2000).optional()

const itemsPath = path().meta({
  title: 'Items path',
  widget: 'path',
  placeholder: '$.items',
  description: 'The path of the list in each page. The lists of all pages are concatenated.',
  advanced: true,
})
const endCursor = z.string().max(200).optional().meta({
  title: 'End cursor',
  widget: 'text',
  description: 'The value at “Next page path” that marks the last page, such as LTE= or -1.',
  advanced: true,
})
const limits = {
  maxPages: z.int().min(1).max(20).optional().meta({
    title: 'Max pages',
    widget: 'number',
    unit: 'pages',
    placeholder: '5',
    advanced: true,
  }),
  morePages: z.enum(['fail', 'stop']).optional().meta({
    title: 'At the page limit',
    widget: 'select',
    placeholder: 'fail',
    description: 'If the list continues after “Max pages”: fail, or stop and output the partial list.',
    advanced: true,
  }),
  ...joinSettings(),
}

/** The pagination settings. */
export const pageSettings = {
  pages: z
    .enum(['one', 'number', 'offset', 'cursor', 'link', 'header'])
    .optional()
    .meta({
      title: 'Pagination',
      widget: 'select',
      placeholder: 'one',
      names: {
        one: 'none',
        number: 'by page number',
        offset: 'by offset',
        cursor: 'by cursor',
        link: 'by link in the response',
        header: 'by Link header',
      },
      description: 'How to request the next page of a list.',
      advanced: true,
    }),
  itemsPath,
  nextPath: path().meta({
    title: 'Next page path',
    widget: 'path',
    placeholder: '$.next',
    description: 'The path of the next cursor or link in the response.',
    advanced: true,
  }),
  endCursor,
  pageParam: z.string().max(100).optional().meta({
    title: 'Page parameter',
    widget: 'text',
    placeholder: 'page',
    description: 'The request parameter that carries the page number, offset or cursor.',
    advanced: true,
  }),
  pageIn: z
    .enum(['query', 'body'])
    .optional()
    .meta({
      title: 'Send parameter in',
      widget: 'select',
      placeholder: 'query',
      names: { query: 'the query', body: 'the body' },
      description: 'In a POST body, the parameter is a form field or a JSON field, such as variables.after.',
      advanced: true,
    }),
  firstPage: z.int().min(0).max(1_000_000).optional().meta({
    title: 'First page',
    widget: 'number',
    placeholder: '1',
    description: 'Page numbers start at 1 and offsets at 0 by default.',
    advanced: true,
  }),
  pageStep: z.int().min(1).max(1_000_000).optional().meta({
    title: 'Offset step',
    widget: 'number',
    placeholder: 'items received',
    description: 'Defaults to the number of items received.',
    advanced: true,
  }),
  totalPath: path().meta({
    title: 'Total count path',
    widget: 'path',
    placeholder: '$.total',
    description: 'The brick fails if the number of items differs from this total.',
    advanced: true,
  }),
  noNext: z
    .enum(['fail', 'whole'])
    .optional()
    .meta({
      title: 'If page 1 has no next page',
      widget: 'select',
      placeholder: 'fail',
      names: { fail: 'fail', whole: 'it is the whole list' },
      description: 'A wrong “Next page path” looks the same as a list with one page.',
      advanced: true,
    }),
  ...limits,
}

const inPages = { pages: ['number', 'offset', 'cursor', 'link', 'header'] }

/** The `settingConditions`: the pagination modes for which each setting applies. */
export const pagesConditions = {
  itemsPath: inPages,
  nextPath: { pages: ['cursor', 'link'] },
  endCursor: { pages: ['cursor', 'link'] },
  pageParam: { pages: ['number', 'offset', 'cursor'] },
  pageIn: { pages: ['number', 'offset', 'cursor'] },
  firstPage: { pages: ['number', 'offset'] },
  pageStep: { pages: ['offset'] },
  totalPath: inPages,
  noNext: { pages: ['cursor', 'link', 'header'] },
  maxPages: inPages,
  morePages: inPages,
  repeatedItems: inPages,
  statedTotal: inPages,
}

/** Whether a query parameter’s name suggests an item offset and not a page number. */
export const countsItems = (name: string): boolean => /offset|skip|^from$|^[$_]?start(?:[_-]?(?:at|from|index))?$/i.test(name)
