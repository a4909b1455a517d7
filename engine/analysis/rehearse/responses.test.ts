import { expect, it } from 'vitest'
import { Fault, type HttpRequest } from '../../../bricks/kit'
import { replayServed } from './responses'

const request: HttpRequest = { method: 'GET', url: 'https://api.example.com', headers: {}, timeoutMs: 1000, maxBytes: 1000 }
const reply = (body: string) => ({ status: 200, headers: {}, body, receivedAtMs: 0 })

it.each([
  ['replays JSON', reply('{"price":1}'), 0],
  ['replays XML that declares UTF-8', reply('<?xml version="1.0" encoding="UTF-8"?><a/>'), 0],
  ['replays a timeout', new Fault('http_timeout', 'Too slow.', { remedy: '' }), 0],
  ['does not replay XML that declares another encoding', reply('<?xml version="1.0" encoding="koi8-r"?><a/>'), 1],
  ['does not replay windows-1252 that was read as Latin-1', reply('5 \u0080'), 1],
  ['does not replay UTF-16 that was read as UTF-8', reply('<\0?\0x\0'), 1],
  ['does not replay a decoding fault', new Fault('http_encoding', 'Not UTF-8.', { remedy: '' }), 1],
])('%s when only the new version reads XML declarations', async (_, result, missCount) => {
  const { http, misses } = replayServed([{ request, result: Promise.resolve(result) }], 0)
  await Promise.allSettled([http.request({ ...request, readXmlDeclaration: true })])
  expect(misses).toHaveLength(missCount)
})

it.each([
  [{ detectMutualTls: true }, 0],
  [{ certificate: '{secret:CERT}' }, 1],
])('a new version whose request adds %j misses %i responses', async (added, missCount) => {
  const { http, misses } = replayServed([{ request, result: Promise.resolve(reply('1')) }], 0)
  await Promise.allSettled([http.request({ ...request, ...added })])
  expect(misses).toHaveLength(missCount)
})
