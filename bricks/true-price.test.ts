import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { fakeHttp, runBrick } from './kit/run-brick.fixture'
import priceOracle from './price-oracle'
import sources from './sources'

const CONFIRMED_PRICE = 80
const LOST = null

const BRICKS = {
  Sources: (urls) => ({
    brick: sources,
    config: {
      isPrice: true,
      sources: urls.map((url, at) => ({
        name: `s${at}`,
        request: { url, retries: 0 },
        confirmed: { value: { path: '$.price', as: 'decimal' } },
        guards: { proposedRange: { min: '16', max: '400' } },
      })),
    },
  }),
  'Price oracle': (urls) => ({
    brick: priceOracle,
    // With three sources, the editor proposes a minimum of 2.
    config: {
      pair: 'TKN/USD',
      sources: [],
      custom: urls.map((url, at) => ({ name: `s${at}`, url })),
      ...(urls.length <= 3 && { minSources: 2 }),
    },
  }),
}

describe.each(Object.entries(BRICKS))('%s', (_, setUp) => {
  /** Runs the brick with one source for each price. `hosts` default to independent ones. */
  async function read(prices, { hosts = [], ...settings } = {}) {
    const urls = prices.map((_, at) => `https://${hosts[at] ?? `s${at}.example`}/${at}`)
    const { http } = fakeHttp(({ url }) => {
      const price = prices[urls.indexOf(url)]
      return price === LOST ? { status: 503 } : { body: JSON.stringify({ price: price.toFixed(9) }) }
    })
    const { brick, config } = setUp(urls)
    const notes = []
    const note = (_, text) => notes.push(text)
    const { outputs, fault } = await runBrick(brick, { config: { ...config, ...settings }, http, note }).catch((fault) => ({ fault }))
    return { value: outputs && Number(outputs.value ?? outputs.price.amount), code: fault?.code, isApart: notes.includes('sources_apart') }
  }

  const rounded = (price) => Number(price.toFixed(9))
  const anyPrice = fc.integer({ min: -3000, max: 3000 }).map((power) => rounded(CONFIRMED_PRICE * 10 ** (power / 1000)))
  const around = (price, min, max) => fc.integer({ min, max }).map((permille) => rounded(price * (1 + permille / 1000)))
  const wrongFor = (price) => fc.oneof(around(price, -300, 400), around(price, -60, 110), anyPrice, fc.constantFrom(0, -1, CONFIRMED_PRICE))
  const several = (each, length) => fc.array(each, { minLength: length, maxLength: length })
  const markets = fc.record({ price: anyPrice, count: fc.integer({ min: 3, max: 7 }), seed: fc.nat(99) })

  it('gives a value within the right sources’ range after any move, while a minority is wrong or lost', async () => {
    const scenario = markets.chain(({ price, count, seed }) => {
      const badCount = seed % Math.ceil(count / 2)
      const bad = several(fc.oneof(wrongFor(price), fc.constant(LOST)), badCount)
      return fc.record({ right: several(around(price, 0, 49), count - badCount), bad })
    })
    const property = fc.asyncProperty(scenario, async ({ right, bad }) => {
      const { value } = await read([...bad, ...right])
      expect(value).toBeGreaterThanOrEqual(Math.min(...right))
      expect(value).toBeLessThanOrEqual(Math.max(...right))
    })
    await fc.assert(property, { numRuns: 300 })
  })

  it('stays within the max spread of the right sources with one wrong and any number lost, also if they are apart', async () => {
    const scenario = markets.chain(({ price, count, seed }) =>
      fc.record({ others: several(fc.oneof(around(price, 0, 5 * seed), fc.constant(LOST)), count - 1), wrong: wrongFor(price) }),
    )
    const property = fc.asyncProperty(scenario, async ({ others, wrong }) => {
      const { value, code } = await read([wrong, ...others])
      if (code) return void expect(['too_few_sources', 'sources_disagree']).toContain(code)
      const right = others.filter((price) => price !== LOST)
      expect(value).toBeGreaterThanOrEqual(Math.min(...right) / 1.05)
      expect(value).toBeLessThanOrEqual(Math.max(...right) * 1.05)
    })
    await fc.assert(property, { numRuns: 300 })
  })

  it.each([
    [[0.8, 0.85, 0.9], 0.85],
    [[0.8, 0.85, 0.9, LOST], 0.85],
    [[0.8, 0.85, 0.9, 0.95], 0.875],
    [[0.8, 0.83, 0.87, 0.9], 0.85],
    [[0.8, 0.83, 0.88, 0.9], 0.855],
    [[0.19, 0.38, 0.45], 0.38],
    [[0.8, 1, 5000], 1],
  ])('follows %j, and notes that they are apart', async (prices, value) => {
    expect(await read(prices)).toEqual({ value, isApart: true })
  })

  it.each([
    ['two that contradict each other', [80, 90, LOST], {}],
    ['an even split', [80, 81, 90, 91], {}],
    ['a spread beyond the limit', [80, 241, 724], {}],
    ['a spread beyond a typed limit', [80, 100.1, 126], { spreadLimit: '25' }],
    ['a wide spread without a limit', [80, 85, 90], { spreadLimit: '0' }],
    ['any spread if the values must be equal', [80, 81, 82], { maxSpread: '0' }],
    ['a wide spread of two providers', [80, 85, 90], { hosts: ['a.one.example', 'b.one.example'] }],
    ['one provider that outnumbers another', [40, 40, 80], { hosts: ['a.one.example', 'b.one.example'] }],
  ])('refuses %s', async (_, prices, settings) => {
    expect(await read(prices, settings)).toEqual({ code: 'sources_disagree', isApart: false })
  })

  it('counts a provider once, however many URLs it has', async () => {
    const hosts = ['one.example', 'one.example', 'one.example']
    expect(await read([40, 40, 40, 80, 80], { hosts })).toMatchObject({ value: 80 })
    expect(await read([LOST, LOST, LOST, 12, 12], { hosts })).toMatchObject({ value: 12 })
    expect(await read([40, 40, 40, LOST, LOST], { hosts })).toMatchObject({ code: 'too_few_sources' })
  })

  it('refuses a price of zero that all sources give', async () => {
    expect(await read([0, 0, 0])).toMatchObject({ code: 'too_few_sources' })
  })
})
