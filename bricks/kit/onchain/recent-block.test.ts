import { toHex } from 'viem'
import { expect, it } from 'vitest'
import { openRecentBlock } from './recent-block'

it.each([
  ['two blocks below the head', 100, 12, 0, 98n],
  ['there if that is a minute older', 100, 30, 0, 98n],
  ['at the head if it is older still', 100, 31, 0, 100n],
  ['at the head of a new chain', 2, 12, 0, 2n],
  ['while the head is ten minutes old', 100, 12, 600_000, 98n],
  ['no longer after that', 100, 12, 600_001, 'block_too_old'],
])('contracts are read %s', async (_, head, blockS, ageMs, expected) => {
  const chain = {
    async request({ params: [tag] }) {
      const number = tag === 'latest' ? head : Number(tag)
      return { number: toHex(number), hash: toHex(number, { size: 32 }), timestamp: toHex(number * blockS) }
    },
  }
  const { block, code } = await openRecentBlock(chain, 'eip155:1', head * blockS * 1000 + ageMs).catch((fault) => fault)
  expect(code ?? block.number).toBe(expected)
})
