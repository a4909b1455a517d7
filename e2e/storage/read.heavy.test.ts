// Storage read and `phat verify` against a real kubo gateway.
import { createCipheriv } from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { hashOf } from '../../bricks/storage-read/content'
import { startLoopback } from '../../engine/adapters/http/loopback.fixture'
import { makeEvidence } from '../../engine/analysis/dry-run/evidence.fixture'
import { EXIT } from '../../engine/cli/command'
import { deployGraph, openInstallation, pressRun, untilEnded } from '../../engine/runtime/testing/installation.fixture'
import { phatJson, runStorageRead, writeTemporary } from './read-cli.fixture'
import { type Kubo, startKubo } from './servers.fixture'

const MIB = 1024 * 1024
const REPORT = '{"reserves":"1250000000.00"}'

let kubo: Kubo
beforeAll(async () => {
  kubo = await startKubo()
})
afterAll(() => kubo?.close())

/** Returns the same bytes on every call, without repeating blocks. */
const noise = (size: number) => createCipheriv('aes-128-ctr', Buffer.alloc(16), Buffer.alloc(16)).update(Buffer.alloc(size))
const add = (content: string | Uint8Array, ...flags: string[]) => kubo.ipfs('add', '-Q', ...flags, writeTemporary('file', content))
const read = (cid: string, config = {}) => runStorageRead({ from: 'ipfs', cid, gateway: kubo.gateway, expect: 'hash', ...config })
const hashed = (content: string | Uint8Array) => ({ ok: true, outputs: { sha256: `0x${hashOf(Buffer.from(content))}` } })

/** Adds a folder whose subfolder `dir` has a file for each name. Each file contains its own name. */
function addFolder(names: readonly string[], ...flags: string[]) {
  const root = path.dirname(writeTemporary('report.json', REPORT))
  mkdirSync(path.join(root, 'dir'))
  for (const name of names) writeFileSync(path.join(root, 'dir', name), name)
  return kubo.ipfs('add', '-rQ', ...flags, root)
}

/** Returns the brick’s example graph, which writes the reserves to a feed, with other settings for the brick. */
function exampleWith(config: object) {
  const graph = JSON.parse(readFileSync('bricks/storage-read/example.json', 'utf8'))
  graph.nodes[1].config = { from: 'ipfs', ...config }
  return graph
}

const exampleFile = (config: object) => writeTemporary('graph.json', JSON.stringify(exampleWith(config)))

/** Starts a gateway that forwards to kubo, and changes the last byte of each response. */
async function startLiar() {
  const server = await startLoopback(async (request, response) => {
    const body = Buffer.from(await (await fetch(`${kubo.gateway}${request.url}`)).arrayBuffer())
    response.end(body.with(-1, (body.at(-1) ?? 0) ^ 1))
  })
  onTestFinished(server.close)
  return server
}

test.each([
  ['the defaults', noise(600_000), []],
  ['CID version 1', noise(600_000), ['--cid-version=1']],
  ['a trickle layout', noise(600_000), ['--trickle', '--chunker=size-1024']],
  ['its mtime and mode', noise(600_000), ['--preserve-mtime', '--preserve-mode']],
  ['content-defined chunks', noise(600_000), ['--chunker=rabin-2048-8192-32768']],
  ['a deep tree', noise(20_000), ['--chunker=size-100', '--max-file-links=2']],
  ['duplicate blocks', Buffer.alloc(900_000, 7), ['--chunker=size-1000']],
  ['an identity CID', noise(10), ['--inline', '--raw-leaves=false']],
  ['a raw identity CID', noise(10), ['--inline', '--raw-leaves']],
  ['identity leaves', noise(200), ['--inline', '--raw-leaves', '--chunker=size-16']],
  ['no content', Buffer.alloc(0), []],
])('reads a file that was added with %s', async (_, content, flags) => {
  expect(await read(await add(content, ...flags))).toMatchObject(hashed(content))
})

test('reads a file that was written, overwritten and truncated through MFS', async () => {
  const content = noise(700_000)
  await kubo.ipfs('files', 'write', '--create', '/file', writeTemporary('file', content))
  expect(await read(await kubo.ipfs('files', 'stat', '--hash', '/file'))).toMatchObject(hashed(content))
  await kubo.ipfs('files', 'write', '--offset=699990', '/file', writeTemporary('file', REPORT))
  const longer = Buffer.concat([content.subarray(0, 699_990), Buffer.from(REPORT)])
  expect(await read(await kubo.ipfs('files', 'stat', '--hash', '/file'))).toMatchObject(hashed(longer))
  await kubo.ipfs('files', 'write', '--truncate', '/file', writeTemporary('file', REPORT))
  expect(await read(await kubo.ipfs('files', 'stat', '--hash', '/file'))).toMatchObject(hashed(REPORT))
})

test('reads a file of exactly the highest size limit, and refuses one byte more', async () => {
  const content = noise(4 * MIB)
  const config = { maxBytes: 4 * MIB, timeoutMs: 30_000 }
  expect(await read(await add(content, '--trickle', '--chunker=size-4096'), config)).toMatchObject(hashed(content))
  expect(await read(await add(noise(4 * MIB + 1)), config)).toMatchObject({ fault: { code: 'http_too_large' } })
})

