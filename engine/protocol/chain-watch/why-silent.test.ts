import { pad, toEventSelector } from 'viem'
import { expect, it } from 'vitest'
import type { EventWatch, Hex, Json } from '../../../bricks/kit'
import { surveyWatch } from './survey-watch'

const address: Hex = `0x${'a1'.repeat(20)}`
const aggregator: Hex = `0x${'f2'.repeat(20)}`
const word = pad('0x01')
const log = { address, data: '0x', blockNumber: '0x9', blockHash: word, transactionHash: word, transactionIndex: '0x0', logIndex: '0x0' }

const head = { number: '0x9', hash: word, parentHash: word, timestamp: '0x1' }

/** Returns the problem that the deploy quote reports for a watch of this event. */
async function diagnose(event: string, replies: Record<string, Json>) {
  const topics = [[toEventSelector(event)], null, null]
  const watch: EventWatch = {
    kind: 'event',
    chain: 'eip155:1',
    finality: 0,
    backfillMs: 0,
    perMinute: 1,
    address,
    topics,
    passes: () => true,
  }
  const all: Record<string, Json> = { eth_getBlockByNumber: head, eth_getCode: '0x60', ...replies }
  return (await surveyWatch({ request: async ({ method }) => all[method] ?? null }, watch)).problem
}

it('names the aggregator behind a feed’s proxy, but only for events of the aggregator', async () => {
  const proxy = { eth_call: pad(aggregator) }
  expect(await diagnose('AnswerUpdated(int256,uint256,uint256)', proxy)).toMatchObject({ message: expect.stringContaining(aggregator) })
  expect(await diagnose('AnswerUpdated(int256,uint256,uint256)', {})).toBeUndefined()
  expect(await diagnose('AggregatorConfirmed(address,address)', proxy)).toBeUndefined()
})

it.each([
  'NewRound(uint256,address,uint256)',
  'NewTransmission(uint32,int192,address,int192[],bytes,bytes32)',
  'NewTransmission(uint32,int192,address,uint32,int192[],bytes,int192,bytes32,uint40)',
])('recognizes %s as an event of the aggregator', async (event) => {
  expect(await diagnose(event, { eth_call: pad(aggregator) })).toMatchObject({ code: 'feed_proxy' })
})

it('compares the number of indexed fields with recent logs', async () => {
  const emitting = (count: number) =>
    diagnose('Transfer(address,address,uint256)', {
      eth_getLogs: [{ ...log, topics: [toEventSelector('Transfer(address,address,uint256)'), ...Array(count - 1).fill(word)] }],
    })
  expect(await emitting(4)).toMatchObject({ code: 'abi_mismatch' })
  expect(await emitting(3)).toBeUndefined()
})
