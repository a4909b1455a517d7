import { decode } from 'cborg'
import {
  type Abi,
  type Address,
  concat,
  createPublicClient,
  encodeAbiParameters,
  encodeFunctionData,
  type Hex,
  hexToBytes,
  http,
  numberToHex,
  parseEventLogs,
  sha256,
  stringToHex,
  zeroHash,
} from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { signDemoRound } from '../../../../bricks/kit/drand/demo'
import { signatureOnChain } from '../../../../bricks/kit/drand/points'
import { coordinatorAbi, operatorAbi, routerAbi } from '../../../../bricks/kit/requests/abi'
import { requestsAbi } from '../../../contracts/abi.gen'
import { requestsBytecode } from '../../../contracts/bytecode.gen'
import { SAMPLE_CONSUMERS, SAMPLE_CRE_WORKFLOW, SAMPLE_FUNCTIONS_SOURCE, SAMPLE_JOB_ID } from '../../../contracts/sample-addresses'
import { sampleCreReceiverAbi, sampleFunctionsConsumerAbi, samplePayoutAbi, sampleUpkeepAbi } from '../../../contracts/samples/abi.gen'
import { firstChain } from '../../../host/start/settings'
import type { Chain } from '../../../interfaces/chain'
import { randomnessAddress } from '../../../protocol/settle/answers/answer-contracts'
import { testKey } from '../../../runtime/testing/saved-chain.fixture'
import { type Anvil, startAnvil } from '../anvil'
import { createContract, createDeployClient, fundLocal } from '../deploy'
import { deployProxied } from '../proxied-contracts'
import { readSampleConsumers } from './read-sample-consumers'
import { demoMarket, deploySampleConsumers, sampleConsumers } from './sample-consumers'
import { connectSampleSender, sendToSample } from './sample-sender'
import { sendSampleRequest, setSampleFailing } from './send-sample-request'

const deployerKey = testKey('sample deployer')
const deployer = privateKeyToAddress(deployerKey)
const PRICE = numberToHex(199_925_000_000n, { size: 32 })
let anvil: Anvil
let chain: Chain
let router: Address

const call = (to: Address, abi: Abi, functionName: string, ...args: unknown[]) => ({
  to,
  data: encodeFunctionData({ abi, functionName, args }),
})
const send = (...parts: Parameters<typeof call>) => sendToSample(chain, call(...parts))
const simulate = (...parts: Parameters<typeof call>) => chain.simulate(call(...parts))
const read = () => readSampleConsumers(chain)

async function eventOf<const A extends Abi>(abi: A, { hash }: { hash: Hex }) {
  const { logs } = await createPublicClient({ transport: http(anvil.url) }).getTransactionReceipt({ hash })
  const [log] = parseEventLogs({ abi, logs })
  if (!log) throw new Error('The transaction emitted no such event.')
  return log
}

beforeAll(async () => {
  anvil = await startAnvil({ accounts: 0 })
  await fundLocal(anvil.url, deployer)
  chain = connectSampleSender(firstChain(anvil.url, { chainId: 31_337, anchor: deployer, feedFactory: deployer, local: true }))
  await expect(read()).rejects.toMatchObject({ code: 'samples_missing', remedy: 'Run “npx --no-install phat setup”.' })
  const options = { rpcUrl: anvil.url, deployerKey }
  expect(await deploySampleConsumers(options)).toBeNull()
  // This router’s writer is the samples’ sender, so that the test can answer.
  const args = encodeAbiParameters([{ type: 'address' }, { type: 'address' }], [chain.relayer, deployer])
  router = await createContract(createDeployClient(options), options, 'Requests', concat([requestsBytecode, args]))
}, 60_000)
afterAll(() => anvil?.stop())

it('creates the samples, Randomness, the demo token and the payout in four transactions, once', async () => {
  await deploySampleConsumers({ rpcUrl: anvil.url, deployerKey })
  // The fifth transaction created this test’s router.
  expect(await chain.nonce(deployer, 'latest')).toBe(5)
  for (const address of [...Object.values(SAMPLE_CONSUMERS), randomnessAddress(chain.settings.id)])
    expect(await chain.code(address)).not.toBe('0x')
})

it('counts every call of payout(), and emits the count', async () => {
  const payout = () => send(SAMPLE_CONSUMERS.payout, samplePayoutAbi, 'payout')
  expect((await read()).payout.payoutCount).toBe(0)
  await payout()
  expect(await eventOf(samplePayoutAbi, await payout())).toMatchObject({ eventName: 'PayoutCalled', args: { payoutCount: 2n } })
  expect((await read()).payout.payoutCount).toBe(2)
})

it('creates nothing on another chain, where nobody else can create the samples either', async () => {
  const other = await startAnvil({ accounts: 0, chainId: 1 })
  try {
    const options = { rpcUrl: other.url, deployerKey }
    await fundLocal(other.url, deployer)
    expect(await deploySampleConsumers(options)).toBeNull()
    for (const contract of [sampleConsumers(), demoMarket()]) expect(await deployProxied(options, contract)).not.toBeNull()
    expect(await createDeployClient(options).getTransactionCount({ address: deployer })).toBe(0)
  } finally {
    await other.stop()
  }
})

it('counts an upkeep that is performed twice', async () => {
  for (const _ of [1, 2]) expect((await sendSampleRequest(chain.settings, { kind: 'upkeep' })).requestId).toBeNull()
  expect((await read()).upkeep).toMatchObject({ isDue: true, dueCount: 1, performCount: 0 })
  for (const _ of [1, 2]) await send(SAMPLE_CONSUMERS.upkeep, sampleUpkeepAbi, 'performUpkeep', '0x')
  expect((await read()).upkeep).toMatchObject({ isDue: false, dueCount: 1, performCount: 2 })
})

