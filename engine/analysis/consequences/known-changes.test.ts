import { expect, test } from 'vitest'
import { ENTRIES } from '../stress/prices/prices.fixture'
import { judgeEntries, judgeSetting } from './known-changes'

const { poolA, vault, invertedFeed, url, curve } = ENTRIES
const stepOf = (entry) => ({ kind: 'observe', config: { sources: [entry] } })
const ranged = (max: string) => ({ guards: { range: { min: '1', max } } })

test.each([
  ['a lower min depth', poolA, { minDepth: '24' }, ['manipulation']],
  ['a higher min depth', poolA, { minDepth: '26' }, []],
  ['a shorter window', { ...poolA, windowMs: 1_800_000 }, { windowMs: 900_000 }, ['manipulation']],
  ['a longer window', { ...poolA, windowMs: 1_800_000 }, { windowMs: 3_600_000 }, ['lag']],
  ['another confirmed price', curve, { confirmedPrice: '1.2' }, []],
  ['another contract', poolA, { contract: vault.contract }, [undefined]],
  ['a longer max age', { ...invertedFeed, maxAgeMs: 3_600_000 }, { maxAgeMs: 7_200_000 }, ['stale']],
  ['a shorter max age', { ...invertedFeed, maxAgeMs: 7_200_000 }, { maxAgeMs: 3_600_000 }, []],
  ['a higher confirmed rate', vault, { confirmed: { ...vault.confirmed, rate: '2' } }, ['manipulation']],
  ['a lower confirmed rate', vault, { confirmed: { ...vault.confirmed, rate: '1' } }, []],
  ['a faster growth', { ...vault, yearlyGrowth: '5' }, { yearlyGrowth: '6' }, ['manipulation']],
  ['an inversion', url, { invert: true }, [undefined]],
  ['another quote currency', url, { quote: 'ETH' }, [undefined]],
  ['a higher upper limit', { ...url, ...ranged('9') }, ranged('10'), ['range']],
  ['a lower upper limit', { ...url, ...ranged('9') }, ranged('8'), []],
])('the risks of a source with %s', (_, entry, change, risks) => {
  expect(judgeEntries(stepOf(entry), stepOf({ ...entry, ...change })).map(({ risk }) => risk)).toEqual(risks)
})

test.each([
  ['jump-limit', 'expectedMin', '5', '4', 'range'],
  ['jump-limit', 'expectedMax', '5', '', 'range'],
  ['sources', 'spreadLimit', '5', '6', 'spread'],
  ['price-oracle', 'spreadLimit', '5', '6', 'spread'],
])('in %s, changing %s from %j to %j is a risk, and changing it back is none', (brick, key, strict, loose, risk) => {
  const [was, now] = [strict, loose].map((value) => ({ brick, config: { [key]: value } }))
  expect(judgeSetting(was, now, key)).toEqual({ isHarmful: true, risk })
  expect(judgeSetting(now, was, key).isHarmful).toBe(false)
})
