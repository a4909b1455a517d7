import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import regexExtract from '.'

const run = (pattern: string, value: string, config = {}) =>
  runBrick(regexExtract, { config: { pattern, group: '1', ...config }, inputs: { value } })
const GOLD = 'Gold,"?([0-9.]+)'
const prices = 'name,price\nSilver,"48.25"\nGold,"3,961.50"\n'

it.each([
  [GOLD, prices, /3 out of 3,961.50/, /CSV brick/],
  [GOLD, 'price,name,date\n48.25,Silver,2026-11-20\n3961.5,Gold,2026-11-20\n', /the date 2026-11-20/, /CSV brick/],
  ['<price.amount>([0-9.]+)', '<Doc><price.amount>-60</price.amount><price.amount>40</price.amount></Doc>', /skips -60/, /XML brick/],
  ['Gold;([0-9.]+)', 'name;price\nGold;3.961,50', /3.961,50/, /CSV brick/],
  ['Price:\\D*([0-9.]+)', 'Price: −3.4', /−3.4/, /whole number/],
  ['Price: \\$([0-9.]+)', 'Price: -$3.4', /-3.4/, /whole number/],
  ['([0-9.]+)', "CHF 3'961.50", /3'961.50/, /whole number/],
  ['([0-9,]+)', '3 961,50 €', /3 961,50/, /whole number/],
  ['Change: -?([0-9.]+)', 'Change: -2', /2 out of -2/, /whole number/],
  ['([0-9]+)', 'is 3.5 now', /3.5/, /whole number/],
  ['([0-9.]+)', 'supply 1.2M', /1.2M/, /whole number/],
])('refuses %s on %j', async (pattern, text, message, remedy) => {
  const fault = { code: 'number_cut', message: expect.stringMatching(message), remedy: expect.stringMatching(remedy) }
  await expect(run(pattern, text)).rejects.toMatchObject(fault)
  await expect(run(pattern, text, { take: 'all' })).rejects.toMatchObject(fault)
})

it.each([
  [GOLD, 'name,price,volume\nGold,100,200\n', '100'],
  ['\\[([0-9.]+)', '{"bid":[100,200]}', '100'],
  ['Price: (-?[0-9][0-9.,]*)', 'Price: -3,961.50, change -2', '-3,961.50,'],
  ['Price: ([0-9.]+)', 'Price: 3961.5. Change: -2', '3961.5.'],
  ['([0-9.]+)', 'Gold (3961.5) +1', '3961.5'],
  ['(\\d+)\\.\\d+', '3.5', '3'],
  ['([0-9.]+)M', '1.2M', '1.2'],
  ['(\\d{4})', 'on 2026-11-20', '2026'],
  ['ID-(\\d+)', 'ID-42', '42'],
])('takes %s from %j', async (pattern, text, expected) => {
  expect((await run(pattern, text)).outputs.value).toBe(expected)
})

it('takes a part on request, and names the CSV brick', async () => {
  const allowed = await run(GOLD, prices, { partial: 'allow' })
  expect(allowed).toMatchObject({ outputs: { value: '3' }, reasons: expect.arrayContaining([expect.stringContaining('CSV brick')]) })
  expect(allowed.reasons).toContain('3 is only part of 3,961.50')
})

it.each([
  [GOLD, 1],
  ['<price.amount>([0-9.]+)', 1],
  ['<span>(?P<price>[0-9.]+)', 0],
  ['"price":"([0-9.,]+)"', 0],
])('warns about %s %i times before any run', (pattern, count) => {
  expect(regexExtract.check?.({ config: regexExtract.config.parse({ pattern }), inputs: {} })).toHaveLength(count)
})
