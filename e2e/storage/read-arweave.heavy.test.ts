// Storage read and `phat verify` against data items from arbundles and transactions from arweave-js.
import { constants, createCipheriv, createHash, generateKeyPairSync, sign } from 'node:crypto'
import { json } from 'node:stream/consumers'
import { base58btc } from 'multiformats/bases/base58'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import * as z from 'zod'
import { hashOf } from '../../bricks/storage-read/content'
import { type Loopback, startLoopback } from '../../engine/adapters/http/loopback.fixture'
import { makeEvidence } from '../../engine/analysis/dry-run/evidence.fixture'
import { EXIT } from '../../engine/cli/command'
import { loadArweaveLibrary } from './arweave.fixture'
import { phatJson, runStorageRead } from './read-cli.fixture'

const arbundles = loadArweaveLibrary('@dha-team/arbundles')
// The client only signs. It sends no request, because every transaction states its own anchor and reward.
const arweave = loadArweaveLibrary('arweave').init({ host: 'unused.invalid' })

const CHUNK = 262_144
const TAGS = [
  { name: 'Content-Type', value: 'application/octet-stream' },
  { name: 'Ort', value: 'Zürich '.repeat(30) },
]
const TARGET = Buffer.alloc(32, 7).toString('base64url')

const rsaKey = generateKeyPairSync('rsa', { modulusLength: 4096 }).privateKey
const jwk = rsaKey.export({ format: 'jwk' })
const { d = '', x = '' } = generateKeyPairSync('ed25519').privateKey.export({ format: 'jwk' })
const solanaKey = base58btc.baseEncode(Buffer.concat([d, x].map((part) => Buffer.from(part, 'base64url'))))

/** What a gateway has for one id. */
interface Entry {
  id: string
  data: Uint8Array
  signature: string
  owner: { key: string }
  anchor: string
  recipient: string
  tags: typeof TAGS
  fee?: { winston: string }
  quantity?: { winston: string }
}

let entry: Entry
let gateway: Loopback
beforeAll(async () => {
  const querySchema = z.object({ variables: z.object({ id: z.string() }) })
  gateway = await startLoopback(async (request, response) => {
    const { id, data, ...fields } = entry
    if (request.url !== '/graphql') return void response.writeHead(request.url === `/raw/${id}` ? 200 : 404).end(data)
    const { variables } = querySchema.parse(await json(request))
    response.end(JSON.stringify({ data: { transaction: variables.id === id ? fields : null } }))
  })
})
afterAll(() => gateway?.close())

const noise = (size: number) => createCipheriv('aes-128-ctr', Buffer.alloc(16), Buffer.alloc(16)).update(Buffer.alloc(size))

function read(served: Entry) {
  entry = served
  return runStorageRead({ from: 'arweave', arweaveId: served.id, gateway: gateway.origin, expect: 'hash' })
}

async function makeItem(signer: unknown, data: Uint8Array, options = {}): Promise<Entry> {
  const item = arbundles.createData(data, signer, options)
  await item.sign(signer)
  return {
    id: item.id,
    data,
    signature: item.signature,
    owner: { key: item.owner },
    anchor: item.anchor,
    recipient: item.target,
    tags: item.tags,
  }
}

async function makeTransaction(data: Uint8Array, { saltLength = 32, format = 2 } = {}): Promise<Entry> {
  const fields = { format, data, target: TARGET, quantity: '5', reward: '42', last_tx: Buffer.alloc(48, 1).toString('base64url') }
  const transaction = await arweave.createTransaction(fields, jwk)
  for (const { name, value } of TAGS) transaction.addTag(name, value)
  const signature = sign('sha256', await transaction.getSignatureData(), {
    key: rsaKey,
    padding: constants.RSA_PKCS1_PSS_PADDING,
    saltLength,
  })
  const id = createHash('sha256').update(signature).digest('base64url')
  transaction.setSignature({ id, owner: jwk.n, signature: signature.toString('base64url') })
  expect(await arweave.transactions.verify(transaction)).toBe(true)
  return {
    id,
    data,
    signature: transaction.signature,
    owner: { key: transaction.owner },
    anchor: fields.last_tx,
    recipient: TARGET,
    tags: TAGS,
    fee: { winston: fields.reward },
    quantity: { winston: fields.quantity },
  }
}

