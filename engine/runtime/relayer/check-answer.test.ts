import { pad } from 'viem'
import { expect, test } from 'vitest'
import { checkAnswer } from './check-answer'
import { DeliveryReverts } from './check-delivery'

const OBSERVED_MS = 1_000_000
const block = { number: 7, hash: pad('0x07'), timeMs: OBSERVED_MS }
const loaded = {
  bundle: { content: { settlements: [{ node: 'answer', answer: { protocol: 'functions' } }] } },
  run: { input: { kind: 'event', block, log: { transaction: pad('0x01'), nth: 0, topics: [], data: '0x' } } },
}
const report = { node: 'answer', receiver: '0x', payload: pad('0x01', { size: 100 }), report: { observedAt: BigInt(OBSERVED_MS) } }

/** Returns what is thrown for an answer that the contract rejects as not pending. */
function judge({ canonical = null, logs = [], ageMs = 0, search = async (_range) => logs, revert = undefined, head = 99n }) {
  const chain = { settings: { name: 'Base' }, head: async () => ({ number: head }), block: async () => canonical, logs: search }
  const checked = Promise.reject(new DeliveryReverts({ code: 'request_closed', message: 'Closed.', revert }))
  const deps = { clock: { nowMs: () => OBSERVED_MS + ageMs } }
  return checkAnswer(deps, chain, loaded, report, { checked, isRedelivery: false }).catch((error) => error)
}

test('a request that a log shows as answered names that transaction', async () => {
  expect(await judge({ canonical: block, logs: [{ hash: '0xaa' }] })).toMatchObject({ answeredBy: '0xaa' })
})

test('a request whose block was replaced is closed', async () => {
  expect(await judge({ canonical: { hash: pad('0x08') } })).toMatchObject({ answeredBy: undefined, failure: { code: 'request_closed' } })
})

test.each([null, block])('a node that shows neither is waited for, and after a minute the answer can be sent again', async (canonical) => {
  expect(await judge({ canonical })).toMatchObject({ code: 'delivery_waiting', retry: true })
  expect(await judge({ canonical, ageMs: 60_000 })).toMatchObject({ failure: { code: 'delivery_reverted' } })
})

test('a node that has not reached the request’s block is waited for, also after downtime', async () => {
  expect(await judge({ head: 6n, ageMs: 300_000 })).toMatchObject({ code: 'delivery_waiting', retry: true })
})

test('a node that searches only ten blocks at once still finds the answer', async () => {
  async function search({ from, to }) {
    if (to - from >= 10n) throw new Error('The range is too wide.')
    return from <= 40n && 40n <= to ? [{ hash: '0xaa' }] : []
  }
  expect(await judge({ canonical: block, search })).toMatchObject({ answeredBy: '0xaa' })
})

test('an old request, and one whose callback is on another contract, fail without a wait', async () => {
  expect(await judge({ canonical: { ...block, timeMs: 0 } })).toMatchObject({ failure: { code: 'delivery_reverted' } })
  const revert = { reason: 'Params do not match request ID' }
  expect((await judge({ canonical: block, revert })).message).toContain('another contract')
})

test('a node that searches 400 blocks at once finds an answer thousands of blocks later', async () => {
  async function search({ from, to }) {
    if (to - from >= 400n) throw new Error('The range is too wide.')
    return from <= 4_006n && 4_006n <= to ? [{ hash: '0xaa' }] : []
  }
  expect(await judge({ canonical: block, search, head: 9_000n })).toMatchObject({ answeredBy: '0xaa' })
})
