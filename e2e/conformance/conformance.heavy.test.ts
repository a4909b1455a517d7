// The same scenarios for every EVM client. They use the product as its users do, and judge it by what is on the chain.
import { encodeFunctionData, type Hex, parseEther, parseUnits } from 'viem'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { beaconOfChain } from '../../bricks/kit/drand/beacons'
import { startAnvil } from '../../engine/adapters/evm'
import { sampleFunctionsConsumerAbi, sampleVrfConsumerAbi } from '../../engine/contracts/samples/abi.gen'
import { connectChain, eventually, type TestChain } from './chain.fixture'
import { BAD_ORDERS, deskAbi } from './contracts.fixture'
import { startGeth } from './geth.fixture'
import { CONTROLLER, type Product, startProduct } from './product.fixture'
import { feedsGraph, functionsGraph, ordersGraph, vrfGraph } from './workflows.fixture'

const TIMEOUT_MS = 900_000
const url = process.env.PHAT_CONFORMANCE_URL
// Only the chain id 31337 has the demo beacon, which answers VRF requests without the internet.
const CLIENTS = url
  ? [{ name: new URL(url).host, start: async () => ({ url, stop: async () => {} }) }]
  : [
      { name: 'anvil', start: () => startAnvil({ blockTimeSeconds: 1, blocksPerEpoch: 4 }) },
      { name: 'geth before Glamsterdam', start: () => startGeth({ chainId: 31_337, hasGlamsterdam: false }) },
      { name: 'geth with Glamsterdam', start: () => startGeth({ chainId: 7_331, hasGlamsterdam: true }) },
    ]

