import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { createTestClient, http } from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { deploySampleConsumers, fundLocal } from '../../../adapters/evm'
import { type Anvil, startAnvil } from '../../../adapters/evm/anvil'
import { SAMPLE_CONSUMERS_CHAIN as chain, DEMO_CONTRACTS } from '../../../contracts/sample-addresses'
import { testKey } from '../../../runtime/testing/saved-chain.fixture'
import { confirmAddress, dryRun } from '../../../sdk'
import { EXIT } from '../../command'
import { main } from '../../main'

const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-confirm-'))
const out = path.join(folder, 'feed.json')
const { token, vault, factory, pools } = DEMO_CONTRACTS
const at = (address: string) => `${chain}:${address}`
let anvil: Anvil

beforeAll(async () => {
  const deployerKey = testKey('sample deployer')
  anvil = await startAnvil({ accounts: 0 })
  await fundLocal(anvil.url, privateKeyToAddress(deployerKey))
  await deploySampleConsumers({ rpcUrl: anvil.url, deployerKey })
  await createTestClient({ mode: 'anvil', transport: http(anvil.url) }).mine({ blocks: 2 })
}, 60_000)
beforeEach(() => void vi.stubEnv('PHAT_DIR', folder))
afterAll(async () => {
  await anvil?.stop()
  rmSync(folder, { recursive: true })
})

async function phat(...args: string[]) {
  const lines: string[] = []
  for (const method of ['log', 'error'] as const) vi.spyOn(console, method).mockImplementation((line) => void lines.push(line))
  return { code: await main([...args, '--rpc', anvil.url]), output: lines.join('\n') }
}

const read = () => JSON.parse(readFileSync(out, 'utf8'))
const settings = (graph = read()) => graph.nodes.find(({ brick }) => brick === 'sources').config
const said = (code: number, text: RegExp) => ({ code, output: expect.stringMatching(text) })

function editEntry(change: (entry) => void) {
  const graph = read()
  change(settings(graph).sources[0])
  writeFileSync(out, JSON.stringify(graph))
}

test('a token becomes a dollar feed from its pools and exchanges', async () => {
  expect(await phat('confirm', token, '--chain', '31337', '-o', out)).toEqual(
    said(EXIT.ok, /moves it by 2.*WETH counts as ETH.*3 must answer/s),
  )
  expect(read().nodes.map(({ brick }) => brick)).toEqual(['interval', 'price-oracle', 'sources', 'median', 'feed-write'])
  expect(settings().sources.map(({ kind }) => kind)).toEqual(['pool', 'pool', 'market', 'market', 'market', 'market'])
  expect(await phat('dry-run', out, '--committee', '1')).toEqual(said(EXIT.ok, /Would write 3\.\d+ .*DEMO \/ USD/))
})

test('sources of every kind are added to a file, and each is compared with the list', async () => {
  await phat('confirm', at(token), '--select', pools[0], '--select', 'kraken', '--window', '1h', '-o', out)
  const url = 'https://market.demo.invalid/coinbase/products/USD-DEMO/ticker'
  const args = ['confirm', out, at(pools[1]), '--source', 'small', url, '--value', 'price', '--source', 'api']
  expect((await phat(...args)).output).toMatch(/looks like the inverse of .*Kraken.*small/)
  expect((await phat(...args, '--invert', '--write')).code).toBe(EXIT.ok)
  expect(settings().sources).toMatchObject([
    { windowMs: 3_600_000 },
    { exchange: 'kraken' },
    { name: 'api', invert: true },
    { name: 'small' },
  ])
  expect((await phat('confirm', out, '--source', 'api', '--no-invert')).output).toMatch(/looks like the inverse of .*Kraken.*small/)
  expect(await phat('confirm', out, '--source', 'Kraken')).toEqual(said(EXIT.usage, /nothing to confirm/))
})

test('a rate joins market prices only as the lower of both', async () => {
  const args = ['confirm', at(pools[0]), at(vault), '--select', vault, '-o', out, '--json']
  const { code, output } = await phat(...args)
  const answer = JSON.parse(output).sources[1].questions[0].options[0].arguments
  expect([code, answer]).toEqual([EXIT.different, ['--lower-of-both']])
  expect((await phat(...args, ...answer)).code).toBe(EXIT.ok)
  expect(await phat('dry-run', out, '--committee', '1')).toEqual(said(EXIT.ok, /Would write 3\.\d+ /))
})

