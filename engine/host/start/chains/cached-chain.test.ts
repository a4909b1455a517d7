import { expect, test } from 'vitest'
import { Fault } from '../../../../bricks/kit'
import { withReadCache } from './cached-chain'

test('a call at the cached head reads the newest state once that head is pruned, and a call at any other block does not', async () => {
  let newest = 1n
  const chain = withReadCache({
    settings: { name: 'Fast chain', blockTimeMs: 10 },
    head: async () => ({ number: newest, hash: `0x${newest}` }),
    async call(_, at) {
      if (newest - at.number > 128n) throw new Fault('chain_refused', 'state not available', { remedy: 'Use a newer block.' })
      return at.hash
    },
  })
  await chain.head()
  newest = 500n
  expect(await chain.call({}, await chain.head())).toBe('0x500')
  await expect(chain.call({}, { number: 2n, hash: '0x2' })).rejects.toThrow('state not available')
})

test('a call that reverts at the cached head is not repeated', async () => {
  const outcomes = [new Fault('call_reverted', 'It reverted.', { remedy: '' })]
  const call = async () => (outcomes.length > 0 ? Promise.reject(outcomes.pop()) : '0x01')
  const chain = withReadCache({ settings: { name: 'Chain', blockTimeMs: 10 }, head: async () => ({ number: 1n, hash: '0x1' }), call })
  await expect(chain.call({}, await chain.head())).rejects.toThrow('It reverted.')
})
