import { type Address, createTestClient, encodeFunctionData, erc20Abi, type Hex, http, parseAbi, zeroAddress } from 'viem'
import type { SettleAccount } from '../../../../bricks/kit'
import { Fault } from '../../../../bricks/kit/fault'
import { sampleTokenAbi } from '../../../contracts/abi.gen'
import { SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import { isTestSafe, TEST_TOKEN } from '../../../contracts/sample-addresses'
import { testSafeCode, testTokenCode } from '../../../contracts/samples/stand-in-safe.gen'
import type { Chain, ChainCall, ChainSettings } from '../../../interfaces/chain'
import { createSafeCallsCall } from '../../../protocol/settle/safe-calls-module'
import { fundLocal } from '../deploy'
import { toChainFault } from '../rpc/rpc'
import { connectSampleSender, sendToSample } from './sample-sender'

const testSafeAbi = parseAbi(['function exec(address to, bytes data)', 'function enableModule(address module)'])
/** A test Safe is topped up to this many allowances. */
const FUNDED_PERIODS = 10n
/** Creating the module needs more gas than a call to a sample. */
const SETUP_GAS = 8_000_000n

function connect(settings: ChainSettings, safe: Address): Chain {
  if (isTestSafe(settings, safe)) return connectSampleSender(settings)
  throw new Fault('test_safe_unavailable', `${safe} on ${settings.name} is not a test Safe.`, {
    remedy: 'Test Safes exist only on the local chain. Have a real Safe execute the setup file.',
  })
}

/**
 * Creates a test Safe, the test token and the Safe module unless they exist, enables the module, and tops up the Safe’s coins and its test
 * and sample tokens. Nothing is granted yet.
 * @throws {Fault} `test_safe_unavailable`, `sample_not_emitted`, `chain_unreachable`.
 */
export async function fundTestSafe(settings: ChainSettings, { safe, allowances }: Pick<SettleAccount, 'safe' | 'allowances'>) {
  const chain = connect(settings, safe)
  const url = settings.rpcUrls[0] ?? ''
  const asFault = (error: unknown): never => {
    throw toChainFault(settings, error)
  }
  const anvil = createTestClient({ mode: 'anvil', transport: http(url) })
  async function setCode(address: Address, bytecode: Hex) {
    if ((await chain.code(address)) === '0x') await anvil.setCode({ address, bytecode }).catch(asFault)
  }
  await setCode(TEST_TOKEN.address, testTokenCode)
  await setCode(safe, testSafeCode)
  if ((await chain.code(SAFE_CALLS_ADDRESS)) === '0x') await sendToSample(chain, createSafeCallsCall(), { gas: SETUP_GAS, isSilent: true })
  await sendToSample(chain, {
    to: safe,
    data: encodeFunctionData({ abi: testSafeAbi, functionName: 'enableModule', args: [SAFE_CALLS_ADDRESS] }),
  })
  for (const { asset, limit } of allowances) {
    const wanted = limit * FUNDED_PERIODS
    if (asset === zeroAddress && (await chain.balanceWei(safe)) < wanted) await fundLocal(url, safe, wanted).catch(asFault)
    if (!isMintable(settings, asset)) continue
    const held = await chain.call({ to: asset, data: encodeFunctionData({ abi: erc20Abi, functionName: 'balanceOf', args: [safe] }) })
    const mint = topUpCallOf(safe, { asset, limit }, BigInt(held ?? 0))
    if (mint) await sendToSample(chain, mint)
  }
}

/** Whether anyone may mint a token, which holds for the test token and the sample token. */
export const isMintable = ({ samples }: Pick<ChainSettings, 'samples'>, asset: string): boolean =>
  [TEST_TOKEN.address, samples?.token.toLowerCase()].includes(asset)

/** Returns the call that mints what a test Safe lacks of a token, or undefined if it holds enough. */
export function topUpCallOf(safe: Address, { asset, limit }: { asset: Address; limit: bigint }, held: bigint): ChainCall | undefined {
  const missing = limit * FUNDED_PERIODS - held
  if (missing <= 0n) return undefined
  return { to: asset, data: encodeFunctionData({ abi: sampleTokenAbi, functionName: 'mint', args: [safe, missing] }) }
}

/** Has a test Safe make the calls of a setup or revoke file. @throws {Fault} `test_safe_unavailable`, `sample_not_emitted`. */
export async function callFromTestSafe(settings: ChainSettings, safe: Address, calls: readonly { to: Address; data: Hex }[]) {
  const chain = connect(settings, safe)
  for (const { to, data } of calls) {
    const call = { to: safe, data: encodeFunctionData({ abi: testSafeAbi, functionName: 'exec', args: [to, data] }) }
    await sendToSample(chain, call, { gas: SETUP_GAS })
  }
}
