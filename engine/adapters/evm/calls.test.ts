import { createPublicClient, custom, encodeErrorResult, parseAbi, RpcRequestError, zeroAddress } from 'viem'
import { expect, test } from 'vitest'
import * as z from 'zod'
import { findRevert } from '../../runtime/relayer/delivery-failure'
import { createCaller } from './calls'

const forwarder = `0x${'f0'.repeat(20)}` as const
const delivery = { forwarder, receiver: `0x${'11'.repeat(20)}`, payload: '0x', deliveryGas: 100_000 } as const
const locked = encodeErrorResult({ abi: parseAbi(['error Error(string)']), args: ['vault is locked'] })
const REVERTED = { code: 3, message: 'execution reverted', data: locked }
const NOT_EOA = { code: -32_000, message: 'invalid sender address, address is not EOA (EIP-3607)' }
const UNFUNDED = { code: -32_000, message: 'insufficient funds for gas * price + value (968000000): address 0xf0f0 have 0' }
const reviveFailure = (name: string) => ({
  code: -32_000,
  message: `failed to run contract: Module(ModuleError { index: 90, error: [11, 0, 0, 0], message: Some("${name}") })`,
})

type Reply = string | { code: number; message: string; data?: unknown }
const paramsSchema = z.tuple([z.object({ from: z.string(), gas: z.string().optional() }), z.unknown(), z.unknown().optional()])

/** Creates a chain whose node answers each simulation with the result or the JSON-RPC error that `answer` returns. */
function chainAnswering(
  answer: (call: { from: string; gas: number; overrides: unknown; method: string }) => Reply,
  id: `eip155:${number}` = 'eip155:1',
) {
  async function request({ method, params }: { method: string; params?: unknown }) {
    const [{ from, gas }, , overrides] = paramsSchema.parse(params)
    const reply = answer({ from, gas: Number(gas), overrides, method })
    if (typeof reply === 'string') return reply
    throw new RpcRequestError({ body: {}, error: reply, url: '' })
  }
  const rpc = createPublicClient({ transport: custom({ request }, { retryCount: 0 }) })
  return { relayer: zeroAddress, ...createCaller({ id, name: 'Test', rpcUrls: [] }, rpc, zeroAddress) }
}
const revertOn = (chain: ReturnType<typeof chainAnswering>) => findRevert(chain, delivery, ['latest'], false)

test.each<[string, Reply, string]>([
  ['geth', REVERTED, 'vault is locked'],
  ['Nethermind', { code: -32_015, message: 'VM execution error.', data: `Reverted ${locked}` }, 'vault is locked'],
  ['Nethermind, without a reason', { code: -32_015, message: 'VM execution error.', data: 'Reverted 0x' }, 'reverted without a reason'],
  ['Hardhat', { code: -32_603, message: 'Internal error', data: { data: locked } }, 'vault is locked'],
  ['pallet-revive, for a trap', reviveFailure('ContractTrapped'), 'reverted without a reason'],
  ['pallet-revive, for an unpaid deposit', reviveFailure('StorageDepositLimitExhausted'), 'out of gas'],
  ['pallet-revive, for an unpaid fee', { code: -32_000, message: 'Not enough gas supplied: Off by: 7' }, 'out of gas'],
])('reads the revert of %s', async (_, reply, reason) => {
  expect(await revertOn(chainAnswering(() => reply))).toMatchObject({ reason })
})

test('removes the sender’s code with a state override if the node rejects a contract as the sender', async () => {
  const chain = chainAnswering(({ overrides }) => (JSON.stringify(overrides) === `{"${forwarder}":{"code":"0x"}}` ? REVERTED : NOT_EOA))
  expect(await revertOn(chain)).toMatchObject({ kind: 'error', reason: 'vault is locked' })
  expect(await chain.simulate({ to: delivery.receiver, data: '0x' }, forwarder)).toMatchObject({ reason: 'vault is locked' })
})

test('without state overrides, the gas is measured from another account, whose revert reason is only a hint', async () => {
  const rejecting = (answer: (gas: number) => Reply) =>
    chainAnswering(({ from, gas, overrides }) => {
      if (overrides) return { code: -32_602, message: 'too many arguments, want at most 2' }
      return from === forwarder ? NOT_EOA : answer(gas)
    })
  expect(await revertOn(rejecting(() => REVERTED))).toMatchObject({ kind: 'unknown', otherSenderReason: 'vault is locked' })
  const { kind, gasNeeded = 0 } = await revertOn(rejecting((gas) => (gas < 321_000 ? { code: -32_000, message: 'out of gas' } : '0x01')))
  expect([kind, gasNeeded >= 300_000 && gasNeeded <= 315_000]).toEqual(['out_of_gas', true])
})

test('simulates from a sender without funds on pallet-revive, whose estimates ignore state overrides', async () => {
  const chain = chainAnswering(({ method, gas, overrides }) => {
    if (method === 'eth_estimateGas') return gas ? UNFUNDED : '0x7530'
    return gas && !JSON.stringify(overrides ?? {}).includes('balance') ? UNFUNDED : REVERTED
  }, 'eip155:420420419')
  const call = { to: delivery.receiver, data: '0x' } as const
  expect(await revertOn(chain)).toMatchObject({ kind: 'error', reason: 'vault is locked' })
  expect(await chain.simulate({ ...call, gas: 30_000n }, forwarder)).toEqual({ ok: true, gas: 30_000n })
  expect(await chain.simulate({ ...call, gas: 29_999n }, forwarder)).toMatchObject({ ok: false, reason: 'out of gas' })
  await expect(chain.simulate(call, zeroAddress, { [call.to]: '0xfd' })).rejects.toMatchObject({ code: 'chain_refused' })
  await expect(chain.simulate({ ...call, gas: 30_000n, valueWei: 1n })).rejects.toMatchObject({ code: 'chain_refused' })
})
