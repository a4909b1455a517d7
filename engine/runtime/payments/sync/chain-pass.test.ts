import { pad, toHex } from 'viem'
import { expect, test } from 'vitest'
import { Fault } from '../../../../bricks/kit'
import { SAFE } from '../../../workflow/compile/safe-calls.fixture'
import { openPass, readPage } from './chain-pass'

const jobs = [{ safe: SAFE, job: pad('0x01') }]
const refusal = (message: string) => new Fault('chain_refused', message, { remedy: '' })

/** Searches a million blocks backwards, on a node that has a transaction in each of `blocks` and may refuse a filter. */
async function search(blocks: number[], refuse: (filter: { from: bigint; to: bigint }) => string | false = () => false) {
  const all = blocks.map((block, at) => ({ block: BigInt(block), hash: toHex(at) }))
  async function logs(filter) {
    const message = refuse(filter)
    if (message) throw refusal(message)
    return all.filter(({ block }) => block >= filter.from && block <= filter.to)
  }
  const pass = await openPass({ settings: {}, head: async () => ({}), final: async () => ({}), logs })
  const pages: number[][] = []
  let last = 1_000_000n
  while (last >= 0n) {
    const page = await readPage(pass, jobs, 0n, last)
    if (!page) break
    pages.unshift(page.logs.map(({ block }) => Number(block)))
    last = page.from - 1n
  }
  return { pages, last }
}

test('pages have every event once, never divide a block, and widen where there are none', async () => {
  const blocks = [0, ...Array.from({ length: 90 }, (_, at) => 995_000 + Math.floor(at / 3)), 1_000_000]
  const { pages } = await search(blocks)
  expect(pages.flat()).toEqual(blocks)
  expect(Math.max(...pages.map(({ length }) => length))).toBeLessThan(25)
  expect(pages.length).toBeLessThan(20)
})

test('a search reaches the oldest block that the node has kept', async () => {
  const { pages, last } = await search([5, 987_654], ({ from }) => from < 987_654n && 'pruned history unavailable')
  expect([pages.flat(), last]).toEqual([[987_654], 987_653n])
})

test('a rate limit is not taken for missing history', async () => {
  await expect(search([], () => 'Too Many Requests')).rejects.toThrow('Too Many Requests')
})
