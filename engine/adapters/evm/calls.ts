import { type Address, type Hex, hexToBigInt, maxUint96, numberToHex, type PublicClient } from 'viem'
import { Fault } from '../../../bricks/kit/fault'
import type { BlockRef, CallBlock, CallResult, Chain, ChainCall, SimulationResult, TriedCall } from '../../interfaces/chain'
import { isContractSenderError } from '../../protocol/settle/contract-sender'
import { decodeRevert, OUT_OF_GAS_REASON } from '../../protocol/settle/revert'
import { redactApiKeys } from '../json-rpc/node-urls'
import { isRevert, revertFault } from './reverts'
import { createReviveCheck } from './revive'
import { createReadLimiter } from './rpc/limit-reads'
import { type RpcSettings, readRpcError, toChainFault } from './rpc/rpc'

/** The type of `eth_getCode` with a block hash as its parameter (EIP-1898), which viem’s own type does not allow. */
interface GetCodeAt {
  Method: 'eth_getCode'
  Parameters: [Address, { blockHash: Hex } | 'latest' | 'pending']
  ReturnType: Hex
}

type Overrides = Record<string, { code?: Hex; balance?: Hex }>

const codeOverrides = (codes: TriedCall['codes']): Overrides | undefined =>
  codes && Object.fromEntries(Object.entries(codes).map(([address, code]) => [address, { code }]))

/** pallet-revive rejects a simulation with a gas limit unless its sender could pay for that gas, and a forwarder has no funds. */
const isUnfundedSender = (error: unknown): boolean => /^insufficient funds for gas/i.test(readRpcError(error)?.message ?? '')

/** Makes a request, and repeats it with a state override if the node rejects the sender for having code, or (if `mayFund`) for lacking funds. */
async function allowingAnySender(from: Address, request: (overrides?: Overrides) => Promise<Hex>, mayFund = false): Promise<Hex> {
  try {
    return await request()
  } catch (error) {
    const refusal = readRpcError(error)
    if (!refusal || isRevert(refusal)) throw error
    if (mayFund && isUnfundedSender(error)) return retry({ balance: numberToHex(maxUint96) }, error)
    if (isContractSenderError(error)) return retry({ code: '0x' }, error)
    throw error
  }

  function retry(override: Overrides[string], error: unknown): Promise<Hex> {
    return request({ [from]: override }).catch((second: unknown) => {
      // If the node has no state overrides, its first error is the informative one.
      const secondRefusal = readRpcError(second)
      throw secondRefusal && !isRevert(secondRefusal) ? error : second
    })
  }
}

