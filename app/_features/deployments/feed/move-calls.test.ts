import { decodeFunctionData, zeroAddress } from 'viem'
import { expect, it } from 'vitest'
import type { EvmWallet } from '@/app/_features/wallet/find-evm-wallet'
import { feedAbi } from '@/engine/contracts/abi.gen'
import { sendWithWallet } from './evm-wallet'
import { moveCall, proposeMoveCall } from './move-calls'

const address = `0x${'11'.repeat(20)}` as const
const writer = `0x${'22'.repeat(20)}` as const
const controller = `0x${'ab'.repeat(20)}` as const
const feed = { address, chain: 'eip155:10', rpcUrl: null }

it('encodes the calls that the feed has', () => {
  const proposal = proposeMoveCall(feed, writer, zeroAddress)
  expect(decodeFunctionData({ abi: feedAbi, data: proposal.data })).toEqual({ functionName: 'proposeMove', args: [writer, zeroAddress] })
  expect(proposal.cast).toBe(
    `cast send ${address} 'proposeMove(address,address)' ${writer} ${zeroAddress} --chain 10 --rpc-url "$RPC_URL" --interactive`,
  )
  expect(decodeFunctionData({ abi: feedAbi, data: moveCall(feed).data }).functionName).toBe('move')
})

/** A wallet on chain 1, which records what it sends. */
function walletOf({ switches = true } = {}) {
  const sent: unknown[] = []
  let chainId = '0x1'
  const wallet: EvmWallet = {
    async request({ method, params = [] }) {
      if (method === 'eth_requestAccounts') return [writer, controller]
      if (method === 'wallet_switchEthereumChain' && switches) chainId = '0xa'
      if (method === 'eth_sendTransaction') sent.push(...params)
      return method === 'eth_chainId' ? chainId : '0xhash'
    },
  }
  return { wallet, sent }
}

it('sends from the controller, after switching to the feed’s chain', async () => {
  const { wallet, sent } = walletOf()
  const call = proposeMoveCall(feed, writer, controller)
  expect(await sendWithWallet(wallet, call, `0x${'AB'.repeat(20)}`)).toEqual({ hash: '0xhash' })
  expect(sent).toEqual([{ from: controller, to: address, data: call.data, chainId: '0xa' }])
})

it('sends nothing from another account or on another chain, and reports a rejection', async () => {
  const { wallet, sent } = walletOf({ switches: false })
  expect(await sendWithWallet(wallet, moveCall(feed), address)).toEqual({
    error: expect.stringContaining('Select the controller’s account'),
  })
  expect(await sendWithWallet(wallet, moveCall(feed))).toEqual({ error: expect.stringContaining('Switch the wallet to chain 10') })
  expect(sent).toEqual([])
  const rejecting = { request: () => Promise.reject({ code: 4001, message: 'User rejected the request.' }) }
  expect(await sendWithWallet(rejecting, moveCall(feed))).toEqual({ error: 'User rejected the request.' })
})
