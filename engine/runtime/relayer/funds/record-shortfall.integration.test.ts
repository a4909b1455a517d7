import { parseEther, serializeTransaction } from 'viem'
import { afterEach, expect, test } from 'vitest'
import { feedWrite, rowGraph } from '../../coordinator/queue.fixture'
import { idOf, NODE_DOWN, resultOrCode } from '../../testing/stand-ins.fixture'
import { CHAIN, openStoredDeployments, RELAYER } from '../../testing/stored-deployments.fixture'
import { signWithHigherFee } from '../raise-fee'
import { recordShortfall } from './record-shortfall'

const { store, query, deploy, depsAt } = await openStoredDeployments()
await store.openAccount({ chain: CHAIN, address: RELAYER, nextNonce: 0, genesis: idOf(1) })

const chainWith = (balanceWei) => ({ settings: { id: CHAIN, name: 'Ethereum', local: true }, balanceWei, gasPriceWei: async () => 2n })
const takeShortfalls = () =>
  query('delete from relayer_shortfall returning chain, deployment_id as id, needed::int, at_ms::int as "atMs", nonce')

afterEach(takeShortfalls)

test('a shortfall is stored only for a deployment, and its run keeps trying', async () => {
  const { id } = await deploy(rowGraph(feedWrite))
  const [deps, chain] = [depsAt({ nowMs: 7 }), chainWith(async () => 0n)]
  await recordShortfall(deps, chain, { deployment: null, needed: 4n })
  expect(await recordShortfall(deps, chain, { deployment: id, needed: 5n, nonce: 3 })).toMatchObject({
    code: 'relayer_empty',
    retry: true,
    message: expect.stringContaining('0 test ETH on Ethereum'),
    remedy: expect.stringContaining(`ETH to the relayer ${RELAYER}`),
  })
  expect(await takeShortfalls()).toEqual([{ chain: CHAIN, id, needed: 5, atMs: 7, nonce: 3 }])
})

test('waiting runs share a reading of the funds for ten seconds', async () => {
  let ethers = 0
  const chain = chainWith(async () => parseEther(String(ethers)))
  const balances = []
  for (const nowMs of [0, 9_999, 10_000]) {
    ethers++
    balances.push((await recordShortfall(depsAt({ nowMs }), chain, {})).message.match(/has (\d)/)[1])
  }
  expect(balances).toEqual(['1', '1', '3'])
})

test('funds that cannot be read do not hide why the run waits', async () => {
  const chain = chainWith(() => Promise.reject(NODE_DOWN))
  const fault = await recordShortfall(depsAt({ nowMs: 0 }), chain, {})
  expect(fault).toMatchObject({ code: 'relayer_empty', retry: true, remedy: expect.stringContaining('Chains page') })
})

test.each([
  [100n, 3, { gas: 10n }, 1, []],
  [99n, 4, 'relayer_empty', 0, [{ needed: 100, nonce: 4 }]],
])(
  'with %s wei, a replacement that may cost 100 is stored or recorded as a shortfall',
  async (balance, nonce, result, stored, shortfalls) => {
    const { id } = await deploy(rowGraph(feedWrite))
    await query(
      `insert into nonce (chain, address, nonce, purpose, ref, status, "to", data, created_ms) values ($1, $2, $3, 'settlement', $4, 'open', $2, '0x01', 0)`,
      ...[CHAIN, RELAYER, nonce, id],
    )
    const raw = serializeTransaction({ type: 'eip1559', chainId: 1, data: '0x01' })
    const tx = { hash: idOf(nonce), raw, nonce, gas: 10n, maxFeePerGasWei: 10n, maxPriorityFeePerGasWei: 1n }
    const chain = { ...chainWith(async () => balance), simulate: async () => ({ ok: false }), sign: async () => tx }
    const record = { chain: CHAIN, address: RELAYER, deployment: id, nonce }
    const replacement = await resultOrCode(signWithHigherFee(depsAt({ nowMs: 0 }), chain, record, tx, { number: 1n }))
    expect([replacement, await takeShortfalls()]).toMatchObject([result, shortfalls])
    expect(await store.transactions(CHAIN, RELAYER, [nonce])).toHaveLength(stored)
  },
)
