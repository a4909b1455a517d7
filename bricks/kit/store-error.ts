/** An error response of an S3-compatible object store: the store’s own message, and a remedy if the error code is known. */
export interface StoreError {
  detail: string
  remedy: string | undefined
}

const elementText = (xml: string, name: string): string =>
  (new RegExp(`<${name}>([^<]{0,2000})</${name}>`).exec(xml)?.[1] ?? '')
    .replace(/&(lt|gt|quot|apos|#39|amp);/g, (_, entity: string) => XML_ENTITIES[entity] ?? '')
    .replace(/\s+/g, ' ')
    .trim()

const XML_ENTITIES: Readonly<Record<string, string>> = { lt: '<', gt: '>', quot: '"', apos: "'", '#39': "'", amp: '&' }

/** Remedies by Amazon S3 error code. Other S3-compatible stores use the same codes. */
const REMEDIES: Readonly<Record<string, (xml: string) => string>> = {
  AccessDenied: () =>
    'The key may not do this, the object is not public, or a presigned link has expired. Look at the rights of the key and the bucket.',
  AuthorizationHeaderMalformed: (xml) =>
    elementText(xml, 'Region') === '' ? 'Check “Region” and “Access key”.' : `Set “Region” to ${elementText(xml, 'Region')}.`,
  ExpiredToken: () => 'The key was given out for a time, which is over. Keep a new one under Settings, Secrets.',
  InvalidAccessKeyId: () => 'The store does not know the access key. Compare it, and the address, with where the key was made.',
  NoSuchBucket: () => 'Check the bucket’s name in the address.',
  NoSuchKey: () => 'Check the object’s name in the address: capitals count.',
  PermanentRedirect: (xml) =>
    `Use the address of the bucket’s own region${elementText(xml, 'Endpoint') === '' ? '' : `: ${elementText(xml, 'Endpoint')}`}.`,
  RequestTimeTooSkewed: (xml) =>
    `Set the clock of the machine that the worker runs on${elementText(xml, 'ServerTime') === '' ? '' : `: the store’s says ${elementText(xml, 'ServerTime')}`}.`,
  SignatureDoesNotMatch: () => 'The secret key is not that of the access key. Copy it anew, without spaces or line ends.',
}

/** Parses the XML error document of an S3-compatible store. Returns undefined for any other response body. */
export function storeError(body: string): StoreError | undefined {
  if (!/^\s*(?:<\?xml[^>]{0,200}\?>\s*)?<Error[\s>]/.test(body)) return undefined
  const code = elementText(body, 'Code')
  if (code === '') return undefined
  const message = elementText(body, 'Message')
  const remedy = Object.hasOwn(REMEDIES, code) ? REMEDIES[code]?.(body) : undefined
  return { detail: message === '' ? code : `${code}: ${message.slice(0, 200)}`, remedy }
}
