import { Fault } from '../fault'
import type { Host, HttpReply, HttpRequest } from '../host'
import { hostOf } from '../http/host-of'
import { type Json, parseLossless } from '../json/json'
import { isJsonObject, type JsonObject } from '../json/json-fields'
import { sendRequest } from '../messages/send-request'
import { parseUrl } from '../standards/url/url'
import type { ItemTag } from './data-item'
import type { StoreSettings } from './store-settings'

/** The largest reply to an upload that is read. */
export const MAX_REPLY_BYTES = 65_536

/** A document to store. */
export interface Upload {
  text: string
  contentType: string
  /** The file name in a pinning service’s lists: letters, digits, dots and dashes. It is not part of the CID. */
  name: string
  /** The tags of an Arweave item. They are part of its id. */
  tags: readonly ItemTag[]
  timeoutMs: number
}

/** A document that a storage service has confirmed. */
export interface StoredDocument {
  /** `ipfs://CID` or `ar://ID`. */
  uri: string
  /** The SHA-256 hash of its bytes, in 0x-hex. */
  sha256: string
  /** The gateway from the settings, and the document’s link there. Absent if there is no gateway. */
  gateway?: string
  url?: string
}

/** What every service’s upload works with. `hash` is the SHA-256 hash of `bytes`, in hex. */
export interface UploadContext {
  http: Host['http']
  settings: StoreSettings
  upload: Upload
  bytes: Uint8Array
  hash: string
}

/** Sends one request of an upload, and returns its reply if that reports no error. */
export async function sendUploadRequest(
  { http, upload }: UploadContext,
  request: Pick<HttpRequest, 'method' | 'url' | 'headers' | 'body' | 'bodyEncoding' | 'sign' | 'dataItem'>,
): Promise<HttpReply> {
  const options = { rawBody: true, repeatOnRedirect: true, timeoutMs: upload.timeoutMs, maxBytes: MAX_REPLY_BYTES }
  return (await sendRequest(http, { ...request, ...options }, { code: 'receiver_refused', rejectsHtml: true })).reply
}

/** Appends a route to a service’s URL. The URL may already end in the start of that route, such as `/api/v0`. */
export function appendRoute(base: string, route: string): string {
  const { origin, pathname } = parseUrl(base)
  const baseSegments = pathname.split('/').filter(Boolean)
  const routeSegments = route.split('/')
  const from = baseSegments.findIndex((_, start) => baseSegments.slice(start).every((part, at) => part === routeSegments[at]))
  return [origin, ...(from < 0 ? baseSegments : baseSegments.slice(0, from)), ...routeSegments].join('/')
}

/** Returns the JSON object in a text, or an empty one. */
export function toJsonObject(source: Json | undefined): JsonObject {
  try {
    const json = typeof source === 'string' ? parseLossless(source) : (source ?? null)
    return isJsonObject(json) ? json : {}
  } catch {
    return {}
  }
}

/** Builds the fault for a reply that has a success status, but does not confirm the upload. It is retried. */
export const unconfirmedFault = (url: string, { status }: HttpReply, what: string): Fault =>
  new Fault('storage_unconfirmed', `${hostOf(url)} responded with ${status}, but ${what}.`, {
    remedy: 'If the error persists, check that the URL is the service’s upload API, and that the right service is selected.',
    retry: true,
  })

/** Builds the fault for a service that reports another id than that of the content. */
export function mismatchFault(url: string, reported: string, expected: string | undefined): Fault {
  const difference = expected === undefined ? 'which does not match the content' : `but ${expected} was expected`
  return new Fault('storage_mismatch', `${hostOf(url)} reported the id ${reported.slice(0, 100)}, ${difference}.`, {
    remedy: 'The service changed the content, or stored it in another layout. Use another service.',
  })
}
