import { describe, expect, it } from 'vitest'
import { recordExchanges, replayExchanges } from '../../engine/protocol/observe/exchanges'
import { createDemoHttp } from '../../engine/simulator/market'
import { DEMO_ARWEAVE_ID, DEMO_FOLDER_CID, DEMO_RESERVES } from '../../engine/simulator/market/objects'
import type { Host } from '../kit'
import { fakeHttp, runBrick } from '../kit/run-brick.fixture'
import { rawCidOf } from '../kit/storage/cid'
import { binaryReply } from '../kit/storage/read.fixture'
import storageRead from '.'
import { hashOf } from './content'

const demo = createDemoHttp({ clock: { nowMs: () => 0 } })
const gateway = 'https://market.demo.invalid'
const path = `${DEMO_FOLDER_CID}/reserves.json`
const outputs = { value: DEMO_RESERVES, sha256: `0x${hashOf(new TextEncoder().encode(DEMO_RESERVES))}` }

const read = (config: object, inputs = {}, http: Host['http'] = demo) =>
  runBrick(storageRead, { config: { gateway, expect: 'text', ...config }, inputs, http })

describe('a file on IPFS or Arweave', () => {
  it.each([
    [{ from: 'ipfs', cid: path }, {}],
    [{ from: 'ipfs' }, { cid: `ipfs://${path}` }],
    [{ from: 'arweave', arweaveId: DEMO_ARWEAVE_ID }, {}],
    [{ from: 'arweave' }, { id: `ar://${DEMO_ARWEAVE_ID}` }],
  ])('reads the demo report with %j and %j', async (config, inputs) => {
    expect((await read(config, inputs)).outputs).toEqual(outputs)
  })

  it('does not let a wired value select the other network', async () => {
    await expect(read({ from: 'ipfs' }, { cid: `ar://${DEMO_ARWEAVE_ID}` })).rejects.toMatchObject({ code: 'bad_cid' })
    await expect(read({ from: 'arweave' }, { id: `ipfs://${path}` })).rejects.toMatchObject({ code: 'bad_arweave_id' })
  })

  it('also checks the SHA-256, and can fall back to a value', async () => {
    const config = { from: 'ipfs', cid: path, sha256: 'ff'.repeat(32) }
    await expect(read(config)).rejects.toMatchObject({ code: 'hash_mismatch' })
    expect((await read({ ...config, onFailure: 'value', fallback: 'none' })).outputs).toEqual({ value: 'none' })
  })

  it('reports a skipped gateway, and does the same in a replay', async () => {
    const config = { from: 'ipfs', cid: path, gateway: 'https://down.example', fallbackGateways: [gateway] }
    const { http, exchanges } = recordExchanges(demo)
    const result = await read(config, {}, http)
    expect(result).toMatchObject({ outputs, reasons: [expect.stringMatching(/^Used another gateway: down\.example/)] })
    expect(await read(config, {}, replayExchanges(exchanges))).toEqual(result)
  })

  const readBytes = (bytes: Uint8Array, config = {}) => {
    const { http } = fakeHttp(() => ({ ...binaryReply(bytes), headers: { 'content-type': 'text/plain; charset=iso-8859-1' } }))
    return read({ from: 'ipfs', cid: rawCidOf(bytes).toString(), ...config }, {}, http)
  }

  it.each([Buffer.from('Zürich'), Buffer.from('\ufeffZürich'), Buffer.from('\ufeffZürich', 'utf16le')])(
    'decodes text without the gateway’s charset: %#',
    async (bytes) => {
      expect((await readBytes(bytes)).outputs).toEqual({ value: 'Zürich', sha256: `0x${hashOf(bytes)}` })
    },
  )

  it('offers to read only the hash of a binary file', async () => {
    const bytes = Uint8Array.of(0x89, 0xff)
    await expect(readBytes(bytes)).rejects.toMatchObject({ code: 'http_encoding', fixes: [{ settings: { expect: 'hash' } }] })
    expect((await readBytes(bytes, { expect: 'hash' })).outputs).toEqual({ sha256: `0x${hashOf(bytes)}` })
  })

  it('permits each gateway and its secret, and arweave.net by default', () => {
    const config = storageRead.config.parse({ from: 'arweave', fallbackGateways: ['https://b.example/?key={secret:B_KEY}'] })
    expect(storageRead.permissions?.(config)).toEqual({ hosts: ['arweave.net', 'b.example'], secrets: ['B_KEY'] })
    expect(storageRead.limits?.(config)).toMatchObject({ requests: 8, timeMs: 40_250 })
  })

  it.each([
    [{ from: 'arweave' }, ['bad_arweave_id arweaveId']],
    [{ from: 'arweave', arweaveId: DEMO_ARWEAVE_ID }, []],
    [{ from: 'ipfs', cid: path, fallbackGateways: [gateway] }, ['gateway_missing gateway']],
    [{ from: 'ipfs', cid: path, gateway, fallbackGateways: [gateway, 'https://ipfs.io'] }, ['gateway_retired fallbackGateways.1']],
  ])('checks the settings %j', (settings, issues) => {
    const found = storageRead.check?.({ config: storageRead.config.parse(settings), inputs: {} })
    expect(found?.map(({ code, path }) => `${code} ${path}`)).toEqual(issues)
  })
})
