import { keysInFields, keysInUrl } from '../../../bricks/kit/http/plaintext-key'
import { UsageError } from '../command'
import type { SourceArgument } from './read-arguments'

/** Hides in a text the API keys that a URL contains. */
export const maskKeys = (text: string, url: string): string =>
  keysInUrl(url, 'url').reduce((masked, { fix }) => {
    const place = fix && 'secret' in fix ? fix.secret : undefined
    // The character before the key keeps a short key from matching elsewhere.
    return place ? masked.replaceAll(url.slice(place.from - 1, place.to), `${url[place.from - 1]}***`) : masked
  }, text)

/** Refuses a source for which the compiler would report `plain_key`. @throws {UsageError} */
export function refusePlainKeys({ name, headers }: SourceArgument): void {
  const [issue] = [...keysInUrl(name, 'url'), ...keysInFields(headers, 'headers', true)]
  if (!issue) return
  const place = issue.path === 'url' ? 'The URL' : `The header “${issue.path?.replace('headers.', '')}” of`
  throw new UsageError(
    `${place} ${maskKeys(name, name)} has a key that anyone could read in the workflow, so nothing was written. Write {secret:NAME} in its place, and put the key in the environment variable PHAT_SECRET_NAME.`,
  )
}
