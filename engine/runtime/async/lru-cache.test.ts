import { expect, test } from 'vitest'
import { recoverSigner, signerOf } from '../../adapters/vault'
import { epochDigest } from '../../protocol/committee/epoch-seal'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import type { MemberDeps } from '../member/deps'
import { drawnIndexes } from '../member/verify-terms'
import { createLruCache, createLruCachePerDeps } from './lru-cache'

test('the least recently used is forgotten first, and what fails is not held', async () => {
  const memory = createLruCache<string>(2)
  const made: string[] = []
  const make = (key: string) => {
    made.push(key)
    return key
  }
  for (const key of ['a', 'b', 'a', 'c', 'a', 'b']) expect(memory.once(key, () => make(key))).toBe(key)
  expect(made).toEqual(['a', 'b', 'c', 'b'])

  const answers = createLruCache<Promise<string>>(2)
  await expect(answers.once('a', () => Promise.reject(new Error('away')))).rejects.toThrow('away')
  expect(await answers.once('a', async () => 'back')).toBe('back')
})

test('each owner has a cache of its own', () => {
  const memories = createLruCachePerDeps<number>(2)
  const [one, other] = [{}, {}]
  expect([memories(one).once('a', () => 1), memories(other).once('a', () => 2), memories(one).get('a')]).toEqual([1, 2, 1])
})

test('a member whose 1,000 deployments run in turn draws each committee once', () => {
  const registrar = signerOf(`0x${'3'.repeat(64)}`)
  const vault = { rosterSeed: `0x${'1'.repeat(64)}`, rosterSize: 64, registrars: () => [registrar] }
  const deps = { vault, recover: recoverSigner } as unknown as MemberDeps
  const epoch = { epoch: 1, randomness: `0x${'2'.repeat(64)}` }
  const signature = registrar.sign(epochDigest({ network: vault.rosterSeed, roster: null, ...epoch }))
  const shown = { ...epoch, draw: { gatekeepers: [{ address: registrar.address, signature }], roster: null } }
  const terms = { committee: { n: 4, minConfidence: 1 } } as DeploymentTerms
  const drawAll = () => Array.from({ length: 1_000 }, (_, n) => drawnIndexes(deps, terms, `0x${n}`, shown))
  const first = drawAll()
  expect(drawAll().every((drawn, n) => drawn === first[n])).toBe(true)
})

test('a large value evicts as many others as its size needs, and stays even if it exceeds the limit', () => {
  const cache = createLruCache<number>(4)
  const held = () => ['a', 'b', 'c', 'd', 'e'].filter((key) => cache.get(key))
  for (const key of ['a', 'b', 'c']) cache.set(key, 1)
  cache.once('d', () => 1, 3)
  expect(held()).toEqual(['c', 'd'])
  cache.set('e', 1, 5)
  expect(held()).toEqual(['e'])
  for (const key of ['a', 'b', 'c', 'd']) cache.set(key, 1)
  expect(held()).toEqual(['a', 'b', 'c', 'd'])
})
