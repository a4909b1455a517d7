import type { Host, PortValues } from '../../../bricks/kit'
import { charsetThatDependedOnHost } from '../../../bricks/kit/standards/encoding/older-decoders'
import { hostsDiffer } from '../../../bricks/kit/standards/older-hosts'
import { pathDependedOnHost, urlDependedOnHost } from '../../../bricks/kit/standards/url/older-urls'

const hasAffectedUrl = (setting: unknown): boolean =>
  typeof setting === 'string'
    ? urlDependedOnHost(setting)
    : typeof setting === 'object' && Object.values(setting ?? {}).some(hasAffectedUrl)

/** Warns if earlier releases sent a step’s requests to different URLs on different versions of Node.js. */
export function warnOfUrls(config: unknown, { path }: PortValues, explain: (reason: string) => void): void {
  if (hasAffectedUrl(config) || (typeof path === 'string' && pathDependedOnHost(`/${path}`)))
    explain(hostsDiffer('A URL with “^”, “ẞ” or a dot segment'))
}

/** Wraps a step’s HTTP client to warn once of a response that earlier releases decoded differently on different versions of Node.js. */
export function withCharsetWarning(http: Host['http'], explain: (reason: string) => void): Host['http'] {
  let charset: string | undefined
  return {
    async request(request) {
      const reply = await http.request(request)
      if (charset) return reply
      charset = charsetThatDependedOnHost(request, reply)
      if (charset) explain(hostsDiffer(`This response in ${charset}`))
      return reply
    },
  }
}
