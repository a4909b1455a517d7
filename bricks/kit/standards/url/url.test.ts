import fc from 'fast-check'
import { expect, test } from 'vitest'
import * as z from 'zod'
import { httpUrl } from './http-url'
import { formatQuery, parseQuery } from './query'
import { parseUrl, tryParseUrl, withPath, withQuery } from './url'

const BASE = 'https://a.example/b/c?d#e'
const textOf = (...parts: string[]) => fc.string({ unit: fc.constantFrom(...parts), maxLength: 8 })

test.each([
  ['https://a.example/chart/^GSPC?^', 'https://a.example/chart/%5EGSPC?^'],
  ['https://a.example/x/.a/../b', 'https://a.example/x/b'],
  ['https://STRAẞE.example', 'https://xn--strae-oqa.example/'],
])('reads %s as Node.js 24 does', (text, href) => {
  expect(parseUrl(text).href).toBe(href)
})

test('agrees with the host on the inputs for which all supported hosts agree', () => {
  const starts = fc.constantFrom('', '/', '//', 'https:', ' HTTP://', 'http://a/')
  const texts = textOf(...'//\\?#@=& \t"\'{|é0', '/..', '/%2E', '%41', '0:443')
  const property = fc.property(starts, texts, (start, text) => {
    // Node.js 20 and 22 miss dot segments after a name that starts with a dot.
    const [path = ''] = `/${text.replaceAll('\t', '')}`.split(/[?#]/)
    fc.pre(!(/\/\.(?!\.?(?:\/|$))/.test(path) && /\/\.\.?(?:\/|$)/.test(path)))
    expect(tryParseUrl(start + text, parseUrl(BASE))?.href).toBe(URL.parse(start + text, BASE)?.href)
    const expected = Object.assign(new URL(BASE), { pathname: text })
    expected.searchParams.set('d', text)
    expect(withQuery(withPath(parseUrl(BASE), text), [['d', text]]).href).toBe(expected.href)
  })
  fc.assert(property, { seed: 1, numRuns: 300 })
})

test('gives the host that the HTTP client finds when it parses the origin again', () => {
  const groups = fc.array(fc.constantFrom('', '0', '0', '0F', '10', '192.0.2.1'), { maxLength: 9 })
  const hosts = fc.oneof(
    textOf(...'..。018１a@\\', '0x', '255', '%31', ':80'),
    groups.map((all) => `[${all.join(':')}]`),
  )
  const property = fc.property(hosts, (host) => {
    const url = tryParseUrl(`http://${host}`)
    expect(url?.host).toBe(URL.parse(`http://${host}`)?.host)
    expect(url && new URL(url.origin).host).toBe(url?.host)
  })
  fc.assert(property, { seed: 1, numRuns: 300 })
})

test.each([
  ['?a=1+2&&b&c==~', 'a=1+2&b=&c=%3D%7E'],
  ['a=100%é', 'a=100%25%C3%A9'],
  ['a=%%41é', 'a=%25A%EF%BF%BD'],
])('reads the form %s as earlier releases did', (text, written) => {
  expect(formatQuery(parseQuery(text))).toBe(written)
})

test('a URL setting gives the values and the JSON Schema that bundles and forms had', () => {
  const [own, earlier] = [httpUrl('No.').max(20), z.url({ protocol: /^https?$/, error: 'No.' }).max(20)]
  const outcome = ({ data, error }) => data ?? error.issues.map(({ code, format, message }) => [code, format, message])
  for (const value of ['\u00a0 HTTPS://a.exa\nmple/  ', 'http:a.example', 'ftp://a.example', 'https://a b', '', 5, BASE])
    expect(outcome(own.safeParse(value))).toEqual(outcome(earlier.safeParse(value)))
  expect(z.toJSONSchema(own)).toEqual(z.toJSONSchema(earlier))
})