it.each([
  [undefined, 'ETH'],
  ['é'.repeat(200), 'é'.repeat(200)],
])('writes a Functions request as FunctionsRequest.sol does', async (argument, symbol) => {
  const log = await eventOf(routerAbi, await sendSampleRequest(chain.settings, { kind: 'functions', router, argument }))
  if (log.eventName !== 'Requested') throw new Error('Not a request.')
  const zero = concat(['0xc25820', zeroHash])
  const head = concat(['0x6c', stringToHex('codeLocation'), zero, '0x68', stringToHex('language'), zero])
  expect(log.args.data.startsWith(head)).toBe(true)
  const rest = hexToBytes(`0xbf${log.args.data.slice(head.length)}ff`)
  expect(decode(rest)).toEqual({ source: SAMPLE_FUNCTIONS_SOURCE, args: [symbol] })
})

it('takes a Functions answer only from the router that it asked, and again after a failed callback', async () => {
  const { requestId } = await sendSampleRequest(chain.settings, { kind: 'functions', router })
  const direct = await simulate(SAMPLE_CONSUMERS.functions, sampleFunctionsConsumerAbi, 'handleOracleFulfillment', requestId, PRICE, '0x')
  expect(direct.ok).toBe(false)
  await setSampleFailing(chain.settings, 'functions', true)
  expect((await simulate(router, requestsAbi, 'answer', requestId, PRICE, '0x')).ok).toBe(false)
  await setSampleFailing(chain.settings, 'functions', false)
  await send(router, requestsAbi, 'answer', requestId, PRICE, '0x')
  expect((await read()).functions).toMatchObject({ answerCount: 1, price: BigInt(PRICE), error: null })

  const second = await sendSampleRequest(chain.settings, { kind: 'functions', router })
  await send(router, requestsAbi, 'answer', second.requestId, '0x', stringToHex('x'.repeat(256)))
  expect((await read()).functions).toMatchObject({ answerCount: 2, price: null, error: 'x'.repeat(256) })
})

async function askOperator() {
  const log = await eventOf(operatorAbi, await sendSampleRequest(chain.settings, { kind: 'any-api', argument: 'BTC' }))
  if (log.eventName !== 'OracleRequest') throw new Error('Not a request.')
  const { requestId, payment, callbackAddr, callbackFunctionId, cancelExpiration } = log.args
  return { ...log.args, terms: [requestId, payment, callbackAddr, callbackFunctionId, cancelExpiration] }
}

it('serves an Any API request through either fulfil function, once', async () => {
  const first = await askOperator()
  expect(first).toMatchObject({ specId: stringToHex(SAMPLE_JOB_ID), dataVersion: 1n })
  expect(decode(hexToBytes(concat(['0xbf', first.data, '0xff'])))).toEqual({ symbol: 'BTC' })
  const fulfil = [SAMPLE_CONSUMERS.operator, operatorAbi, 'fulfillOracleRequest', ...first.terms, PRICE] as const
  await send(...fulfil)
  expect(await simulate(...fulfil)).toMatchObject({ ok: false, reason: expect.stringContaining('Must have a valid requestId') })
  const second = await askOperator()
  await send(SAMPLE_CONSUMERS.operator, operatorAbi, 'fulfillOracleRequest2', ...second.terms, concat([second.requestId, zeroHash]))
  expect((await read()).anyApi).toMatchObject({ answerCount: 2, price: 0n })
})

it('closes an Any API request whose callback fails, as Operator does', async () => {
  const before = (await read()).anyApi.answerCount
  const fulfil = [SAMPLE_CONSUMERS.operator, operatorAbi, 'fulfillOracleRequest', ...(await askOperator()).terms, PRICE] as const
  await setSampleFailing(chain.settings, 'any-api', true)
  expect(await chain.call(call(...fulfil))).toBe(zeroHash)
  expect((await eventOf(operatorAbi, await send(...fulfil))).eventName).toBe('OracleResponse')
  expect((await simulate(...fulfil)).ok).toBe(false)
  expect((await read()).anyApi).toMatchObject({ isFailing: true, answerCount: before })
  await setSampleFailing(chain.settings, 'any-api', false)
})

it('stores two random words from the local Randomness', async () => {
  const asked = await sendSampleRequest(chain.settings, { kind: 'vrf' })
  const log = await eventOf(coordinatorAbi, asked)
  if (log.eventName !== 'Requested') throw new Error('Not a request.')
  expect(log.args.id).toBe(asked.requestId)
  await send(log.address, coordinatorAbi, 'answer', log.args.id, signatureOnChain(signDemoRound(log.args.round)))
  expect(new Set((await read()).vrf.words).size).toBe(2)
})

it('takes a CRE report only with its workflow’s name and owner', async () => {
  const { name, owner } = SAMPLE_CRE_WORKFLOW
  const metadata = (workflow: string, by: Address) =>
    concat([zeroHash, stringToHex(sha256(stringToHex(workflow)).slice(2, 12)), by, '0x0001'])
  for (const wrong of [metadata('other', owner), metadata(name, deployer), concat([metadata(name, owner), zeroHash])])
    expect((await simulate(SAMPLE_CONSUMERS.cre, sampleCreReceiverAbi, 'onReport', wrong, PRICE)).ok).toBe(false)
  await send(SAMPLE_CONSUMERS.cre, sampleCreReceiverAbi, 'onReport', metadata(name, owner), PRICE)
  expect((await read()).cre).toMatchObject({ reportCount: 1, price: BigInt(PRICE) })
})
