import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import http from 'node:http'
import os from 'node:os'
import path from 'node:path'
import { buffer } from 'node:stream/consumers'
import { gunzipSync } from 'node:zlib'
import { expect, onTestFinished, test, vi } from 'vitest'
import { BASE_PATH_PLACEHOLDER } from '../../../scripts/build/base-path/placeholder.mjs'
import { packBrowserChunks } from '../../../scripts/build/pack-chunks.mjs'
import { openPackedChunks, patchHttpServer } from './patch'

const SHARED = '7,(e=>{e.s([`a “shared” module`,[e.map(e=>{})]])})'
const chunkOf = (...modules) => `(globalThis.TURBOPACK||=[]).push([document.currentScript,${modules.join(',')}]);`
const PACKED = {
  'a.js': chunkOf('1,(e=>{})', SHARED),
  'b.js': chunkOf('2,3,(e=>{e.i(7)})', SHARED, '4,(e=>{"😀"})'),
  'runtime.js': 'no list of modules',
  'empty.js': '',
}
const KEPT = { 'base-path.js': chunkOf(`5,(e=>{"${BASE_PATH_PLACEHOLDER}"})`), 'style.css': 'a{}' }

/** Packs the chunks and serves them under the base path `/phat`. */
async function servePack() {
  const web = mkdtempSync(path.join(os.tmpdir(), 'phat-pack-'))
  const folder = path.join(web, '.next/static/chunks')
  mkdirSync(folder, { recursive: true })
  for (const [name, text] of Object.entries({ ...PACKED, ...KEPT })) writeFileSync(path.join(folder, name), text)
  packBrowserChunks(web)
  const { createServer } = http
  patchHttpServer('/phat', () => [], openPackedChunks(web))
  // This server takes the place of Next.js.
  const server = http.createServer((_, response) => response.end('Next.js'))
  http.createServer = createServer
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => {
    server.close()
    rmSync(web, { recursive: true })
  })
  async function ask(name, options = {}) {
    const url = `http://127.0.0.1:${server.address().port}/phat/_next/static/chunks/${name}`
    const response = await new Promise((resolve, reject) =>
      http
        .request(url, { agent: false, ...options }, resolve)
        .on('error', reject)
        .end(),
    )
    return { status: response.statusCode, headers: response.headers, body: await buffer(response) }
  }
  return { ask, folder, partsFile: path.join(web, '.next/packed-chunks/parts.txt') }
}

test('a module is stored once, and each chunk is served as it was', async () => {
  const { ask, partsFile } = await servePack()
  expect(readFileSync(partsFile, 'utf8').match(/“shared”/g)).toHaveLength(1)
  for (const [name, text] of Object.entries(PACKED)) expect(String((await ask(name)).body), name).toBe(text)
  expect(String((await ask('a.js?params=1')).body)).toBe(PACKED['a.js'])
})

test('style sheets and chunks with the base path stay files, and Next.js gets every request that is not for a packed chunk', async () => {
  const { ask, folder } = await servePack()
  expect(readdirSync(folder).sort()).toEqual(Object.keys(KEPT))
  for (const name of [...Object.keys(KEPT), 'missing.js', 'constructor']) expect(String((await ask(name)).body), name).toBe('Next.js')
})

test('a chunk may be cached for good, and has the policy that a web worker obeys', async () => {
  const { ask } = await servePack()
  const { headers } = await ask('a.js')
  expect(headers).toMatchObject({
    'cache-control': 'public, max-age=31536000, immutable',
    'content-type': 'application/javascript; charset=UTF-8',
    'content-security-policy': expect.stringContaining("script-src 'self'"),
    vary: 'Accept-Encoding',
  })
  const revalidate = { headers: { 'if-none-match': headers.etag } }
  expect((await ask('a.js', revalidate)).status).toBe(304)
  expect((await ask('b.js', revalidate)).status).toBe(200)
})

test.each([
  ['gzip, deflate, br, zstd', 'gzip'],
  ['br;q=1.0, gzip;q=0.5', 'gzip'],
  ['gzip;q=0', undefined],
  ['gzip; q=0.0, br', undefined],
  ['identity', undefined],
])('with Accept-Encoding: %s, the encoding is %s', async (accepted, encoding) => {
  const { ask } = await servePack()
  const { headers, body } = await ask('b.js', { headers: { 'accept-encoding': accepted } })
  expect(headers['content-encoding']).toBe(encoding)
  expect(String(encoding ? gunzipSync(body) : body)).toBe(PACKED['b.js'])
})

test('a chunk allows only GET and HEAD', async () => {
  const { ask } = await servePack()
  expect(await ask('a.js', { method: 'HEAD' })).toMatchObject({ status: 200, body: Buffer.alloc(0) })
  expect(await ask('a.js', { method: 'POST' })).toMatchObject({ status: 405, headers: { allow: 'GET, HEAD' } })
})

test('an incomplete pack is an error that no cache keeps', async () => {
  const logError = vi.spyOn(console, 'error').mockImplementation(() => {})
  const { ask, partsFile } = await servePack()
  truncateSync(partsFile, 10)
  expect(await ask('a.js')).toMatchObject({ status: 500, headers: { 'cache-control': 'no-store' } })
  expect(logError).toHaveBeenCalledWith(expect.any(String), expect.objectContaining({ message: expect.stringContaining('is incomplete') }))
})
