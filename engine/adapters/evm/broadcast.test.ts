import { RpcRequestError, serializeTransaction, zeroAddress } from 'viem'
import { expect, test, vi } from 'vitest'
import { createBroadcast } from './broadcast'

const RAW = serializeTransaction({ chainId: 1, nonce: 5, gas: 21_000n, maxFeePerGas: 1n, to: zeroAddress })
const refuse = (message: string) => () => Promise.reject(new RpcRequestError({ body: {}, url: '', error: { code: -32_000, message } }))
const NODES = {
  accepts: {},
  empty: { eth_sendRawTransaction: async () => '0x' },
  down: { eth_sendRawTransaction: () => Promise.reject(new Error('It is down.')) },
  rejects: { eth_sendRawTransaction: refuse('insufficient funds for gas * price + value') },
  has: { eth_sendRawTransaction: refuse('already known'), eth_getTransactionByHash: async () => ({ blockHash: null }) },
  claims: { eth_sendRawTransaction: refuse('already known') },
  mined: { eth_getTransactionByHash: async () => ({ blockHash: '0x01' }), eth_getTransactionCount: async () => '0x6' },
}
const USUAL = { eth_sendRawTransaction: '0x01', eth_getTransactionByHash: null, eth_getTransactionCount: '0x5' }

function open(names: string[]) {
  const [sent, reported]: string[][] = [[], []]
  const clientOf = (name: string) => ({
    async request({ method }) {
      if (method === 'eth_sendRawTransaction') sent.push(name)
      return NODES[name][method]?.() ?? USUAL[method]
    },
  })
  const clients = new Map(names.map((name, at) => [`https://node${at}.invalid`, clientOf(name)]))
  const ranking = { order: (urls) => urls, hedgeAfterMs: () => 60_000, isSlow: () => false, report: (_, one) => reported.push(one.problem) }
  return { sent, reported, broadcast: createBroadcast({ name: 'Chain', rpcUrls: [...clients.keys()] }, { clients, ranking }, zeroAddress) }
}

test.each([
  [['accepts', 'rejects'], false, 'accepted', 1],
  [['accepts', 'rejects'], true, 'accepted', 2],
  [['rejects', 'accepts'], false, 'accepted', 2],
  [['empty', 'accepts'], false, 'accepted', 2],
  [['has', 'down'], false, 'accepted', 2],
  [['rejects', 'claims'], false, 'unconfirmed', 2],
  [['down', 'rejects'], false, 'TransactionRejected', 2],
  [['down', 'empty'], false, 'chain_unreachable', 2],
])('with the nodes %j and toAll %s, a transaction ends as %s after %i offers', async (names, toAll, outcome, offers) => {
  const { broadcast, sent } = open(names)
  const nameOf = (error) => (error.code === 'chain_unreachable' ? error.code : error.constructor.name)
  expect([await broadcast(RAW, { toAll }).catch(nameOf), sent.length]).toEqual([outcome, offers])
})

test.each([
  ['accepts', 999, 3, []],
  ['accepts', 1_000, 3, ['accepted a transaction, but did not pass it on']],
  ['has', 1_000, 2, []],
  ['rejects', 1_000, 3, []],
  ['mined', 1_000, 2, ['did not show a mined transaction']],
])(
  'if the second node “%s” a transaction that is repeated after %i ms, there are %i offers and the faults %j',
  async (other, ms, ...rest) => {
    const now = vi.spyOn(performance, 'now').mockReturnValue(0)
    const { broadcast, sent, reported } = open(['accepts', other])
    await broadcast(RAW)
    now.mockReturnValue(ms)
    await broadcast(RAW).finally(() => now.mockRestore())
    expect([sent.length, reported]).toEqual(rest)
  },
)
