import { domainToAscii } from './domain'

const FORBIDDEN = /[^!-~\x80-\uffff]|[#%/:<>?@[\\\]^|]/

/** Returns the canonical form of a URL’s domain or IP address, or undefined if it is invalid. */
export function parseHost(text: string): string | undefined {
  if (text.startsWith('[')) return text.endsWith(']') ? parseIpv6(text.slice(1, -1)) : undefined
  let decoded: string
  try {
    decoded = decodeURIComponent(text)
  } catch {
    return undefined
  }
  const domain = domainToAscii(decoded)
  if (!domain || FORBIDDEN.test(domain)) return undefined
  return /(?:^|\.)(?:\d+|0x[\da-f]*)\.?$/.test(domain) ? parseIpv4(domain) : domain
}

/** An address has up to four decimal, octal or hexadecimal numbers, of which the last fills the remaining bytes. */
function parseIpv4(text: string): string | undefined {
  const parts = text.replace(/\.$/, '').split('.')
  let address = 0
  for (const [at, part] of parts.entries()) {
    if (at > 3 || !/^(?:0x[\da-f]*|0[0-7]*|[1-9]\d*)$/.test(part)) return undefined
    const number = Number(part.replace(/^0x?/, (prefix) => (prefix === '0' ? '0o0' : '0x0')))
    const size = 256 ** (at === parts.length - 1 ? 4 - at : 1)
    if (number >= size) return undefined
    address = address * size + number
  }
  return [24, 16, 8, 0].map((shift) => (address >>> shift) & 255).join('.')
}

function parseIpv6(text: string): string | undefined {
  const inHex = text.replace(/:((\d+)\.(\d+)\.(\d+)\.(\d+))$/, (all, ipv4, a, b, c, d) =>
    parseIpv4(ipv4) === ipv4 ? `:${((a << 8) | b).toString(16)}:${((c << 8) | d).toString(16)}` : all,
  )
  const [head = [], tail, extra] = inHex.split('::').map((half) => (half ? half.split(':') : []))
  const groups = tail ? [...head, ...Array<string>(Math.max(1, 8 - head.length - tail.length)).fill('0'), ...tail] : head
  if (extra || groups.length !== 8 || !groups.every((group) => /^[\da-f]{1,4}$/i.test(group))) return undefined
  const full = groups.map((group) => Number.parseInt(group, 16).toString(16)).join(':')
  const [zeros] = full.match(/\b0(?::0)+/g)?.sort((a, b) => b.length - a.length) ?? []
  return `[${zeros ? full.replace(new RegExp(`(?:^|:)${zeros}:?`), '::') : full}]`
}