describe.each(CLIENTS)('$name', { timeout: TIMEOUT_MS }, ({ name, start }) => {
  let node: Awaited<ReturnType<typeof start>>
  let chain: TestChain
  let product: Product
  let relayer: Hex
  /** What the relayer had after the setup, and what it has received since. */
  let fundedWei: bigint

  beforeAll(async () => {
    node = await start()
    chain = await connectChain(node.url)
    product = await startProduct(chain)
    relayer = await product.setUpChain()
    fundedWei = await chain.client.getBalance({ address: relayer })
  }, TIMEOUT_MS)
  afterAll(async () => {
    await product?.stop()
    await node?.stop()
  })

  const priceUrl = (path = '/price') => `http://${product.source.host}${path}`
  const order = (to: Hex, id: bigint) => chain.send({ to, data: encodeFunctionData({ abi: deskAbi, functionName: 'order', args: [id] }) })
  const expectRead = (call, value) => eventually(async () => expect(await chain.client.readContract(call)).toEqual(value))
  const expectFilled = (address: Hex, ids: bigint[]) => expectRead({ address, abi: deskAbi, functionName: 'filled' }, ids)

  function expectQuoted(what: string, quotedGas: number, usedGas: number) {
    console.log(`${name}, ${what}: quoted ${quotedGas} gas, used ${usedGas}, ratio ${(quotedGas / usedGas).toFixed(3)}`)
    expect.soft(Math.abs(quotedGas / usedGas - 1), what).toBeLessThanOrEqual(chain.isRevive ? 0.25 : 0.1)
  }

  /** Lets feeds be written `writes` times, and compares their creation and their last update with the quote. */
  async function writeAsQuoted(what: string, graph, terms, flags: string[], writes: number) {
    const chains = { [chain.id]: { controller: CONTROLLER, ...terms } }
    const body = { graph, targets: graph.meta.targets, committee: { n: 7, minConfidence: 3 }, chains }
    const [cost] = (await product.api.quote({ body })).costs
    const listTransactions = async () =>
      (await product.api.listTransactions({ params: { chain: chain.id }, query: { limit: 100 } })).transactions
    const firstNonce = await chain.client.getTransactionCount({ address: relayer })
    const { addresses, close } = await product.deploy(graph, flags)
    const rounds = await chain.untilRounds(addresses.at(-1), writes).finally(close)
    expect(new Set(rounds.map(({ args }) => args.answer))).toEqual(new Set([parseUnits('100', 8)]))

    await eventually(async () => expect((await listTransactions()).filter(({ status }) => status === 'open')).toEqual([]))
    const firstWrite = await chain.client.getTransaction({ hash: rounds[0].transactionHash })
    const creating = (await listTransactions()).filter(({ nonce }) => nonce >= firstNonce && nonce <= firstWrite.nonce)
    const gas = await Promise.all(creating.map(({ hash }) => chain.gasOf(hash)))
    expectQuoted(
      `creating ${what}`,
      cost.gasPerFirstWrite,
      gas.reduce((sum, each) => sum + each),
    )
    expectQuoted(`updating ${what}`, cost.gasPerWrite * addresses.length, await chain.gasOf(rounds.at(-1).transactionHash))
  }

  async function expectVerified({ runs }) {
    const id = await eventually(async () => (await runs()).find(({ status }) => status === 'settled').id)
    const evidence = await product.api.runEvidence({ params: { id } })
    expect(await product.phat('verify', product.save(JSON.stringify(evidence)))).toMatch(/\bvalid\b/i)
  }

  test('the funds that the setup asks for pay for check-chain, a first feed and 20 updates, as quoted', async () => {
    const checking = product.phat('check-chain', chain.id, '--yes').catch(String)
    await writeAsQuoted('a feed', feedsGraph(chain.id, priceUrl()), {}, [], 21)
    expect(await checking).toMatch(/^Phat Bricks.*^finality +passed/ms)
  })

  describe('with more funds', () => {
    beforeAll(async () => {
      const value = parseEther('200')
      await chain.send({ to: relayer, value })
      fundedWei += value
    })

    test('a group of five feeds with full history costs what was quoted', async () => {
      const graph = feedsGraph(chain.id, priceUrl(), { count: 5, everyMs: 30_000 })
      const flags = ['--group', `${chain.id}=on`, '--history', `${chain.id}=full`]
      await writeAsQuoted('a group', graph, { group: true, keepsAll: true }, flags, 2)
    })

    test.concurrent('each event leads to one call, with the state of its own block, and the evidence verifies', async () => {
      const desk = await chain.create('Desk')
      const deployment = await product.deploy(ordersGraph(chain.id, desk, { readsChain: true }))
      for (const id of [1n, 2n]) await order(desk, id)
      await expectFilled(desk, [1n, 2n])
      await expectVerified(deployment)
    })

    test.concurrent('a receiver that reverts or burns its gas fails only its own call', async () => {
      const desk = await chain.create('Desk')
      const { id, runs } = await product.deploy(ordersGraph(chain.id, desk))
      for (const orderId of [BAD_ORDERS.reverts, BAD_ORDERS.burnsGas, 3n]) await order(desk, orderId)
      await expectFilled(desk, [3n])
      await eventually(async () => {
        expect(await runs()).toMatchObject([
          { status: 'settled' },
          { status: 'failed', reason: expect.stringMatching(new RegExp(desk, 'i')) },
          { status: 'failed', reason: expect.stringContaining('unknown order') },
        ])
        expect((await product.api.getDeployment({ params: { id } })).health.openItems).toMatchObject({ count: 2 })
      })
    })

    test.concurrent('a Functions request is answered', async () => {
      const consumer = { address: await chain.create('SampleFunctionsConsumer'), abi: sampleFunctionsConsumerAbi }
      const [router] = (await product.deploy(functionsGraph(chain.id, priceUrl(), consumer.address))).addresses
      await chain.untilCode(router)
      await chain.send({
        to: consumer.address,
        data: encodeFunctionData({ ...consumer, functionName: 'requestPrice', args: [router, 'ETH'] }),
      })
      await expectRead({ ...consumer, functionName: 'price' }, parseUnits('100', 8))
    })

    test.concurrent('VRF works where the chain has the BLS precompiles, and is refused elsewhere', async () => {
      const consumer = { address: await chain.create('SampleVrfConsumer'), abi: sampleVrfConsumerAbi }
      const deploying = product.deploy(vrfGraph(chain.id, consumer.address))
      if (chain.isRevive) return await expect(deploying).rejects.toThrow('randomness_unsupported')
      const [coordinator] = (await deploying).addresses
      // The coordinator’s constructor verifies a round of its beacon.
      await chain.untilCode(coordinator)
      if (!beaconOfChain(chain.id).isSimulated) return console.log(`${name}: no VRF request was sent, because it needs drand’s relays.`)
      await chain.send({
        to: consumer.address,
        data: encodeFunctionData({ ...consumer, functionName: 'requestWords', args: [coordinator] }),
      })
      await expectRead({ ...consumer, functionName: 'lastWords' }, [expect.any(BigInt), expect.any(BigInt)])
    })

    test('four operators’ nodes write a feed and fill orders, also after one of them is killed', async () => {
      const [desk, { nodes, key, flags }] = await Promise.all([chain.create('Desk'), product.startOperators()])
      const feed = await product.deploy(feedsGraph(chain.id, priceUrl('/nodes'), { everyMs: 30_000, hasDeviation: true }), flags, key)
      const calls = await product.deploy(ordersGraph(chain.id, desk, { readsChain: true }), flags, key)
      await order(desk, 1n)
      await Promise.all([expectFilled(desk, [1n]), chain.untilRounds(feed.addresses[0], 1)])

      await nodes[0].stop('SIGKILL')
      product.source.prices.set('/nodes', 60)
      await order(desk, 2n)
      await expectFilled(desk, [1n, 2n])
      const rounds = await chain.untilRounds(feed.addresses[0], 2)
      expect(rounds.map(({ args }) => args.answer)).toEqual([parseUnits('100', 8), parseUnits('60', 8)])
      await expectVerified(calls)
    })

    test('what has left the relayer since the setup is what the deployments were charged', async () => {
      const { deployments } = await product.api.listDeployments()
      await eventually(async () => {
        const details = await Promise.all(deployments.map(({ id }) => product.api.getDeployment({ params: { id } })))
        const chargedWei = details.flatMap(({ gasSpent }) => gasSpent).reduce((sum, { last30DaysWei }) => sum + BigInt(last30DaysWei), 0n)
        expect(chargedWei).toBe(fundedWei - (await chain.client.getBalance({ address: relayer })))
      })
    })
  })
})
