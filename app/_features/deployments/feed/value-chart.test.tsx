import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import type { FeedLine } from '@/app/_schemas'
import { ValueCharts } from './value-chart'

const line = (unit: string, version: number, ...amounts: string[]): FeedLine => ({
  address: `0x${'0'.repeat(40)}`,
  description: unit.replace('/', ' / '),
  decimals: 2,
  unit,
  band: null,
  version,
  values: amounts.map((amount, at) => ({ runId: `0x${String(at).repeat(64)}`, atMs: at, amount })),
})
const show = (...lines: FeedLine[]) => renderToStaticMarkup(<ValueCharts lines={lines} />)

it('draws one line without a name of its own, since the card says what it shows', () => {
  const markup = show(line('ETH/USD', 1, '3400.00', '3410.00'))
  expect(markup.match(/<svg/g)).toHaveLength(1)
  expect(markup).not.toContain('<h3')
})

it('draws a line for each pair, the newest first, each named and with figures of its own', () => {
  const markup = show(line('BTC/USD', 1, '102000.00', '102641.08'), line('ETH/USD', 2, '3400.00', '3410.00'))
  expect(markup.match(/<svg/g)).toHaveLength(2)
  expect(markup.replace(/<[^>]+>/g, ' ')).toMatch(
    /Since version 2:\s+ETH \/ USD, 2 decimals.*3,410 .*From version 1:\s+BTC \/ USD, 2 decimals.*102,641\.08/s,
  )
})

it.each([
  ['3354.505', '3,354.505'],
  ['3354.50512345', '3,354.50…'],
])('labels the value %s as %s, shortening only a long one', (amount, label) => {
  expect(show(line('ETH/USD', 1, '3300', amount))).toContain(`>${label}<`)
})

it('draws what is held after one write', () => {
  expect(show(line('BTC/USD', 1, '102000.00'), line('ETH/USD', 2, '3400.00')).match(/<svg/g)).toHaveLength(2)
  expect(show()).toBe('')
})

it.each([
  [1_000, ['00:00', 'now']],
  [120_000, ['00:00', '00:01', 'now']],
])('labels each time once on an axis of %i ms', (spanMs, labels) => {
  const feed = line('ETH/USD', 1, '3400.00', '3410.00')
  const markup = show({ ...feed, values: feed.values.map((value, at) => ({ ...value, atMs: at * spanMs })) })
  expect(markup.split('<figcaption')[1]?.match(/\d\d:\d\d|now/g)).toEqual(labels)
})
