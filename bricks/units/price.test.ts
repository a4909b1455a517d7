import { expect, it } from 'vitest'
import { outputTypes, parseType } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import units from '.'

const gold = { from: 'ozt', to: 'g' }
const check = (config: object, type: string) => units.check?.({ config: units.config.parse(config), inputs: { value: parseType(type) } })

it.each([
  ['3961.5', 'ozt', 'g', '127.365183'],
  ['-60', 'MWh', 'kWh', '-0.06'],
  ['84', 'bbl', 'gal', '2'],
  ['3', 'MMBtu', 'thm', '0.3'],
])('converts a price of %s per %s to one per %s: %s', async (value, from, to, expected) => {
  expect((await runBrick(units, { config: { from, to, valueIs: 'price' }, inputs: { value } })).outputs.value).toBe(expected)
})

it.each(['decimal(USD)', 'decimal(usd,2)', 'decimal(USDC)?', 'price(XAU/USD)'])('refuses %s as a quantity, with a fix', (type) => {
  expect(check(gold, type)).toMatchObject([{ code: 'price_or_quantity', fix: { path: 'valueIs', value: 'price' } }])
  expect(check({ ...gold, valueIs: 'price' }, type)).toEqual([])
})

it.each(['decimal', 'decimal(ozt)', 'decimal(OZT)', 'decimal(ounces)'])('takes %s as a quantity', (type) => {
  expect(check(gold, type)).toEqual([])
})

it('keeps the currency of a price, and has no price per temperature', () => {
  const config = units.config.parse({ ...gold, valueIs: 'price' })
  expect(outputTypes(units, config, { value: parseType('price(XAU/USD)') })).toEqual({ value: 'decimal(USD)' })
  expect(check({ valueIs: 'price' }, 'decimal')).toMatchObject([{ code: 'price_or_quantity' }])
})
