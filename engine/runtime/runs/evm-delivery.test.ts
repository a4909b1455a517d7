import fc from 'fast-check'
import { concatHex, type Hex, numberToHex, zeroAddress, zeroHash } from 'viem'
import { expect, test } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { ANCHOR_ADDRESS } from '../../contracts/addresses.gen'
import { DELIVERY_SELECTORS } from '../../protocol/settle/delivery-event'
import { isDeliveredBy } from './evm-delivery'

const [OBSERVED, EXPIRY] = [1_000, 1_010]
const runRef = { deployment: zeroHash, run: zeroHash }
const call = { anchor: ANCHOR_ADDRESS, slot: 0, receiver: zeroAddress, observedAtMs: OBSERVED * 1_000, validUntilMs: EXPIRY * 1_000 }
const word = (value: number) => numberToHex(value, { size: 32 })
const blockAt = (number: number) => ({ number: BigInt(number), hash: word(number), timeMs: number * 1_000 })
const refuse = (message: string) => Promise.reject(new Fault('chain_refused', message, { remedy: '', retry: true }))

/** A chain behind a load balancer. Successive requests reach full nodes whose heads are `heads`, in rotation. */
function chainWith({ deliveredIn = Number.POSITIVE_INFINITY, heads = [0], hasLogs = true }) {
  let requests = 0
  const nextHead = () => heads[requests++ % heads.length] ?? 0
  const event = { hash: zeroHash, topics: [DELIVERY_SELECTORS[0], zeroHash, zeroHash], data: concatHex([0, 0, 1].map(word)) }
  return {
    settings: { name: 'Chain', blockTimeMs: 1_000 },
    head: async () => blockAt(nextHead()),
    block: async (number: bigint) => (number <= nextHead() ? blockAt(Number(number)) : null),
    async call(_: unknown, at?: { hash: Hex }) {
      const head = nextHead()
      const number = Number(at?.hash ?? head)
      if (number > head) return refuse('header for hash not found')
      return head - number > 128 ? refuse('state not available: historical state') : word(Number(deliveredIn <= number))
    },
    async logs({ from, to }: { from: bigint; to: bigint }) {
      if (!hasLogs) return refuse('You can make eth_getLogs requests with up to a 10 block range.')
      return from <= deliveredIn && deliveredIn <= Math.min(Number(to), nextHead()) ? [event] : []
    },
  }
}

test('no pruning, lag or range limit makes a call final too early, or a delivered one lost', async () => {
  const nearby = fc.integer({ min: OBSERVED - 5, max: EXPIRY + 5 })
  const worlds = fc.record({
    final: nearby,
    deliveredIn: fc.option(fc.integer({ min: OBSERVED, max: EXPIRY }), { nil: Number.POSITIVE_INFINITY }),
    heads: fc.array(fc.oneof(nearby, fc.constantFrom(EXPIRY + 64, EXPIRY + 2_400)), { minLength: 1, maxLength: 5 }),
    hasLogs: fc.boolean(),
  })
  const property = fc.asyncProperty(worlds, async (world) => {
    const { final, deliveredIn, heads, hasLogs } = world
    const isInSync = heads.every((head) => head === heads[0] && head >= final)
    const result = await isDeliveredBy(chainWith(world), runRef, call, blockAt(final)).catch(Fault.from)
    if (result instanceof Fault) expect({ isInSync, retry: result.retry }).toEqual({ isInSync: false, retry: true })
    else if (result || final > EXPIRY || (isInSync && hasLogs)) expect(result).toBe(deliveredIn <= final)
  })
  await fc.assert(property, { numRuns: 2_000 })
})

test('the head of a node on a fork says nothing about the final block', async () => {
  const final = { ...blockAt(EXPIRY + 1), hash: zeroHash }
  await expect(isDeliveredBy(chainWith({ heads: [2_000] }), runRef, call, final)).rejects.toMatchObject({ code: 'chain_behind' })
})

test('a feed write that a later one has overwritten is found by its event', async () => {
  const chain = chainWith({ deliveredIn: OBSERVED, heads: [2_000] })
  expect(await isDeliveredBy(chain, runRef, { ...call, isFeed: true }, blockAt(EXPIRY + 1))).toBe(true)
})
