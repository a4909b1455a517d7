import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import * as z from 'zod'
import { canonicalJson } from '../../../bricks/kit'
import type { GraphNode } from './graph'

const part = z.json().catch(null)
const identity = z.object({ request: z.object({ url: z.string(), query: part, body: part, form: part }), confirmed: z.json() })

/**
 * Returns the key in `meta.samples` of an entry of a Sources brick, or of a confirmed source that will become one. It is a hash of what is
 * requested and read, so the sample follows its source through renaming, reordering and merging.
 */
export function sampleKeyOf(source: { request: unknown; confirmed: unknown }): string {
  const text = canonicalJson(identity.safeParse(JSON.parse(JSON.stringify(source))).data ?? null)
  return `source-${bytesToHex(sha256(utf8ToBytes(text))).slice(0, 16)}`
}

/** Returns the keys in `meta.samples` that a brick may have: its id if it is a confirmed reader, or one for each source in its list. */
export function sampleKeysOf({ id, config: { confirmed, sources } }: Pick<GraphNode, 'id' | 'config'>): string[] {
  if (confirmed !== undefined) return [id]
  return (Array.isArray(sources) ? sources : []).flatMap((entry) => identity.safeParse(entry).data ?? []).map(sampleKeyOf)
}
