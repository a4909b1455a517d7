import { looksLikeJob } from '@/engine/core'
import { looksLikeLink } from '../share/looks-like-link'

/** What the field that starts a workflow has been given. */
export type InputKind = 'job' | 'link' | 'workflow' | 'url' | 'address' | 'sentence'

/** Tells what a text is from its shape alone. A URL and an address count only by themselves, so a sentence may contain them. */
export function kindOfInput(input: string): InputKind {
  const text = input.trim()
  if (looksLikeJob(text)) return 'job'
  if (looksLikeLink(text)) return 'link'
  if (text.startsWith('{') || text.includes('phat.graph/')) return 'workflow'
  if (/^https?:\/\/\S+$/i.test(text)) return 'url'
  return /^0x[0-9a-f]+$/i.test(text) ? 'address' : 'sentence'
}
