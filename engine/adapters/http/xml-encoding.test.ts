import { once } from 'node:events'
import { createServer } from 'node:http'
import { Agent } from 'undici'
import { expect, it, onTestFinished } from 'vitest'
import { outsideRequestSchema } from '../../../app/_schemas/outside'
import httpFetch from '../../../bricks/http-fetch'
import type { HttpRequest } from '../../../bricks/kit'
import { runBrick } from '../../../bricks/kit/run-brick.fixture'
import { createHttpCache } from './cache'
import { exchange } from './exchange'

const xml = (encoding: string, text: string) => `<?xml version="1.0" encoding="${encoding}"?><name>${text}</name>`
const latin1 = (text: string) => Buffer.from(text, 'latin1')

/** Serves the bytes, and returns a function that fetches them with HTTP fetch. All fetches share one cache. */
async function serve(bytes: Buffer, contentType = 'application/xml') {
  const server = createServer((_, response) => response.setHeader('content-type', contentType).end(bytes))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const agent = new Agent()
  onTestFinished(async () => {
    await agent.destroy()
    server.close()
  })
  const clock = { nowMs: () => 0 }
  // The editor’s dry runs send each request through this schema, which drops the options that it does not know.
  const request = (one: HttpRequest) => exchange(outsideRequestSchema.parse(one), { agent, clock, maxRedirects: 0 })
  const http = createHttpCache(clock.nowMs).of('worker', { request })
  const url = `http://127.0.0.1:${server.address().port}/rates`
  return async (format = 'text') => (await runBrick(httpFetch, { config: { url, expect: format, maxAgeMs: 60_000 }, http })).outputs.text
}

it.each([
  ['ISO-8859-1', 'Z\xfcrich', 'Zürich'],
  ['windows-1251', '\xc5\xe2\xf0\xee', 'Евро'],
  ['windows-1252', '\x80', '€'],
  ['Shift_JIS', '\x89\x7e', '円'],
])('decodes XML as %s if only its declaration names that encoding', async (encoding, bytes, text) => {
  const fetch = await serve(latin1(xml(encoding, bytes)))
  expect(await fetch()).toBe(xml(encoding, text))
})

it('reads a declaration with single quotes and spaces, whatever the media type', async () => {
  const text = "\n<?xml version = '1.0'\n encoding = 'iso-8859-1' standalone='yes'?><a>ü</a>"
  expect(await (await serve(latin1(text), 'text/plain'))()).toBe(text)
})

it('decodes UTF-16 that has a declaration but no byte-order mark', async () => {
  const text = xml('UTF-16', 'Zürich')
  for (const bytes of [Buffer.from(text, 'utf16le'), Buffer.from(text, 'utf16le').swap16()]) expect(await (await serve(bytes))()).toBe(text)
})

it.each([
  ['a byte-order mark overrides the header and the declaration', `\ufeff${xml('koi8-r', 'ü')}`, 'text/xml; charset=iso-8859-1'],
  ['the header overrides the declaration', xml('koi8-r', 'ü'), 'text/xml; charset=utf-8'],
  ['a declaration of UTF-16 is written in single bytes', xml('utf-16', 'ü'), 'text/xml'],
  ['the declaration names ASCII', xml('US-ASCII', 'ü'), 'text/xml'],
  ['only an element names an encoding', '<?xml version="1.0"?><a encoding="koi8-r">ü</a>', 'text/xml'],
])('decodes UTF-8 if %s', async (_, text, contentType) => {
  expect(await (await serve(Buffer.from(text), contentType))()).toBe(text.replace('\ufeff', ''))
})

it.each([
  ['EBCDIC-CP-US', 'The response’s XML declaration names the encoding EBCDIC-CP-US, which is not supported.'],
  ['Shift_JIS', 'The response is not valid Shift_JIS text.'],
])('names the encoding %s when it refuses a response that it cannot decode', async (encoding, message) => {
  const fetch = await serve(latin1(xml(encoding, '\x89<')))
  await expect(fetch()).rejects.toMatchObject({ code: 'http_encoding', message, retry: false })
})

it('reports such XML as not JSON, so that a source preview requests it again as text', async () => {
  const fetch = await serve(latin1(xml('ISO-8859-1', 'Zürich')))
  await expect(fetch('json')).rejects.toMatchObject({ code: 'not_json' })
})

it('keeps the minus sign of a windows-1252 response', async () => {
  const fetch = await serve(latin1('\x960.75 %'), 'text/plain; charset=windows-1252')
  expect(await fetch()).toBe('–0.75 %')
})
