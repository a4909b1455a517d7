import { expect, test } from 'vitest'
import { LOCAL_CHAIN, LOCAL_SUBSTRATE_CHAIN } from '../../../bricks/kit/chains/chain-id'
import { contentionOf, type RunDemand } from './contention'

const get = (host: string, count = 1, isEffect = false) => ({ http: [{ host, count, isEffect }], chainsRead: [] })
const feed: RunDemand = { requests: get('api.example'), members: 7, targetChains: [LOCAL_CHAIN] }
const many = (change: Partial<RunDemand> = {}) => Array.from({ length: 500 }, () => ({ ...feed, ...change }))
const contention = (runs: RunDemand[], hostRate?: number) =>
  contentionOf(runs, { hostRate, isLocal: (key) => key === LOCAL_CHAIN }).map(Math.round)

test.each<[string, Partial<RunDemand>, number | undefined, number]>([
  ['committees of seven at one host', {}, undefined, 500],
  ['committees of four', { members: 4 }, undefined, 286],
  ['committees of four that make many requests', { members: 4, requests: get('api.example', 20) }, undefined, 500],
  ['messages, which one member sends', { requests: get('api.example', 1, true) }, undefined, 72],
  ['a higher host rate', {}, 1_000, 51],
  ['an exchange, whose own limit is lower', { requests: get('api.kraken.com') }, 100_000, 500],
  ['writes to a remote chain, whatever the host rate', { targetChains: ['eip155:1'] }, 100_000, 286],
  ['reads of a remote chain', { members: 4, requests: { http: [], chainsRead: ['eip155:1'] } }, 100_000, 500],
  ['writes to a Substrate chain', { targetChains: [LOCAL_SUBSTRATE_CHAIN] }, 100_000, 500],
  ['named operators', { members: null }, 100_000, 500],
])('the contention of 500 runs: %s', (_, change, hostRate, expected) => {
  expect(new Set(contention(many(change), hostRate))).toEqual(new Set([expected]))
})

test('a run contends only with those that request one of its hosts', () => {
  const both = { http: [...get('other.example').http, ...feed.requests.http], chainsRead: [] }
  const others = [get('own.example', 50), get('other.example'), both].map((requests) => ({ ...feed, requests }))
  expect(contention([...others, ...many()]).slice(0, 4)).toEqual([1, 2, 501, 501])
})
