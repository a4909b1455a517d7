import { readShareLink } from '@/engine/core'
import { findSharePayload, tidyLink } from './tidy-link'

/**
 * What a link points at. A `payload` holds its graph. A `stored` graph and a `template` are looked up on this installation, and `path` is
 * the template’s page here. Any `other` page is known only to the installation at `host`.
 */
export type Link =
  | { kind: 'payload'; payload: string }
  | { kind: 'stored'; cid: string }
  | { kind: 'template'; slug: string; query: string; path: string }
  | { kind: 'other'; host: string }

const SLUG = /^[a-z0-9-]{1,80}$/
/** A saved workflow, a read-only link, and the pages of a deployment, a run, a proposal or a status. */
const OTHER_PAGE = /\/(?:link|(?:w|deployments|runs|approve|status)\/[\w-]+)$/

/** Reads a link of any installation. Only the end of its path counts, so its origin and base path do not matter and are never contacted. */
export function readLink(text: string): Link | undefined {
  const payload = findSharePayload(text)
  if (payload !== undefined) return { kind: 'payload', payload }
  const url = parseUrl(tidyLink(text))
  if (!url) return readShareLink(text)
  const { host, searchParams } = url
  const path = url.pathname.replace(/\/$/, '')
  // A visitor who was sent to the sign-in page may pass its address on.
  const next = searchParams.get('next')
  if (path.endsWith('/login') && next?.startsWith('/')) return readLink(url.origin + next + url.hash)
  const shared = readShareLink(url.origin + path + url.hash)
  if (shared) return shared
  const form = /\/templates\/([^/]+)$/.exec(path)?.[1]
  if (form && SLUG.test(form)) return { kind: 'template', slug: form, query: url.search.slice(1), path: `/templates/${form}${url.search}` }
  const slug = path.endsWith('/w/new') ? searchParams.get('template') : null
  if (slug && SLUG.test(slug)) {
    const query = searchParams.get('form')
    const editorQuery = new URLSearchParams({ template: slug, ...(query !== null && { form: query }) })
    return { kind: 'template', slug, query: query ?? '', path: `/w/new?${editorQuery}` }
  }
  // A share link that has lost its fragment, or part of it, is reported as damaged.
  if (path.endsWith('/s')) return { kind: 'payload', payload: url.hash.slice(1) }
  return OTHER_PAGE.test(path) ? { kind: 'other', host } : undefined
}

function parseUrl(text: string): URL | undefined {
  try {
    return /^https?:\/\/\S+$/i.test(text) ? new URL(text) : undefined
  } catch {
    return undefined
  }
}
