import httpFetch from '../../../bricks/http-fetch'
import { keysInUrl } from '../../../bricks/kit/http/plaintext-key'
import type { GraphNode } from '../../workflow/graph/graph'
import { UsageError } from '../command'

/** Hides in a text the API keys that a URL contains. */
export const maskKeys = (text: string, url: string): string =>
  keysInUrl(url, 'url').reduce((masked, { fix }) => {
    const place = fix && 'secret' in fix ? fix.secret : undefined
    // The character before the key keeps a short key from matching elsewhere.
    return place ? masked.replaceAll(url.slice(place.from - 1, place.to), `${url[place.from - 1]}***`) : masked
  }, text)

/** Refuses a source for which the compiler would report `plain_key`. @throws {UsageError} */
export function refusePlainKeys(request: GraphNode['config']): void {
  const { data: config } = httpFetch.config.safeParse(request)
  const issues = config ? httpFetch.check?.({ config, inputs: {} }) : []
  const path = issues?.find(({ code }) => code === 'plain_key')?.path
  if (path === undefined) return
  const name = String(request.url)
  const place =
    path === 'url' ? 'The URL' : `The ${path.startsWith('headers.') ? 'header' : 'setting'} “${path.replace('headers.', '')}” of`
  throw new UsageError(
    `${place} ${maskKeys(name, name)} has a key that anyone could read in the workflow, so nothing was written. Write {secret:NAME} in its place, and put the key in the environment variable PHAT_SECRET_NAME.`,
  )
}
