import { expect, test, vi } from 'vitest'
import { Fault } from '@/bricks/kit'
import { addressOf, fakeChain, fakePool, fakeToken } from '@/bricks/kit/onchain/fake-chain.fixture'
import { withChainReads } from '@/engine/adapters/evm'
import { problemOf } from '../http/problem'
import { packFault, unpackFault } from '../jobs/faults'
import type { JobHttp } from '../jobs/protocol'
import { performProbeAddress } from './probe-address-job'

const NOW_MS = Date.UTC(2027, 0, 3)
const chain = 'eip155:777'
const [BASE, QUOTE, FUNDED, EMPTY] = [addressOf(1), addressOf(2), addressOf(3), addressOf(4)]
const pool = (liquidity: number) => fakePool({ tokens: [BASE, QUOTE], price: () => 2, liquidity: () => liquidity })
const node = fakeChain({ [BASE]: fakeToken('TKN'), [QUOTE]: fakeToken('GOV'), [FUNDED]: pool(1e22), [EMPTY]: pool(0) }, () => NOW_MS)

/** Serves the chain. No exchange lists its tokens. */
const http: JobHttp = {
  async request({ url, body = '' }) {
    if (url !== `chain:${chain}`) return { status: 404, headers: {}, body: '', receivedAtMs: NOW_MS }
    const answer = await node.request({ chain, ...JSON.parse(body) }).then(
      (result) => ({ result }),
      (error) => ({ error: { code: 3, message: Fault.from(error).message } }),
    )
    return { status: 200, headers: {}, body: JSON.stringify(answer), receivedAtMs: NOW_MS }
  },
}

function probe(address: string, through = http) {
  vi.spyOn(Date, 'now').mockReturnValue(NOW_MS)
  return performProbeAddress({ name: 'probeAddress', body: { chain, address, token: BASE } }, through)
}

test('a pool is read through the job’s HTTP client', async () => {
  expect(await probe(FUNDED)).toMatchObject({ pair: 'TKN/GOV', candidates: [{ entry: { kind: 'pool', contract: FUNDED } }] })
})

test('an empty pool is a refusal with a remedy, and no server error', async () => {
  expect(await probe(EMPTY).catch(problemOf)).toMatchObject({ status: 422, code: 'address_unsupported', remedy: expect.any(String) })
})

test('a refusal keeps its guard’s code on the way from the job process to the client', async () => {
  const sent = JSON.stringify(await probe(EMPTY).catch(packFault))
  expect(problemOf(unpackFault(JSON.parse(sent)))).toMatchObject({ code: 'address_unsupported', causeCode: 'pool_empty' })
})

test('a node that is down is not named by its URL', async () => {
  const url = 'https://rpc.node.invalid/v2/my-key'
  const fetch = () => Promise.reject(new Error(`Cannot connect to ${url}`))
  const down = withChainReads(http, { nodes: [{ id: chain, rpcUrls: [url] }], clock: { nowMs: () => NOW_MS }, fetch })
  const problem = await probe(FUNDED, down).catch(problemOf)
  expect(problem).toMatchObject({ status: 503, code: 'chain_unreachable' })
  expect(JSON.stringify(problem)).not.toMatch(/node\.invalid|my-key/)
})
