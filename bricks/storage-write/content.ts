import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { badInput, canonicalJson, Fault, type Value } from '../kit'
import type { StorageWriteConfig } from './config'

/** The size limit of stored content, in bytes. */
export const MAX_BYTES = 1_048_576

/** Returns the text to store, which is identical on every committee member. @throws {Fault} `bad_input`, `content_too_large`. */
export function contentOf({ content }: Pick<StorageWriteConfig, 'content'>, value: Value, maxBytes = MAX_BYTES): string {
  if (content === 'text' && typeof value !== 'string') throw badInput('value', 'it is not a text')
  const text = content === 'text' && typeof value === 'string' ? value : canonicalJson(value)
  const bytes = utf8ToBytes(text).length
  if (bytes > maxBytes)
    throw new Fault('content_too_large', `The content has ${bytes} bytes; ${maxBytes} can be stored.`, {
      remedy: 'Select only the part that you need to store.',
    })
  return text
}

/** Returns the media type of the stored text. */
export const contentTypeOf = ({ content }: Pick<StorageWriteConfig, 'content'>): string =>
  content === 'json' ? 'application/json' : 'text/plain; charset=utf-8'

/** SHA-256 of a text’s UTF-8 bytes, in 0x-hex. */
export const contentHash = (text: string): string => `0x${bytesToHex(sha256(utf8ToBytes(text)))}`

/** The values of the placeholders in an object’s URL. */
export interface PlaceholderValues {
  run: string
  deployment: string
  nowMs: number
}

const PLACEHOLDER = /(?:\{\{|%7B%7B)\s*(\w+)\s*(?:\}\}|%7D%7D)/gi

/** Returns the names of a URL’s unknown placeholders. */
export const unknownPlaceholders = (url: string): string[] =>
  [...url.matchAll(PLACEHOLDER)].map(([, name = '']) => name).filter((name) => !['run', 'deployment', 'time'].includes(name))

/** Whether all runs of a deployment store under the same address. */
export const isFixedAddress = (url: string): boolean => [...url.matchAll(PLACEHOLDER)].every(([, name]) => name === 'deployment')

/** Fills in a URL’s placeholders. `{{time}}` is the median observation time, such as 2026-11-22T20-15-00Z. */
export function addressOf(url: string, { run, deployment, nowMs }: PlaceholderValues): string {
  const time = new Date(nowMs)
    .toISOString()
    .replace(/\.\d{3}/, '')
    .replaceAll(':', '-')
  const placeholderValues: Record<string, string> = { run, deployment, time }
  return url.replace(PLACEHOLDER, (whole, name: string) =>
    Object.hasOwn(placeholderValues, name) ? (placeholderValues[name] ?? whole) : whole,
  )
}
