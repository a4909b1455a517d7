import { concatHex, encodeFunctionResult, numberToHex } from 'viem'
import { expect, test } from 'vitest'
import { safeCallsAbi } from '../../../contracts/abi.gen'
import { rulesHashOf } from '../../../protocol/settle/safe-grant/jobs'
import { addressOf, idOf, NODE_DOWN } from '../../testing/stand-ins.fixture'
import { hasOtherRules, readGrant, readKeys } from './read-module'

const job = { safe: addressOf(1), job: idOf(1), rules: [] }
const recordOf = (atS) => ({ atS, run: numberToHex(1, { size: 13 }), callsHash: numberToHex(1, { size: 14 }) })

test.each([
  ['is unused', 0, 0, undefined],
  ['was used before the final block', 99, NODE_DOWN, true],
  ['was used after the final block', 101, 101, false],
  ['was used in the final block', 100, 100, true],
  ['was used in a later block of the same second', 100, 0, false],
  ['was used in that second, whose state is pruned', 100, NODE_DOWN, false],
])('whether a key that %s is final', async (_, atHead, atFinal, isFinal) => {
  async function call(_request, at) {
    const atS = at === 'head' ? atHead : atFinal
    if (atS === NODE_DOWN) throw atS
    return encodeFunctionResult({ abi: safeCallsAbi, functionName: 'doneBy', result: [recordOf(atS)] })
  }
  const records = await readKeys({ call, final: async () => ({ timeMs: 100_000 }) }, job, [idOf(7)], 'head')
  expect(records.get(idOf(7))?.isFinal).toBe(isFinal)
})

test('each key of a long list is asked for once, and gets its own record', async () => {
  const keys = Array.from({ length: 501 }, (_, at) => idOf(at + 1))
  async function call({ data }) {
    const asked = data.slice(10).match(/.{64}/g).slice(4)
    return encodeFunctionResult({ abi: safeCallsAbi, functionName: 'doneBy', result: asked.map((key) => recordOf(Number(`0x${key}`))) })
  }
  const records = await readKeys({ call, final: async () => ({ timeMs: 0 }) }, job, keys, 'head')
  expect([...records].map(([key, { atS }]) => [key, atS])).toEqual(keys.map((key) => [key, Number(key)]))
})

test.each([
  ['revoked', 0, idOf(6), false],
  ['granted with the batch’s rules', 1, rulesHashOf(job), false],
  ['granted with other rules', 1, idOf(6), true],
])('whether a job that is %s has other rules', async (_, forwarder, rulesHash, expected) => {
  const chain = { call: async () => concatHex([idOf(forwarder), rulesHash, idOf(0)]) }
  expect([(await readGrant(chain, job)) !== undefined, await hasOtherRules(chain, job)]).toEqual([forwarder > 0, expected])
})
