/** The default runtime of 2022 describes no runtime APIs, so it must give the named refusals. `PHAT_SUBSTRATE_RUNTIME` names one that does. */

import { bytesToHex } from 'viem'
import { afterAll, beforeAll, expect, it } from 'vitest'
import * as z from 'zod'
import type { Hex, PortValues } from '@/bricks/kit'
import { encodeSs58 } from '@/bricks/kit/chains/ss58'
import { fakeHttp, runBrick } from '@/bricks/kit/run-brick.fixture'
import { assetHubEntry } from '@/bricks/kit/substrate/asset-hub.fixture'
import { checkedCallData } from '@/bricks/kit/substrate/call-payload-data'
import { excerptOf } from '@/bricks/kit/substrate/excerpt'
import type { Metadata } from '@/bricks/kit/substrate/metadata'
import { substrateCallConfig } from '@/bricks/substrate-call/config'
import { encodePayload } from '@/bricks/substrate-call/encode'
import substrateRead from '@/bricks/substrate-read'
import { withChainReads } from '@/engine/adapters/evm'
import { createSubstrateChain } from '@/engine/adapters/substrate'
import { startTestSubstrate } from '@/engine/host/supervisor/substrate/test-node.fixture'
import { chainOverHttp } from '@/engine/protocol/observe/chain-reads'
import type { SubstrateChain } from '@/engine/server'
import { remoteAccountOf } from './remote-account'
import { simulateExtrinsic } from './simulate-extrinsic'

const hasApis = Boolean(process.env.PHAT_SUBSTRATE_RUNTIME)
const OWNER: Hex = `0x${'0a'.repeat(32)}`
const USER: Hex = `0x${'0b'.repeat(32)}`
const SIBLING = 2034
/** The account of `OWNER` on this chain, if `OWNER` were on the sibling. */
const PAYER = remoteAccountOf(OWNER, SIBLING, 'sibling')
/** `System.remark_with_event("h")`, for the relay chain. */
const TRANSACT = { mode: 'transact', destination: 'relay', remoteCall: '0x00070468', feeDecimals: 12, refundTo: USER }
const NOT_SIMULATED = { state: 'not_simulated', reason: expect.stringContaining('the runtime has no DryRunApi') }

let node: Awaited<ReturnType<typeof startTestSubstrate>>
let chain: SubstrateChain
let metadata: Metadata
let block: Hex

beforeAll(async () => {
  node = await startTestSubstrate({ fund: [OWNER, PAYER] })
  chain = createSubstrateChain({ settings: node.settings })
  block = await node.build()
  metadata = (await chain.runtimeAt(block)).metadata
})
afterAll(() => node.close())

const payloadOf = (config: object, inputs: PortValues = {}) => encodePayload(substrateCallConfig.parse(config), inputs)

function simulate(payload: Hex) {
  const { id } = node.settings
  const context = { substrateChains: new Map([[id, chain]]), accounts: new Map([[id, OWNER]]), committee: 4 }
  return simulateExtrinsic({ slot: 0, node: 'call', chain: id, receiver: '0x00000000', payload, deliveryGas: 0 }, context)
}

it('reads a runtime API, or says that the runtime lacks it', async () => {
  const entry = assetHubEntry('api', 'LocationToAccountApi', 'convert_location')
  const junctions = [
    { type: 'Parachain', value: SIBLING },
    { type: 'AccountId32', value: { network: null, id: OWNER } },
  ]
  const location = JSON.stringify({ type: 'V5', value: { parents: 1, interior: { type: 'X2', value: junctions } } })
  const http = withChainReads(fakeHttp(() => ({})).http, { nodes: [node.settings], clock: { nowMs: Date.now } })
  const config = { chain: node.settings.id, entry, arguments: { location }, block: 'finalized' }
  const read = runBrick(substrateRead, { config, chain: chainOverHttp(http) })
  if (hasApis) expect((await read).outputs).toMatchObject({ value: { type: 'Ok', value: PAYER }, hash: block })
  else {
    await expect(read).rejects.toMatchObject({ code: 'runtime_changed', message: expect.stringContaining('it does not exist') })
    expect(() => excerptOf(metadata, entry)).toThrow(expect.objectContaining({ code: 'entry_missing' }))
  }
})

it('simulates a transfer and names why one fails, or says that it was not simulated', async () => {
  const entry = excerptOf(metadata, { kind: 'call', pallet: 'Balances', name: 'transfer_keep_alive' })
  const transfer = (value: string, onBehalfOf = '') =>
    simulate(payloadOf({ entry, arguments: { dest: USER }, amounts: { value: { decimals: 12, unit: '' } }, onBehalfOf }, { value }))
  const failure = (error: string) => ({ state: 'reverted', reason: `The call fails with ${error}.` })
  expect([await transfer('1.5'), await transfer('1000000'), await transfer('1.5', PAYER)]).toMatchObject(
    hasApis
      ? [{ state: 'accepted', from: OWNER }, failure('Token.NotExpendable'), failure('Proxy.NotProxy')]
      : Array(3).fill(NOT_SIMULATED),
  )
})

it('simulates the sending of an XCM Transact and names who pays for it, or refuses an XCM version that the runtime lacks', async () => {
  for (const xcmVersion of ['4', '5']) {
    const simulated = await simulate(payloadOf({ ...TRANSACT, xcmVersion }))
    expect(simulated, simulated.reason).toMatchObject(
      hasApis
        ? { state: 'accepted', reason: expect.stringContaining(`${encodeSs58(remoteAccountOf(OWNER, 1000, 'relay'))} makes the call`) }
        : { state: 'reverted', reason: 'The arguments of PolkadotXcm.send have changed in the chain’s runtime.' },
    )
  }
})

it.each(['4', '5'])('executes the message of XCM %s as its destination, or cannot encode it', async (xcmVersion) => {
  const payload = payloadOf({ ...TRANSACT, destination: 'parachain', parachain: 1000, xcmVersion })
  if (!hasApis) return expect(() => checkedCallData(metadata, payload)).toThrow(expect.objectContaining({ code: 'runtime_changed' }))
  const sent = metadata.build.buildCall('PolkadotXcm', 'send').codec.dec(checkedCallData(metadata, payload).slice(2))
  const { message } = z.object({ message: z.object({ type: z.string(), value: z.array(z.unknown()) }) }).parse(sent)
  // The sending chain puts the sender in front of the message.
  const sender = { type: 'X1', value: { type: 'AccountId32', value: { network: undefined, id: OWNER } } }
  const origin = { type: 'V5', value: { parents: 1, interior: { type: 'X1', value: { type: 'Parachain', value: SIBLING } } } }
  const codecs = metadata.build.buildRuntimeCall('DryRunApi', 'dry_run_xcm')
  const args = codecs.args.enc([origin, { ...message, value: [{ type: 'DescendOrigin', value: sender }, ...message.value] }])
  const { value } = codecs.value.dec(await chain.callApi('DryRunApi_dry_run_xcm', bytesToHex(args), block))
  const event = (type: string, fields: object) => expect.objectContaining({ value: { type, value: expect.objectContaining(fields) } })
  expect(value).toMatchObject({
    execution_result: { type: 'Complete' },
    emitted_events: expect.arrayContaining([
      event('Remarked', { sender: encodeSs58(PAYER, 2) }),
      event('Endowed', { account: encodeSs58(USER, 2) }),
    ]),
  })
})
