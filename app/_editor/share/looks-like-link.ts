import { findSharePayload, tidyLink } from './tidy-link'

const PAGES = [
  /#v\d+\.\S*$/,
  /\/link#\S+$/,
  /\/login\?next=(\/|%2F)\S*$/,
  /\/s\/?(#\S*)?$/,
  /\/(s\/\w{20,}|(templates|w)\/[\w-]+|(deployments|runs|approve)\/0x[0-9a-f]{64})\/?([?#]\S*)?$/,
]

/**
 * Recognises a link to a workflow, custom brick or template without loading the code that reads one. It tells such a link from a source’s
 * URL, so it matches only the paths that the product hands out.
 */
export function looksLikeLink(text: string): boolean {
  if (findSharePayload(text) !== undefined) return true
  const url = /^https?:\/\/(\S*)$/i.exec(tidyLink(text))?.[1]
  return url !== undefined && PAGES.some((page) => page.test(url))
}
