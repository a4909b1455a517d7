import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { CID } from 'multiformats/cid'
import * as raw from 'multiformats/codecs/raw'
import { create } from 'multiformats/hashes/digest'
import { canonicalJson, Fault } from '../../../bricks/kit'
import type { Compiled } from '../compile/plan'
import { BUNDLE_FORMAT, type Bundle, type BundleContent, type BundleId, bundleSchema } from './bundle'
import { requireKnown, UnknownPart } from './unknown-parts'

const SHA2_256 = 0x12

/** The content id (CIDv1, raw, sha-256) of UTF-8 text. */
export function contentId(text: string): string {
  return CID.create(1, raw.code, create(SHA2_256, sha256(utf8ToBytes(text)))).toString()
}

/** Serialises a compiled graph to canonical bytes, and computes their content id. */
export function makeBundle({ plan, types, permissions, limits, settlements }: Compiled): Bundle {
  const content = bundleSchema.parse({ format: BUNDLE_FORMAT, plan, types, permissions, limits, settlements })
  return toBundle(content, canonicalJson(content))
}

function toBundle(content: BundleContent, text: string): Bundle {
  return { id: contentId(text) as BundleId, digest: `0x${bytesToHex(sha256(utf8ToBytes(text)))}`, content, text }
}

/** Parses a bundle’s text. @throws {Fault} `bundle_altered` if the text is not canonical or does not match the id; `upgrade_needed`. */
export function readBundle(text: string, id?: string): Bundle {
  const altered = (what: string, cause?: unknown) =>
    new Fault('bundle_altered', what, {
      remedy: 'Compile the workflow again, or download the bundle from where its id was published.',
      cause,
    })
  let content: BundleContent
  try {
    content = requireKnown(bundleSchema, JSON.parse(text), 'the bundle')
  } catch (cause) {
    // No release accepts a text that differs from its id.
    if (cause instanceof UnknownPart && (id === undefined || id === contentId(text))) throw cause
    throw altered('The bundle is not in the format phat.bundle/1.', cause)
  }
  const bundle = toBundle(content, text)
  if (canonicalJson(content) !== text) throw altered('The bundle’s text is not in canonical form.')
  if (id !== undefined && bundle.id !== id) throw altered(`The bundle’s text has the id ${bundle.id}, not ${id}.`)
  return bundle
}
