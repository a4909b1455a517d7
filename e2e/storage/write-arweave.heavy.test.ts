import { generateKeyPairSync } from 'node:crypto'
import { ed25519 } from '@noble/curves/ed25519.js'
import { base58btc } from 'multiformats/bases/base58'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { signDataItem } from '../../engine/protocol/observe/sign-data-item'
import { openInstallation, pressRun, untilEnded } from '../../engine/runtime/testing/installation.fixture'
import { deployStoring, sha256Of } from '../../engine/runtime/testing/storage.fixture'
import { type Bundler, loadArweaveLibrary, startBundler } from './arweave.fixture'
import { performWrite } from './perform-write.fixture'

const seed = new Uint8Array(32).fill(7)
const solanaKey = [...seed, ...ed25519.getPublicKey(seed)]
const KEYS = [
  ['an Arweave key file', 1, JSON.stringify(generateKeyPairSync('rsa', { modulusLength: 4096 }).privateKey.export({ format: 'jwk' }))],
  ['a Solana key in base58', 2, base58btc.baseEncode(Uint8Array.from(solanaKey))],
  ['a Solana key file', 2, JSON.stringify(solanaKey)],
  ['an Ethereum key', 3, `0x${'2b'.repeat(32)}`],
] as const

let bundler: Bundler

beforeAll(async () => {
  bundler = await startBundler()
})

afterAll(() => bundler?.close())

test.each(KEYS)('arbundles accepts an item signed with %s, and a retry has the same id', async (_, signatureType, key) => {
  const value = `${'ä😀'.repeat(50_000)}\n`
  const write = () => performWrite({ to: 'arweave', bundlerUrl: bundler.origin, content: 'text' }, value, { ARWEAVE_KEY: key })
  const { document } = await write()
  expect((await write()).document).toEqual(document)
  const item = bundler.items.get(document.uri.replace('ar://', ''))
  expect(item).toMatchObject({ signatureType, tags: expect.arrayContaining([{ name: 'SHA-256', value: sha256Of(value).slice(2) }]) })
  expect(sha256Of(item.data)).toBe(sha256Of(value))
})

test.each(KEYS)('arbundles accepts an empty item and a long tag signed with %s, but not after one byte has changed', async (_, __, key) => {
  const { DataItem } = loadArweaveLibrary('@dha-team/arbundles')
  const isValid = (bytes: Uint8Array) => new DataItem(Buffer.from(bytes)).isValid()
  expect(await isValid((await signDataItem(new Uint8Array(), [], key)).bytes)).toBe(true)
  const { bytes } = await signDataItem(Uint8Array.of(1, 2), [{ name: 'Note', value: 'ö'.repeat(200) }], key)
  expect(await isValid(bytes)).toBe(true)
  expect(await isValid(bytes.with(-1, 3))).toBe(false)
})

test('a run stores a record on Arweave and its hash on chain, and the key appears nowhere', async () => {
  const installation = await openInstallation({ allow: [bundler.host] })
  onTestFinished(installation.close)
  const { engine, owner, settings, source } = installation
  settings.allow.push(source.host)
  await engine.start()
  const key = KEYS[0][2]
  await engine.putSecret({ owner: owner.key, name: 'ARWEAVE_KEY', value: key, hosts: [bundler.host] })
  const { deployment, written } = await deployStoring(installation, { to: 'arweave', bundlerUrl: bundler.origin, storeFirst: true })
  const { run, events } = await untilEnded(engine, await pressRun(installation, deployment))
  expect(run.status, run.reason).toBe('settled')
  const { uri } = events.find(({ type }) => type === 'effect.done').data.document
  expect(await written()).toEqual([sha256Of(bundler.items.get(uri.replace('ar://', '')).data)])
  expect(JSON.stringify([events, await engine.getEvidence(run.id)])).not.toContain(JSON.parse(key).d.slice(0, 20))
})
