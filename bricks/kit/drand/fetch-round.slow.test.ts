import type { ServerResponse } from 'node:http'
import { afterAll, describe, expect, it } from 'vitest'
import { createHttp } from '../../../engine/adapters/http'
import { startLoopback } from '../../../engine/adapters/http/loopback.fixture'
import { Fault } from '../fault'
import type { HttpReply } from '../host'
import { fakeHttp } from '../run-brick.fixture'
import { QUICKNET } from './beacons'
import { signDemoRound } from './demo'
import { fetchRound } from './fetch-round'
import { PUBLISHED_ROUNDS } from './published'

const signature = PUBLISHED_ROUNDS[1000]
const bodyOf = (round: number, hex: string) => JSON.stringify({ round, randomness: '00', signature: hex.slice(2) })
const honest = bodyOf(1000, signature)

it('asks one relay if that one has the round', async () => {
  const { http, asked } = fakeHttp(() => ({ body: honest }))
  expect(await fetchRound(QUICKNET, 1000, { http })).toBe(signature)
  expect(asked.map(({ url }) => url)).toEqual([
    'https://api.drand.sh/52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971/public/1000',
  ])
})

describe.each<[string, Partial<HttpReply> | Fault, string]>([
  ['returns another round', { body: bodyOf(123, PUBLISHED_ROUNDS[123]) }, 'round 123 instead'],
  ['relabels another round', { body: bodyOf(1000, PUBLISHED_ROUNDS[123]) }, 'invalid'],
  ['signs with its own key', { body: bodyOf(1000, signDemoRound(1000)) }, 'invalid'],
  ['respells the signature', { body: bodyOf(1000, signature.toUpperCase()) }, 'invalid'],
  ['returns a web page', { body: '<html>' }, 'not a drand round'],
  ['returns null', { body: 'null' }, 'not a drand round'],
  ['is behind', { status: 404 }, 'does not have the round yet'],
  ['says that it is too early', { status: 425 }, 'does not have the round yet'],
  ['fails', { status: 503, body: honest }, 'status 503'],
  ['times out', new Fault('http_timeout', 'It timed out.', { remedy: '' }), 'timed out'],
])('a relay that %s', (_name, reply, reason) => {
  it('is skipped, and only the first request is delayed', async () => {
    const { http, asked } = fakeHttp(({ url }) => (url.includes('api2') ? { body: honest } : reply))
    expect(await fetchRound(QUICKNET, 1000, { http }, 700)).toBe(signature)
    expect(asked.map(({ delayMs }) => delayMs)).toEqual([700, undefined, undefined])
  })

  it('is named in a retryable fault if all relays do so', async () => {
    await expect(
      fetchRound(
        QUICKNET,
        1000,
        fakeHttp(() => reply),
      ),
    ).rejects.toMatchObject({
      code: 'beacon_unavailable',
      retry: true,
      sources: ['api.drand.sh', 'drand.cloudflare.com', 'api2.drand.sh'].map((title) => ({
        title,
        message: expect.stringContaining(reason),
      })),
    })
  })
})

describe('over real HTTP', async () => {
  const relays: Record<string, (response: ServerResponse) => void> = {
    lying: (response) => response.end(bodyOf(1000, PUBLISHED_ROUNDS[123])),
    silent: () => {},
    oversized: (response) => response.end(honest + ' '.repeat(100_000)),
    malformed: (response) => response.end(honest.slice(0, 40)),
    honest: (response) => response.end(honest),
  }
  const server = await startLoopback(({ url = '' }, response) => relays[url.split('/')[1] ?? '']?.(response))
  const http = createHttp({ clock: { nowMs: Date.now }, allow: (_host, port) => port === server.port })
  afterAll(() => Promise.all([http.close(), server.close()]))

  it('passes over lying, silent, oversized and malformed relays', { timeout: 20_000 }, async () => {
    const names = Object.keys(relays)
    const beacon = { ...QUICKNET, relays: names.map((name) => `${server.origin}/${name}`) }
    expect(await fetchRound(beacon, 1000, { http })).toBe(signature)
    expect(server.asked).toEqual(names.map((name) => `/${name}/public/1000`))
  })
})
