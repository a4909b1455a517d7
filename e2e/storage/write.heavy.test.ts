import { request } from 'node:http'
import { buffer } from 'node:stream/consumers'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { runBrick } from '../../bricks/kit/run-brick.fixture'
import storageWrite from '../../bricks/storage-write'
import { startLoopback } from '../../engine/adapters/http/loopback.fixture'
import { openInstallation, pressRun, untilEnded } from '../../engine/runtime/testing/installation.fixture'
import { LIGHTWEIGHT, spawnEngine } from '../../engine/runtime/testing/spawn-engine.fixture'
import { deployStoring, sha256Of } from '../../engine/runtime/testing/storage.fixture'
import { performWrite } from './perform-write.fixture'
import { type Kubo, type Minio, startKubo, startMinio } from './servers.fixture'

let kubo: Kubo
let minio: Minio

beforeAll(async () => {
  // A node’s own defaults must not change the CID.
  ;[kubo, minio] = await Promise.all([startKubo({ 'Import.UnixFSChunker': 'size-1024', 'Import.HashFunction': 'blake3' }), startMinio()])
}, 120_000)

afterAll(() => Promise.all([kubo?.close(), minio?.close()]))

const s3Secrets = () => ({ S3_ACCESS_KEY: minio.accessKey, S3_SECRET_KEY: minio.secretKey })
const readFromKubo = async (cid: string) => Buffer.from(await (await fetch(`${kubo.gateway}/ipfs/${cid}`)).arrayBuffer())

test.each([
  ['an empty text', ''],
  ['line breaks, a BOM and emoji', '\ufeffä\r\n--\r\n\n😀\0'],
  ['300 KB', 'a'.repeat(300_000)],
  ['1 MiB', 'b'.repeat(1_048_576)],
])('kubo pins %s under the CID that the workers agreed on', async (_, value) => {
  const config = { to: 'ipfs', nodeUrl: kubo.rpc, gateway: kubo.gateway, content: 'text' }
  const { cid, hash } = (await runBrick(storageWrite, { config, inputs: { value } })).outputs
  const { document } = await performWrite(config, value)
  expect(document).toMatchObject({ uri: `ipfs://${cid}`, url: `${kubo.gateway}/ipfs/${cid}`, sha256: hash })
  await kubo.ipfs('repo', 'gc', '--silent')
  expect(sha256Of(await readFromKubo(cid))).toBe(sha256Of(value))
})

test('kubo’s gateway is not mistaken for its RPC API', async () => {
  await expect(performWrite({ to: 'ipfs', nodeUrl: kubo.gateway }, 1)).rejects.toMatchObject({ code: 'http_not_found', retry: false })
})

test('a node that allows only the two routes of an upload takes it with its token, and rejects it without', async () => {
  const grant = { AuthSecret: 'bearer:a-token-for-tests', AllowedPaths: ['/api/v0/add', '/api/v0/pin/ls'] }
  const guarded = await startKubo({ 'API.Authorizations': { phat: grant } })
  onTestFinished(guarded.close)
  const config = { to: 'ipfs', nodeUrl: guarded.rpc }
  await expect(performWrite(config, 1)).rejects.toMatchObject({ code: 'http_unauthorised' })
  const stored = await performWrite({ ...config, nodeAuthorization: 'Bearer {secret:TOKEN}' }, 1, { TOKEN: 'a-token-for-tests' })
  expect(stored.document.uri).toMatch(/^ipfs:\/\/bafkrei/)
})

test('a bucket that does not pin is not reported as IPFS', async () => {
  const failure = performWrite({ to: 'ipfs', service: 's3', url: `${minio.bucket}/plain.car` }, 1, s3Secrets())
  await expect(failure).rejects.toMatchObject({
    code: 'storage_unconfirmed',
    message: expect.stringContaining('not on IPFS'),
    retry: false,
  })
})

test('MinIO accepts the signed CAR file of a pinning bucket, and kubo imports it under the agreed CID', async () => {
  // This is a mock of Filebase: MinIO checks the signature and stores the object, and kubo imports that object.
  const bucket = await startLoopback(async (incoming, response) => {
    const { status } = await forward(incoming, await buffer(incoming))
    const form = new FormData()
    form.append('file', await (await minio.get('pinned.car')).blob())
    const { Root } = await (await fetch(`${kubo.rpc}/api/v0/dag/import`, { method: 'POST', body: form })).json()
    response.writeHead(status, { 'x-amz-meta-cid': Root.Cid['/'] }).end()
  })
  onTestFinished(bucket.close)
  const config = { to: 'ipfs', service: 's3', url: `${bucket.origin}/reports/pinned.car` }
  const { cid } = (await runBrick(storageWrite, { config, inputs: { value: { rate: 'ä' } } })).outputs
  expect((await performWrite(config, { rate: 'ä' }, s3Secrets())).document.uri).toBe(`ipfs://${cid}`)
  expect(String(await readFromKubo(cid))).toBe('{"rate":"ä"}')
})

/** Passes a request on to MinIO with its signed Host header, which `fetch` would replace. */
const forward = ({ method, url, headers }, body: Buffer) =>
  new Promise<{ status: number }>((resolve, reject) => {
    const respond = (reply) => resolve({ status: reply.resume().statusCode })
    request(`http://${minio.host}${url}`, { method, headers }, respond).on('error', reject).end(body)
  })

test.each(['kubo', 'MinIO'])('a run whose engine is killed between the upload to %s and the settlement settles once', async (server) => {
  const installation = await openInstallation({ allow: [...kubo.hosts, minio.host] })
  onTestFinished(installation.close)
  const { engine, owner, settings, source } = installation
  settings.allow.push(source.host)
  const start = async (crashAfter?: string) => {
    const child = await spawnEngine(settings, crashAfter, LIGHTWEIGHT)
    onTestFinished(async () => {
      child.kill('SIGKILL')
      await child.ended
    })
    return child
  }
  const price = server === 'kubo' ? '2001.5' : '2002.5'
  installation.setPrice(price)
  const first = await start('effect.performed')
  for (const [name, value] of Object.entries(s3Secrets())) await engine.putSecret({ owner: owner.key, name, value, hosts: [minio.host] })
  const config = server === 'kubo' ? { to: 'ipfs', nodeUrl: kubo.rpc } : { url: `${minio.bucket}/{{run}}.json` }
  const { deployment, written } = await deployStoring(installation, { ...config, storeFirst: true }, { validityMs: 3_600_000 })
  const run = await pressRun(installation, deployment)

  // The first engine dies before it records the upload, and the second one right after.
  expect(await first.ended).toBe('SIGKILL')
  expect(await (await start('effect.done')).ended).toBe('SIGKILL')
  expect(await engine.getRun(run)).toMatchObject({ run: { status: 'settling' }, settlements: [] })
  await start()
  const ended = await untilEnded(engine, run)
  expect(ended.run.status, ended.run.reason).toBe('settled')
  const [id, ...more] = await written()
  expect(more).toEqual([])
  if (server === 'kubo') expect(await kubo.ipfs('cat', id)).toBe(`"${price}"`)
  else expect([id, await (await minio.get(`${run}.json`)).text()]).toEqual([sha256Of(`"${price}"`), `"${price}"`])
})
