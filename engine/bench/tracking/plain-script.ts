import {
  createWalletClient,
  encodeDeployData,
  encodeFunctionData,
  getContractAddress,
  type Hex,
  http,
  parseGwei,
  parseUnits,
  zeroAddress,
} from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import * as z from 'zod'
import { fundLocal } from '../../adapters/evm'
import { feedAbi } from '../../contracts/abi.gen'
import { feedBytecode } from '../../contracts/bytecode.gen'
import { testKey } from '../../runtime/testing/saved-chain.fixture'
import { isOutside } from './measure'

export const DECIMALS = 8
const FEES = { maxFeePerGas: parseGwei('20'), maxPriorityFeePerGas: parseGwei('1') }
const pricesSchema = z.object({ prices: z.array(z.string()) })

/**
 * Creates the baseline: one key that writes its own feeds. It is as fast as a script can be, because it remembers its values and nonces,
 * estimates nothing and waits for no receipt.
 */
export async function openPlainScript(rpcUrl: string, sourceUrl: string, pairs: number) {
  const account = privateKeyToAccount(testKey(`plain script for ${sourceUrl}`))
  await fundLocal(rpcUrl, account.address)
  const client = createWalletClient({ transport: http(rpcUrl) })
  const chainId = await client.getChainId()
  let nonce = 0
  const send = async (call: { to?: Hex; data: Hex; gas: bigint }) =>
    client.sendRawTransaction({ serializedTransaction: await account.signTransaction({ ...call, ...FEES, chainId, nonce: nonce++ }) })

  const feeds = Array.from({ length: pairs }, (_, at) => getContractAddress({ from: account.address, nonce: BigInt(at) }))
  const creation = encodeDeployData({
    abi: feedAbi,
    bytecode: feedBytecode,
    args: [account.address, zeroAddress, DECIMALS, 'Plain', false],
  })
  for (const _ of feeds) await send({ data: creation, gas: 2_000_000n })

  const written: number[] = []
  async function poll() {
    const { prices } = pricesSchema.parse(await (await fetch(sourceUrl)).json())
    const writes = feeds.map((to, at) => {
      const price = prices[at]
      if (price === undefined || !isOutside(Number(price), written[at] ?? 0)) return null
      written[at] = Number(price)
      const args = [parseUnits(price, DECIMALS), BigInt(Date.now())] as const
      return send({ to, data: encodeFunctionData({ abi: feedAbi, functionName: 'write', args }), gas: 100_000n })
    })
    await Promise.all(writes)
  }
  return { feeds, poll }
}
