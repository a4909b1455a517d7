import { numberToHex } from 'viem'
import { expect, test } from 'vitest'
import { substrateChainId } from '../../../bricks/kit/chains/chain-id'
import { createSubstrateChain } from '.'

const hashOf = (number: number) => numberToHex(number, { size: 32 })

/** Opens a client whose stored block time is 12 s. `build` finalizes blocks on its node, and returns the block time that the client then has. */
function openChain({ local = false, keptBlocks = 256 } = {}) {
  const times = [0]
  const methods: string[] = []
  function respond(method: string, params: (string | number)[]) {
    const number = Number(params.at(-1))
    if (method === 'chain_getFinalizedHead') return { result: hashOf(times.length - 1) }
    if (method === 'chain_getBlockHash') return { result: hashOf(number) }
    if (method === 'chain_getHeader') return { result: { number, parentHash: hashOf(number - 1) } }
    if (number < times.length - keptBlocks) return { error: { code: 4003, message: 'State already discarded' } }
    return { result: `0x${Buffer.from(BigUint64Array.of(BigInt(times[number])).buffer).toString('hex')}` }
  }
  const chain = createSubstrateChain({
    settings: { id: substrateChainId(hashOf(0)), name: 'A chain', rpcUrls: ['http://127.0.0.1'], blockTimeMs: 12_000, local },
    async fetch(_, { body }) {
      const { method, params } = JSON.parse(body)
      methods.push(method)
      return Response.json(respond(method, params))
    },
  })
  async function build(count: number, blockMs: number) {
    for (let built = 0; built < count; built++) times.push(times.at(-1) + blockMs)
    await chain.final()
    return chain.settings.blockTimeMs
  }
  return { build, times, methods }
}

test('a client follows a lasting change of the block time within 80 blocks, in both directions', async () => {
  const { build } = openChain()
  expect([await build(201, 12_000), await build(80, 6_000), await build(80, 2_000), await build(80, 12_000)]).toEqual([
    12_000, 6_000, 2_000, 12_000,
  ])
})

test('a stall or a burst of blocks does not change the block time, even in the first measurement', async () => {
  const { build, times } = openChain()
  times.push(...Array.from({ length: 199 }, (_, index) => (index + 1) * 6_000))
  expect([await build(1, 3_600_000), await build(100, 6_000), await build(40, 500)]).toEqual([6_000, 6_000, 6_000])
})

test('a young chain and a node that keeps few blocks are measured with the blocks that they have', async () => {
  expect([await openChain().build(3, 6_000), await openChain({ keptBlocks: 50 }).build(1_000, 6_000)]).toEqual([6_000, 6_000])
})

test('the stored block time stays if no blocks can be measured, and on the local chain', async () => {
  const chains = [openChain({ keptBlocks: 1 }).build(200, 6_000), openChain().build(200, 0), openChain({ local: true }).build(200, 500)]
  expect(await Promise.all(chains)).toEqual(Array(3).fill(12_000))
})

test('the block time is measured once in 20 blocks', async () => {
  const { build, methods } = openChain()
  await build(200, 6_000)
  methods.length = 0
  await build(19, 6_000)
  expect(methods).not.toContain('chain_getBlockHash')
})
