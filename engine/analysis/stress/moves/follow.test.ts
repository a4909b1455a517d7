import { expect, test } from 'vitest'
import { casesOf, plausibleCasesOf } from '../cases'
import { ENTRIES, priceFeedOf, priceSources } from '../prices/prices.fixture'
import { answering, feedOf, recorded, runnerOf } from '../recorded.fixture'
import { replay } from '../sources'
import { follow } from './follow'
import { findLevels, isSameSize, movedBodies } from './levels'

const blocker = { node: 'read', kind: 'lag', reason: '' }

// The runs of a lag of 30 minutes are 150 seconds apart, and the first comes 90 seconds after the move.
test.each([
  ['is within 5 % at once', ['bound'], { 90: '12.5' }, [undefined, undefined, '12.5']],
  ['is within 5 % in the third run', ['bound'], { 90: '60', 240: '12.7', 390: '12.5' }, ['lag', 300_000, '12.5']],
  ['does not move until its window ends', ['bound'], {}, ['lag', 1_800_000, '12']],
  ['is still below a threshold', ['deviation', { percent: '20' }], { 90: '79', 240: '12' }, ['lag', 150_000, '12']],
  ['leaves a range on its way', ['bound', { max: '100' }], { 240: '200', 390: '80', 540: '12' }, ['range', 450_000, '12']],
  ['jumps too far', ['jump-limit', { percent: '50' }], { 90: '70', 240: '12' }, ['hold', undefined, '70']],
])('a crash from 80 to 12 is followed through an average that %s', async (_, guard, prices, expected) => {
  const runner = runnerOf(feedOf('a', guard))
  const runAt = async (price: string) => runner.repeat(await runner.run(answering(price)))
  const [normal, moved] = [await runAt('80'), await runAt('12')]
  const lag = { blocker, forMs: 1_800_000, runAfter: (sinceMs) => runAt(prices[sinceMs / 1000] ?? '80') }
  const arrival = await follow(runner, { node: 'feed', index: 0 }, normal, moved, lag)
  expect([arrival.blocker?.kind, arrival.delayMs, arrival.value]).toEqual(expected)
})

test('a repeated run starts from the state and the feed that the previous one left, at a later time', async () => {
  const runner = runnerOf(feedOf('a', ['deviation', { percent: '20', heartbeatMs: 3_600_000 }]))
  const [previous, next] = [await runner.run(answering('80')), await runner.run(answering('79'))]
  const writesAfter = async (laterMs: number) => (await runner.repeat(next, { previous, laterMs })).outputs.has('feed')
  expect([next.outputs.has('feed'), await writesAfter(60_000), await writesAfter(7_200_000)]).toEqual([true, false, true])
})

test('numbers have the same size within a factor of 2', () => {
  expect([0.49, 0.5, 2, 2.01, -1].map((a) => isSameSize(a, 1))).toEqual([false, true, true, false, false])
})

test.each([
  ['80', false, 0.5, 40],
  ['80', true, 0.5, 160],
  ['99999', false, 0.5, 49_999.5],
  ['100001', false, 0.25, 25_000],
])('the level %s (inverted: %s) moved by %d is %d', async (price, isInverted, factor, expected) => {
  const [, , [{ levels }]] = await recorded(feedOf('a'), answering(price))
  const bodies = movedBodies([{ ...levels[0], isInverted }], factor)
  expect([...bodies.values()].map((body) => Number(JSON.parse(body).price))).toEqual([expected])
})

let ticker: ReturnType<typeof recorded> | undefined
const recordTicker = () => (ticker ??= recorded(priceFeedOf([ENTRIES.exchange]), priceSources().request))

test('a ticker’s level is its price, and is corrupted together with its bid and ask', async () => {
  const [runner, replies, [target]] = await recordTicker()
  expect(target.levels.map(({ path, amount, book }) => [path, amount, book.length])).toEqual([['$.price', 2440, 2]])
  const cases = [...casesOf(target), ...plausibleCasesOf(target)].filter(({ field }) => field?.endsWith('with its book'))
  const runs = await Promise.all(cases.map(({ bodies }) => runner.run(replay(replies, { down: [], bodies: bodies() }))))
  expect(runs.map(({ outputs }) => outputs.get('feed')?.value)).toEqual(['2440000', '2.44', '7320'])
})

test.each([
  ['a number that changes the value', { price: 'value' }, ['$.price 2']],
  ['no number that makes the source fail, also not in its book', { price: 'value', bid: 'failure' }, ['$.price 1']],
  ['a number that only its note shows', { ask: 'note' }, ['$.ask 2']],
  ['a number that makes the source deviate', { ask: 'deviation' }, ['$.ask 2']],
  ['every harmless number if none changes anything', { bid: 'failure' }, ['$.price 0', '$.ask 0']],
  ['every number if each makes the source fail', { price: 'failure', bid: 'failure', ask: 'failure' }, ['$.price 0', '$.bid 0', '$.ask 0']],
])('a level is %s', async (_, effects, expected) => {
  const [, , [{ replies }]] = await recordTicker()
  async function run(bodies) {
    const [body = '{}'] = bodies.values()
    const changed = Object.entries(JSON.parse(body)).find(([name, text]) => name !== 'time' && text !== '2440')?.[0]
    const effect = effects[changed]
    const notes = { source: { note: '2', deviation: 'source_deviates' }[effect] ?? '1' }
    const read = { state: effect === 'failure' ? 'fault' : 'ok', outputs: { value: effect === 'value' ? '2' : '1' }, notes }
    return { traces: { read }, agreed: {} }
  }
  expect((await findLevels(replies, run)).map(({ path, book }) => `${path} ${book.length}`)).toEqual(expected)
})