test('a pool that is confirmed again keeps its guards, and names what has changed', async () => {
  // A confirmation renews the price of the quote currency, which follows the clock on the demo market.
  vi.setSystemTime(Date.now())
  onTestFinished(() => void vi.useRealTimers())
  await phat('confirm', at(pools[0]), '--min-depth', '500', '--source', 'deep', '-o', out)
  const before = read()
  expect(await phat('confirm', out, '--write')).toEqual(said(EXIT.ok, /below its min depth/))
  expect(read()).toEqual(before)
  editEntry((entry) => Object.assign(entry.baseToken, { decimals: 6 }))
  expect(await phat('confirm', out)).toEqual(said(EXIT.different, /Changed since.*with 6 decimals/s))
  await phat('confirm', out, '--write')
  expect(settings().sources).toMatchObject([{ name: 'deep', baseToken: { decimals: 18 } }])
})

test('a rate above its limit is accepted only on request', async () => {
  await phat('confirm', at(vault), '--pair', 'VWETH/ETH', '--margin', '2', '-o', out)
  editEntry((entry) => Object.assign(entry.confirmed, { rate: '1' }))
  expect(await phat('dry-run', out, '--committee', '1')).toEqual(
    said(EXIT.ok, /Would write 1\.02 .*phat confirm .* --source 'vWETH vault'/s),
  )
  expect(await phat('confirm', out, '--write')).toEqual(said(EXIT.different, /above its limit of 1\.02.*--range proposed/))
  await phat('confirm', out, '--write', '--range', 'proposed')
  expect(settings().sources).toMatchObject([{ margin: '2', confirmed: { rate: expect.stringMatching(/^1\.05/) } }])
})

test.each([
  [[at(vault), '--call', 'totalSupply'], EXIT.different, /In which currency.*--quote ETH/s],
  [[at(factory)], EXIT.refused, /no token, pool, vault or feed/],
  [[at('0x12')], EXIT.refused, /40 hexadecimal digits/],
  [[token], EXIT.usage, /needs its chain/],
  [[at(token), '--select', 'nasdaq'], EXIT.usage, /cannot be selected.*kraken/],
  [[at(token), '--value', 'price'], EXIT.usage, /--value does not apply to an address/],
  [[at(pools[0]), '--margin', '5'], EXIT.usage, /No selected source has the setting “margin”/],
  [[at(pools[0]), '--window', '10s'], EXIT.usage, /“windowMs” is not valid/],
])('%j writes nothing', async (args, code, text) => {
  rmSync(out, { force: true })
  expect(await phat('confirm', ...args, '-o', out)).toEqual(said(code, text))
  expect(read).toThrow('ENOENT')
})

test('the SDK draws a feed, adds to it, and returns questions, doubts and refusals', async () => {
  const options = { live: true, rpcUrls: [anvil.url] }
  const { workflow } = await confirmAddress({ chain, address: pools[0] }, {}, options)
  const rate = [{ chain, address: vault }, { select: [vault] }, { ...options, workflow }] as const
  expect(await confirmAddress(...rate)).toMatchObject({ ok: false, questions: [{ options: [{ choices: { lowerOfBoth: true } }] }] })
  const both = await confirmAddress(rate[0], { ...rate[1], lowerOfBoth: true }, rate[2])
  expect(both.doubts).toContain('vWETH vault: A rate is not a market price. It stays up if the token loses its peg.')
  expect((await dryRun(both.workflow, { ...options, committee: 1 })).writes).toHaveLength(1)
  expect((await confirmAddress({ chain, address: factory }, {}, options)).reason.code).toBe('address_unsupported')
  expect((await confirmAddress({ chain, address: token })).reason.code).toBe('not_recorded')
  await expect(confirmAddress({ chain, address: token }, { select: ['nasdaq'] }, options)).rejects.toThrow(RangeError)
})
