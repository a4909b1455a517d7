import { createBlock } from '@ethereumjs/block'
import { createCustomCommon, Mainnet } from '@ethereumjs/common'
import { SimpleStateManager } from '@ethereumjs/statemanager'
import { createFeeMarket1559Tx } from '@ethereumjs/tx'
import { Account, createAddressFromString } from '@ethereumjs/util'
import { createVM, runTx } from '@ethereumjs/vm'
import { createKeccak } from 'hash-wasm'
import secp256k1 from 'secp256k1'
import {
  type Abi,
  type Address,
  bytesToHex,
  concatBytes,
  createPublicClient,
  custom,
  decodeErrorResult,
  decodeEventLog,
  type Hex,
  hexToBytes,
  parseEther,
  toEventSelector,
} from 'viem'
import * as z from 'zod'
import { anchorAbi, feedAbi, feedGroupAbi, forwarderAbi, poolAbi, randomnessAbi, requestsAbi, safeCallsAbi } from './abi.gen'
import { CREATE2_PROXY } from './create2-proxy'

/** `amsterdam` is the execution-layer part of Glamsterdam. */
export type Hardfork = 'cancun' | 'prague' | 'osaka' | 'amsterdam'

/** A transaction. Any account without code can be its sender, because nothing is signed. */
export interface Transaction {
  from?: Address
  to?: Address
  data: Hex
  value?: bigint
  gas?: bigint
}

/** A mined transaction, or the name of the error that it reverted with. */
export type Mined =
  | { ok: true; gasUsed: number; returned: Hex; created: Address | undefined; events: { eventName: string; args: unknown }[] }
  | { ok: false; error: string }

export type MemoryChain = Awaited<ReturnType<typeof createMemoryChain>>

/** The default sender. */
export const SENDER = '0x00000000000000000000000000000000000a11ce'
const PROXY_CODE = `0x7f${'ff'.repeat(31)}e03601600081602082378035828234f58015156039578182fd5b8082525050506014600cf3` as const
const ABI = [...anchorAbi, ...feedAbi, ...feedGroupAbi, ...forwarderAbi, ...poolAbi, ...randomnessAbi, ...requestsAbi, ...safeCallsAbi]
const EVENTS = new Set(ABI.flatMap((item) => (item.type === 'event' ? [toEventSelector(item)] : [])))
const hex = z.templateLiteral(['0x', z.string()])
const callParams = z.tuple([z.object({ to: hex, data: hex })], z.unknown())

const hasher = await createKeccak(256)
/** WebAssembly takes a tenth of the time of the VM’s own Keccak-256. */
const keccakInWasm = (data: Uint8Array) => hasher.init().update(data).digest('binary')

/** libsecp256k1 is many times faster than the VM’s own `ecrecover`. */
const ecrecover = (digest: Uint8Array, v: bigint, r: Uint8Array, s: Uint8Array) =>
  secp256k1.ecdsaRecover(concatBytes([r, s]), Number(v - 27n), digest, false).subarray(1)

/** Creates an EVM in this process, with the deterministic deployment proxy. Gas is free, and time passes only with `advance`. */
export async function createMemoryChain({ chainId = 31_337, hardfork = 'prague' }: { chainId?: number; hardfork?: Hardfork } = {}) {
  const state = new SimpleStateManager()
  const vmFor = (hardfork: Hardfork) =>
    createVM({
      common: createCustomCommon({ chainId }, Mainnet, { hardfork, customCrypto: { ecrecover, keccak256: keccakInWasm } }),
      stateManager: state,
    })
  let vm = await vmFor(hardfork)
  let nowS = 1_800_000_000
  const blockNow = () =>
    createBlock(
      { header: { number: 1, timestamp: nowS, gasLimit: 60_000_000, baseFeePerGas: 0 } },
      { common: vm.common, skipConsensusFormatValidation: true },
    )
  let block = blockNow()
  await state.putAccount(createAddressFromString(CREATE2_PROXY), new Account(1n))
  await state.putCode(createAddressFromString(CREATE2_PROXY), hexToBytes(PROXY_CODE))
  await state.putAccount(createAddressFromString(SENDER), new Account(0n, parseEther('1000')))

  async function send({ from = SENDER, to, data, value = 0n, gas = 16_000_000n }: Transaction): Promise<Mined> {
    const tx = createFeeMarket1559Tx({ ...(to ? { to } : {}), data, value, gasLimit: gas }, { common: vm.common, freeze: false })
    tx.getSenderAddress = () => createAddressFromString(from)
    const { execResult, totalGasSpent, createdAddress, receipt } = await runTx(vm, { tx, block, skipNonce: true })
    const returned = bytesToHex(execResult.returnValue)
    if (execResult.exceptionError) return { ok: false, error: returned === '0x' ? execResult.exceptionError.error : nameError(returned) }
    const events = receipt.logs.flatMap(([, topics, data]) => {
      const [selector, ...indexed] = topics.map((topic) => bytesToHex(topic))
      return selector && EVENTS.has(selector) ? [decodeEventLog({ abi: ABI, topics: [selector, ...indexed], data: bytesToHex(data) })] : []
    })
    return { ok: true, gasUsed: Number(totalGasSpent), returned, created: createdAddress?.toString(), events }
  }

  /** Runs some work, and then undoes its changes to the state and the time. */
  async function isolate<T>(work: () => Promise<T>): Promise<T> {
    const startS = nowS
    await state.checkpoint()
    try {
      return await work()
    } finally {
      await state.revert()
      advance(startS - nowS)
    }
  }

  function advance(seconds: number) {
    if (seconds === 0) return
    nowS += seconds
    block = blockNow()
  }

  const call = async (request: { to: Address; data: Hex }) => succeeded(await isolate(() => send(request))).returned
  const client = createPublicClient({
    transport: custom({ request: ({ params }) => call(callParams.parse(params)[0]) }, { retryCount: 0 }),
  })

  return {
    chainId,
    send,
    call,
    isolate,
    advance,
    nowS: () => nowS,
    balanceOf: async (address: Address) => (await state.getAccount(createAddressFromString(address)))?.balance ?? 0n,
    codeAt: async (address: Address) => bytesToHex(await state.getCode(createAddressFromString(address))),
    read: client.readContract,
    async fork(next: Hardfork) {
      vm = await vmFor(next)
      block = blockNow()
    },
    async deploy(data: Hex): Promise<Address> {
      const { created } = succeeded(await send({ data }))
      if (!created) throw new Error('The contract was not created.')
      return created
    },
  }
}

/** Returns a transaction that must have succeeded. @throws its error otherwise. */
export function succeeded(mined: Mined): Extract<Mined, { ok: true }> {
  if (!mined.ok) throw new Error(mined.error)
  return mined
}

function nameError(data: Hex): string {
  const { errorName, args, abiItem } = decodeErrorResult<Abi>({ abi: ABI, data })
  if (errorName === 'CallbackFailed') return `${errorName}(${args?.[0]})`
  if ('inputs' in abiItem && abiItem.inputs[0]?.name === 'item') return `${errorName}(${args?.slice(0, 2)})`
  return errorName === 'Error' ? String(args?.[0]) : errorName
}