const flip = (bytes: Uint8Array) => Buffer.from(bytes.with(-1, (bytes.at(-1) ?? 0) ^ 1))
const flipText = (text: string) => flip(Buffer.from(text, 'base64url')).toString('base64url')
const hashed = ({ data }: Entry) => ({ ok: true, outputs: { sha256: `0x${hashOf(data)}` } })

async function expectOnlyUnchanged(original: Entry) {
  expect(await read(original)).toMatchObject(hashed(original))
  const changes: Partial<Entry>[] = [
    { data: flip(original.data) },
    { tags: original.tags.map(({ name, value }) => ({ name, value: value.replace('Z', 'Y') })) },
    { signature: flipText(original.signature) },
    { owner: { key: flipText(original.owner.key) } },
    { anchor: flipText(original.anchor) },
    { recipient: flipText(original.recipient) },
  ]
  for (const change of changes)
    expect(await read({ ...original, ...change }), Object.keys(change).join()).toMatchObject({ fault: { code: 'hash_mismatch' } })
}

describe.each([
  ['an Arweave key', new arbundles.ArweaveSigner(jwk)],
  ['an Ed25519 key', new arbundles.SolanaSigner(solanaKey)],
  ['an Ethereum key', new arbundles.EthereumSigner('11'.repeat(32))],
  ['a Solana wallet that signs hex', new arbundles.HexSolanaSigner(solanaKey)],
])('a data item with %s', (_, signer) => {
  test('is read, but not with one changed byte', async () => {
    await expectOnlyUnchanged(await makeItem(signer, noise(300_000), { tags: TAGS, target: TARGET, anchor: 'a'.repeat(32) }))
  })

  test('needs no tags, anchor or target', async () => {
    const item = await makeItem(signer, noise(1))
    expect(await read(item)).toMatchObject(hashed(item))
  })
})

describe('a base-layer transaction', () => {
  test('is read, but not with one changed byte', async () => {
    await expectOnlyUnchanged(await makeTransaction(noise(600_000)))
  })

  test.each([0, 1, CHUNK - 1, CHUNK, CHUNK + 1, 2 * CHUNK, 2 * CHUNK + 32_767, 2 * CHUNK + 32_768, 4 * CHUNK])(
    'has the right data root for %i bytes',
    async (size) => {
      const transaction = await makeTransaction(noise(size))
      expect(await read(transaction)).toMatchObject(hashed(transaction))
    },
  )

  test.each([0, 20, 478])('may have a salt of %i bytes', async (saltLength) => {
    const transaction = await makeTransaction(noise(10), { saltLength })
    expect(await read(transaction)).toMatchObject(hashed(transaction))
  })

  test('of format 1 is refused as unsupported', async () => {
    expect(await read(await makeTransaction(noise(10), { format: 1 }))).toMatchObject({ fault: { code: 'arweave_unsupported' } })
  })
})

test('phat verify replays evidence from a data item, and gives no verdict for an id that is not indexed', async () => {
  entry = await makeItem(new arbundles.SolanaSigner(solanaKey), Buffer.from(JSON.stringify(await makeEvidence())))
  const verify = (id: string) => phatJson('verify', `ar://${id}`, '--gateway', gateway.origin)
  expect(await verify(entry.id)).toMatchObject({ code: EXIT.ok, json: { ok: true, source: { gateway: gateway.host } } })
  expect(await verify(TARGET)).toMatchObject({ code: EXIT.refused, json: { fault: { code: 'arweave_not_indexed' } } })
})
