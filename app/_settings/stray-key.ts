import { disorderOf, keyIn } from '@/bricks/kit'

const UUID = /[0-9a-f]{8}(?:[-_][0-9a-f]{4}){3}[-_][0-9a-f]{12}/i
/** Services give their customers random names too; a domain or a port tells those from keys. */
const HOST = /(?:\.(?:[a-z]{2,14}|xn--[\w-]+)|:\d{1,5}|\])$/i

/** The field for the name changes capitals and dashes. */
const bare = (text: string) => text.toLowerCase().replace(/[\s_-]/g, '')

const looksLikeKey = (text: string): boolean =>
  keyIn('', text) !== undefined ||
  UUID.test(text) ||
  text.split(/[^a-z0-9]+/i).some((word) => word.length >= 28 || (word.length >= 8 && disorderOf(word) >= 5))

/** Whether what is meant as a name or as hosts, which others get to see, holds the secret’s value or what looks like a key. */
export function holdsKey(field: 'name' | 'hosts', text: string, value: string): boolean {
  if (bare(value).length >= 8 && bare(text).includes(bare(value))) return true
  if (field === 'name') return looksLikeKey(text)
  return text.split(/[\s,/]+/).some((host) => !HOST.test(host) && looksLikeKey(host))
}
