import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import type { ChainInfo } from '@/app/_schemas'
import { deployGraph, feedGraph, type Installation, readerOf } from '@/engine/runtime/testing/installation.fixture'
import { findChain } from '../chains/chain-reads'
import { member, requireToken, root, serveTeam, Visitor } from '../team/team.fixture'

vi.setConfig({ testTimeout: 180_000, hookTimeout: 180_000 })

const SOON = { timeout: 90_000, interval: 200 }
const chain = 'eip155:31337'
const to = `0x${'12'.repeat(20)}`
const price = { mode: 'call', function: 'price() returns (uint256)', decimals: 0, when: 'above', line: '100', rearm: '50', everyBlocks: 1 }
let installation: Installation
let local: ChainInfo
let deaf: string

const deploy = (brick: string, config: object) =>
  deployGraph(installation, feedGraph(installation.source.origin, { brick, config: { chain, ...config } }), 4)
const emit = (body: object) => root.does('emitSampleEvent', { params: { chain }, body })
const watchOf = async (id: string, who = root) => (await who.does('getDeployment', { params: { id } })).watch
const runsOf = async (deployment: string) => (await root.does('listRuns', { query: { deployment } })).runs
async function firstSighting(deployment: string) {
  await expect.poll(() => runsOf(deployment), SOON).not.toEqual([])
  return (await root.does('getRun', { params: { id: (await runsOf(deployment)).at(-1).id } })).sighting
}

beforeEach(requireToken)

beforeAll(async () => {
  installation = await serveTeam({ hasSamples: true })
  local = (await root.does('listChains')).chains[0]
  // The token has no price.
  deaf = await deploy('chain-threshold', { ...price, contract: local.samples[0]?.address })
})
afterAll(() => installation.close())

test('equal presses at one moment, at two servers, are an event each and take no nonce of the relayer', async () => {
  const elsewhere = async () => (await installation.engine.emitSample(findChain(chain).settings, { event: 'PriceSet', price: 7n })).hash
  const here = async () => (await emit({ event: 'PriceSet', price: '7' })).transaction
  const hashes = await Promise.all([here, here, here, elsewhere, elsewhere, elsewhere].map((press) => press()))
  const logs = await readerOf(installation).getLogs({ address: local.samples[1]?.address, fromBlock: 0n })
  expect(logs.map(({ transactionHash }) => transactionHash).sort()).toEqual(hashes.toSorted())
  const sent = await root.does('getTransaction', { params: { chain, hash: hashes[0] } })
  expect(sent).toMatchObject({ call: { name: 'setPrice' }, events: [{ event: { name: 'PriceSet' } }] })
  expect(sent.from).not.toBe(local.relayer?.address.toLowerCase())
})

test('a press is refused with a wrong value, by a viewer, and on a chain that is not local', async () => {
  const press = (body: object, who = root) => who.tries('emitSampleEvent', { params: { chain }, body })
  for (const wrong of [{ amount: '-1' }, { amount: `0.${'1'.repeat(19)}` }, { amount: '1', to: '0x12' }])
    expect(await press({ event: 'Transfer', ...wrong })).toBe('bad_request')
  expect(await press({ event: 'PriceSet', price: '1' }, await member('Vi', 'viewer'))).toBe('role_missing')
  const other = { ...findChain(chain).settings, local: false }
  await expect(installation.engine.emitSample(other, { event: 'PriceSet', price: 1n })).rejects.toMatchObject({ code: 'samples_missing' })
})

test('a run says which event woke it, and its deployment how far it has looked and how many wait', async () => {
  // Block timestamps are whole seconds, so a trigger deployed too soon would also find the token's earlier transfers.
  const { timestamp } = await readerOf(installation).getBlock()
  await expect.poll(() => Date.now() / 1_000).toBeGreaterThan(Number(timestamp) + 1)
  const id = await deploy('chain-event', { contract: local.samples[0]?.address, decimals: 18, perMinute: 1 })
  const { transaction, block } = await emit({ event: 'Transfer', amount: '12.5', to })
  const { fields, ...listed } = await firstSighting(id)
  expect(listed).toMatchObject({ transaction, block: { number: block }, words: expect.stringMatching(/^Transfer .* in block/) })
  expect(fields.slice(1)).toEqual([
    { name: 'to', value: to },
    { name: 'value', value: '12.5' },
  ])
  expect((await runsOf(id))[0].sighting).toEqual(listed)

  for (const amount of ['1', '2', '3']) await emit({ event: 'Transfer', amount })
  await expect.poll(async () => (await watchOf(id)).waiting, SOON).toBeGreaterThan(1)
  expect((await watchOf(id)).looked.block).toBeGreaterThan(block)
  await installation.engine.act(installation.owner.act('pause', id))
  expect(await watchOf(id)).toMatchObject({ kind: 'event', finality: 0, looked: null, waiting: 0, threshold: null })
})

test('a run for an event that does not fit its signature can be looked at', async () => {
  const id = await deploy('chain-event', { contract: local.samples[1]?.address, event: 'PriceSet(address caller, uint256 price)' })
  await emit({ event: 'PriceSet', price: '1' })
  expect(await firstSighting(id)).toMatchObject({ words: expect.stringContaining('Chain event in block'), fields: [] })
  expect((await runsOf(id))[0]).toMatchObject({ status: 'skipped', lastSeq: 2 })
})

test('a threshold is armed, crossed, and armed again only at its level', async () => {
  const id = await deploy('chain-threshold', { ...price, contract: local.samples[1]?.address })
  const states = []
  for (const value of ['10', '150', '70', '40']) {
    const { block } = await emit({ event: 'PriceSet', price: value })
    await expect.poll(async () => (await watchOf(id)).looked?.block ?? 0, SOON).toBeGreaterThanOrEqual(block)
    states.push((await watchOf(id)).threshold)
  }
  expect(states).toEqual(['armed', 'crossed', 'crossed', 'armed'])
  expect((await firstSighting(id)).fields).toEqual([{ name: 'value', value: '150' }])
})

test('what keeps a chain from being followed is said with its remedy, but not in the node’s words to a guest', async () => {
  await expect
    .poll(async () => (await watchOf(deaf)).problem, SOON)
    .toMatchObject({ message: expect.stringMatching(/revert/), remedy: expect.stringMatching(/\w/) })
  const guest = new Visitor()
  await guest.does('openLink', { body: await root.does('makeLink', { body: { subject: `deployment:${deaf}` } }) })
  expect((await watchOf(deaf, guest)).problem).toMatchObject({ message: 'The RPC node does not respond as expected.', remedy: '' })
})
