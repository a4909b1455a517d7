import { type ConfigIssue, type Host, type HttpRequest, hostOf } from '../kit'
import { sendRequest } from '../kit/messages/send-request'
import { parseUrl } from '../kit/standards/url/url'
import { MAX_REPLY_BYTES } from '../kit/storage/upload-request'
import type { StorageWriteConfig } from './config'
import { contentTypeOf, unknownPlaceholders } from './content'

type ObjectConfig = Pick<StorageWriteConfig, 'url' | 'content' | 'region' | 'accessKey' | 'secretKey' | 'timeoutMs'>

/** Uploads a text to an S3-compatible store. The placeholders in `config.url` must be filled in. Returns the line for the run’s page. */
export async function putObject(http: Host['http'], config: ObjectConfig, text: string): Promise<string> {
  const { url, region, accessKey, secretKey, timeoutMs } = config
  const request: HttpRequest = {
    method: 'PUT',
    url,
    headers: { 'content-type': contentTypeOf(config) },
    body: text,
    rawBody: true,
    repeatOnRedirect: true,
    timeoutMs,
    maxBytes: MAX_REPLY_BYTES,
    sign: { kind: 'aws4', region, accessKey, secretKey },
  }
  await sendRequest(http, request, { code: 'receiver_refused', rejectsHtml: true })
  return `Stored at ${hostOf(url)}${parseUrl(url).pathname}.`
}

/** Decodes a URL’s path. Returns undefined if its percent-encoding is invalid. */
function decodedPath(url: string): string | undefined {
  try {
    return decodeURI(parseUrl(url).pathname)
  } catch {
    return undefined
  }
}

/** Returns an object’s path for display. */
export const objectNameOf = (url: string): string => decodedPath(url) ?? parseUrl(url).pathname

/** Checks the percent-encoding and the placeholders of an object’s URL. */
export function checkObjectName(url: string): ConfigIssue[] {
  const issues: ConfigIssue[] = []
  if (decodedPath(url) === undefined)
    issues.push({ code: 'bad_object_name', path: 'url', message: 'The path contains invalid percent-encoding. Write a literal % as %25.' })
  const [unknown] = unknownPlaceholders(url)
  if (unknown !== undefined)
    issues.push({
      code: 'unknown_place',
      path: 'url',
      message: `{{${unknown}}} is not a known placeholder. Use {{run}}, {{deployment}} or {{time}}.`,
    })
  return issues
}