test.each([
  ['a plain folder', 0, []],
  ['a sharded folder', 300, ['--max-directory-links=10']],
])('reads paths in %s', async (_, fillers, flags) => {
  const names = ['name.json', 'a b.json', '100%.json', 'a%20b.json', '#1?.json', 'Zürich + 東京 in a name of more than 32 bytes.json']
  const cid = await addFolder([...names, ...Array.from({ length: fillers }, (_, index) => `${index}.txt`)], ...flags)
  for (const name of names) {
    expect(await read(`${cid}/dir/${name}`), name).toMatchObject(hashed(name))
    expect(await read(`ipfs://${cid}/dir/${encodeURIComponent(name)}`), name).toMatchObject(hashed(name))
  }
  expect(await read(`/ipfs/${cid}/report.json`, { expect: 'json' })).toMatchObject({ outputs: { value: JSON.parse(REPORT) } })
  expect(await read(`${cid}/dir`)).toMatchObject({ fault: { code: 'not_a_file' } })
  expect(await read(`${cid}/dir/other.json`)).toMatchObject({ fault: { code: 'path_not_found' } })
})

test('reports content that the node does not have, or has only in part', async () => {
  expect(await read(await add('never stored', '--only-hash'))).toMatchObject({ fault: { code: 'http_not_found' } })
  const cid = await add(noise(5000).reverse(), '--pin=false', '--chunker=size-1000')
  await kubo.ipfs('block', 'rm', (await kubo.ipfs('refs', cid)).split('\n')[2] ?? '')
  expect(await read(cid, { retries: 0 })).toMatchObject({ fault: { code: 'http_truncated' } })
})

test('says to write 127.0.0.1 for a gateway on localhost', async () => {
  const result = await read(await add(REPORT), { gateway: kubo.gateway.replace('127.0.0.1', 'localhost') })
  expect(result).toMatchObject({ fault: { code: 'http_redirect', remedy: expect.stringContaining('Write 127.0.0.1') } })
})

test('fails over from gateways that hang, limit, redirect and lie', async () => {
  const servers = await Promise.all([
    startLoopback(() => {}),
    startLoopback((_, response) => response.writeHead(429, { 'retry-after': '900' }).end()),
    startLoopback((request, response) => response.writeHead(302, { location: `${kubo.gateway}${request.url}` }).end()),
  ])
  for (const server of servers) onTestFinished(server.close)
  const [gateway, ...others] = [...servers, await startLiar()].map(({ origin }) => origin)
  const config = { gateway, fallbackGateways: [...others, kubo.gateway], timeoutMs: 2000 }
  expect(await read(await add(REPORT), config)).toMatchObject(hashed(REPORT))
})

test('every worker of a dry run refuses a lying gateway, and agrees once an honest one follows it', async () => {
  const liar = await startLiar()
  const cid = `${await addFolder([])}/report.json`
  vi.stubEnv('PHAT_ALLOW_HOSTS', [liar.host, ...kubo.hosts].join())
  const dryRun = (fallbackGateways: string[]) => phatJson('dry-run', exampleFile({ cid, gateway: liar.origin, fallbackGateways }))
  const refused = await dryRun([])
  expect(refused.code).toBe(EXIT.refused)
  expect(liar.asked).toHaveLength(7)
  const refusal = { judged: 'abstained', traces: { report: { fault: { code: 'hash_mismatch' } } } }
  expect(refused.json.observations).toMatchObject(Array(7).fill(refusal))
  expect(await dryRun([kubo.gateway])).toMatchObject({ code: EXIT.ok, json: { ok: true } })
})

test('a deployment with five gateways settles through the last one, and its evidence replays', async () => {
  const liar = await startLiar()
  const installation = await openInstallation({ allow: [liar.host, ...kubo.hosts] })
  onTestFinished(installation.close)
  await installation.engine.start()
  const fallbackGateways = [...['a', 'b', 'c'].map((name) => `${liar.origin}/${name}`), kubo.gateway]
  const graph = exampleWith({ cid: `${await addFolder([])}/report.json`, gateway: liar.origin, fallbackGateways })
  const run = await pressRun(installation, await deployGraph(installation, graph, 4))
  expect((await untilEnded(installation.engine, run)).run.status).toBe('settled')
  const evidence = writeTemporary('evidence.json', JSON.stringify(await installation.engine.getEvidence(run)))
  expect(await phatJson('verify', evidence)).toMatchObject({ code: EXIT.ok, json: { ok: true } })
})

test.each([
  ['a raw block', () => add(REPORT, '--cid-version=1')],
  ['a CAR', async () => `${await addFolder([])}/report.json`],
])('a stress test finds that no corruption of %s reaches the chain', async (_, store) => {
  vi.stubEnv('PHAT_ALLOW_HOSTS', kubo.hosts.join())
  const { code, json } = await phatJson('stress', exampleFile({ cid: await store(), gateway: kubo.gateway }))
  expect([code, json.reached, json.same]).toEqual([EXIT.ok, [], 0])
})

test('phat verify replays evidence of 32 MiB, and refuses more', async () => {
  const evidence = Buffer.from(JSON.stringify(await makeEvidence()))
  const padded = (size: number) => Buffer.concat([evidence, Buffer.alloc(size - evidence.length, ' ')])
  const verify = async (size: number) => phatJson('verify', `ipfs://${await add(padded(size))}`, '--gateway', kubo.gateway)
  expect(await verify(32 * MIB)).toMatchObject({ code: EXIT.ok, json: { ok: true, source: { size: 32 * MIB } } })
  expect(await verify(32 * MIB + 1)).toMatchObject({ code: EXIT.refused, json: { fault: { code: 'http_too_large' } } })
})