/** Creates the read-only `Chain` methods: calls, simulations and balances. `relayer` is the default sender of simulations. */
export function createCaller(
  settings: RpcSettings,
  rpc: PublicClient,
  relayer: Address,
): Pick<Chain, 'call' | 'code' | 'tryCall' | 'simulate' | 'balanceWei' | 'isRevive'> {
  const isRevive = createReviveCheck(settings, rpc)
  const limited = createReadLimiter(isRevive)

  /** Runs `eth_call`. The block is identified by hash, so after a reorg the node returns an error instead of another block’s state. */
  async function call({ to, data, gas }: ChainCall, at?: BlockRef): Promise<Hex | null> {
    const block = at ? { blockHash: at.hash } : 'latest'
    const request = { to, data, ...(gas === undefined ? {} : { gas: numberToHex(gas) }) }
    try {
      const result = await rpc.request({ method: 'eth_call', params: [request, block] })
      // A node may return null for state that it has pruned, which must not be taken for an address without code.
      if (at && result === null)
        throw new Fault('chain_refused', `${settings.name} returned no result for a call at block ${at.hash}.`, {
          remedy: 'Check that the RPC URL serves this chain with its recent history.',
          retry: true,
        })
      if (result !== '0x') return result
      const code = await rpc.request<GetCodeAt>({ method: 'eth_getCode', params: [to, block] })
      return code === '0x' ? null : result
    } catch (error) {
      const refusal = readRpcError(error)
      throw refusal && isRevert(refusal) ? revertFault(to, refusal, error) : toChainFault(settings, error)
    }
  }

  async function code(address: Address): Promise<Hex> {
    try {
      return await rpc.request<GetCodeAt>({ method: 'eth_getCode', params: [address, 'latest'] })
    } catch (error) {
      throw toChainFault(settings, error)
    }
  }

  async function tryCall({ from, to, data, gas, codes }: TriedCall, at: CallBlock = 'latest'): Promise<CallResult> {
    const block = typeof at === 'string' ? at : { blockHash: at.hash }
    const request = { from, ...(to ? { to } : {}), data, ...(gas === undefined ? {} : { gas: numberToHex(gas) }) }
    try {
      const result = await allowingAnySender(
        from,
        (overrides) =>
          rpc.request({
            method: 'eth_call',
            params: overrides || codes ? [request, block, { ...codeOverrides(codes), ...overrides }] : [request, block],
          }),
        true,
      )
      const hasCode = result !== '0x' || !to || (await rpc.request<GetCodeAt>({ method: 'eth_getCode', params: [to, block] })) !== '0x'
      return hasCode ? { ok: true, data: result } : { ok: false, revert: { kind: 'no_code', reason: 'no contract code', data: '0x' } }
    } catch (error) {
      const refusal = readRpcError(error)
      if (!refusal || !isRevert(refusal)) throw toChainFault(settings, error)
      return { ok: false, revert: decodeRevert(refusal.data, redactApiKeys(refusal.message, settings.rpcUrls)) }
    }
  }

  async function simulate(
    { to, data, gas, valueWei }: Omit<TriedCall, 'from'>,
    from: Address = relayer,
    codes?: Readonly<Record<Address, Hex>>,
  ): Promise<SimulationResult> {
    // pallet-revive’s node ignores an estimate’s overrides, so it would report success and the gas of a call to an empty account.
    if (codes && (await isRevive()))
      throw new Fault('chain_refused', `${settings.name} cannot estimate a call to an undeployed contract.`, {
        remedy: 'Deploy the contract first.',
      })
    const value = valueWei ? { value: numberToHex(valueWei) } : {}
    const overrides = codeOverrides(codes)
    const request = { from, ...(to && { to }), data, ...value, ...(gas === undefined ? {} : { gas: numberToHex(gas) }) }
    try {
      const used = await allowingAnySender(from, (senderOverrides) =>
        rpc.request({
          method: 'eth_estimateGas',
          params: overrides || senderOverrides ? [request, 'latest', { ...overrides, ...senderOverrides }] : [request, 'latest'],
        }),
      )
      return { ok: true, gas: hexToBigInt(used) }
    } catch (error) {
      if (gas !== undefined && !valueWei && isUnfundedSender(error)) {
        const unlimited = await simulate({ ...(to && { to }), data }, from, codes)
        return unlimited.ok && unlimited.gas > gas ? { ok: false, reason: OUT_OF_GAS_REASON, data: '0x' } : unlimited
      }
      const refusal = readRpcError(error)
      if (!refusal || !isRevert(refusal)) throw toChainFault(settings, error)
      const { reason } = decodeRevert(refusal.data, redactApiKeys(refusal.message, settings.rpcUrls))
      return { ok: false, reason, data: refusal.data ?? '0x' }
    }
  }

  async function balanceWei(account: Address, at?: BlockRef): Promise<bigint> {
    try {
      return hexToBigInt(await rpc.request({ method: 'eth_getBalance', params: [account, at ? { blockHash: at.hash } : 'latest'] }))
    } catch (error) {
      throw toChainFault(settings, error)
    }
  }

  return { call: limited(call), code: limited(code), tryCall: limited(tryCall), simulate, balanceWei, isRevive }
}
