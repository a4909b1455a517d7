import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { Fault } from '../kit'
import { isOpenAt } from '../kit/hours/schedule'
import { fakeHttp, runBrick } from '../kit/run-brick.fixture'
import brick from '.'

const NOW_MS = Date.UTC(2026, 10, 20, 14)
const value = { path: '$.price', as: 'decimal' }
const source = (at, more = {}) => ({
  name: `s${at}`,
  request: { url: `https://s${at}.example/`, retries: 0 },
  confirmed: { value, time: { paths: ['$.time'], format: 'ms' } },
  guards: { maxAgeMs: 60_000, range: { min: '-100000', max: '100000' } },
  ...more,
})
const priced = (price, time = NOW_MS) => ({ body: JSON.stringify({ price: String(price), time }) })

/** The ways in which a source is lost, by their codes. */
const LOSSES = {
  http_timeout: new Fault('http_timeout', 'The request timed out.', { remedy: 'Try later.' }),
  http_server: { status: 500 },
  http_error_body: { body: '{"error":"The quota is used up."}' },
  source_changed: { body: '{"last":"2650"}' },
  stale_value: priced(2650, NOW_MS - 61_000),
  timestamp_in_future: priced(2650, NOW_MS + 3_600_000),
  out_of_bounds: priced(2_650_000),
}

/** Runs the brick with one source for each reply. A number is a fresh price. */
async function read(replies, settings = {}) {
  const { http, asked } = fakeHttp(({ url }) => {
    const reply = replies[Number(/\d/.exec(url))]
    return typeof reply === 'number' ? priced(reply) : typeof reply === 'function' ? reply(url) : reply
  })
  const notes = {}
  const config = { sources: replies.map((_, at) => source(at)), ...settings }
  const note = (name, text) => Object.assign(notes, { [name]: text })
  const result = await runBrick(brick, { config, http, nowMs: NOW_MS, note }).catch((fault) => ({ fault }))
  return { ...result, value: result.outputs?.value, notes, asked }
}

it('without a spread limit, gives a value within the spread of a right one, or none, with any number of sources lost and one wrong', async () => {
  const other = fc.oneof(fc.integer({ min: 2600, max: 2700 }), fc.constantFrom(...Object.values(LOSSES)))
  const scenario = fc.record({
    others: fc.array(other, { minLength: 2, maxLength: 6 }),
    wrong: fc.oneof(fc.integer({ min: 2300, max: 3000 }), fc.integer({ min: -100_000, max: 100_000 })),
    position: fc.nat(6),
    minSources: fc.constantFrom(undefined, 2, 3),
    maxSpread: fc.constantFrom('0.5', '5', '20'),
    outliers: fc.constantFrom(undefined, '3'),
  })
  const property = fc.asyncProperty(scenario, async ({ others, wrong, position, ...settings }) => {
    const { value, fault } = await read(others.toSpliced(position, 0, wrong), { ...settings, spreadLimit: '0' })
    const right = others.filter((each) => typeof each === 'number')
    if (fault) expect(['too_few_sources', 'sources_disagree']).toContain(fault.code)
    else expect(right.some((each) => Math.abs(value - each) <= (each * settings.maxSpread) / 100)).toBe(true)
    // Refusing everything would be safe too, so enough right sources must also give a value.
    const isEnough = right.length >= (settings.minSources ?? (others.length + 2) / 2)
    if (isEnough && settings.maxSpread !== '0.5' && !settings.outliers) expect(fault).toBeUndefined()
  })
  await fc.assert(property, { seed: 1, numRuns: 500 })
})

describe('a source that does not count', () => {
  it.each([...Object.entries(LOSSES), ['source_deviates', 9000]])('is named with the code %s', async (code, reply) => {
    expect(await read([2650, reply, 2651])).toMatchObject({
      value: '2650.5',
      notes: { s0: '2650', s1: code, s2: '2651' },
      reasons: [expect.stringMatching(/^s1 excluded: /)],
    })
  })
  it('leaves no majority between a right and a wrong one', async () => {
    const { fault } = await read([LOSSES.source_changed, 2650.55, 9000])
    expect(fault.message).toBe('The sources disagree: s1 2650.55, s2 9000. No majority is within 5\u00a0% of each other.')
  })
  it('is listed in the fault if too few are left, and gives its own fault if it is the only one', async () => {
    const { fault } = await read([LOSSES.source_changed, 2650, LOSSES.stale_value])
    expect(fault).toMatchObject({ code: 'too_few_sources', sources: [{ title: 's0' }, { title: 's2' }] })
    expect((await read([LOSSES.stale_value])).fault.code).toBe('stale_value')
  })
})

it('compares values near zero by the absolute spread', async () => {
  expect((await read([-0.2, 0, 0.3])).fault.code).toBe('sources_disagree')
  expect((await read([-0.2, 0, 0.3], { maxSpreadAbs: '0.5' })).value).toBe('0')
})

it('reads a local time in its time zone', async () => {
  const time = { paths: ['$.time'], format: 'date', example: '2026-07-15T12:00', timeZone: 'America/Asuncion' }
  const run = () => read([priced(1, time.example)], { sources: [source(0, { confirmed: { value, time } })] })
  expect((await run()).fault.message).toContain('15:00')
})

it('compares a sum over pages, a sum in a CSV file and a number in XML', async () => {
  const allRows = { value: { ...value, path: '$[*].n' }, rows: { take: 'all', changes: 'any' } }
  const sources = [
    source(0, { request: { url: 'https://s0.example/', pages: 'number', pageParam: 'page' }, confirmed: allRows, guards: {} }),
    source(1, { format: 'csv', confirmed: { ...allRows, csv: { delimiter: 'comma', headerRow: 1 } }, guards: {} }),
    source(2, { format: 'xml', confirmed: { value }, guards: {} }),
  ]
  const page = (url) => ({ body: url.endsWith('=3') ? '[]' : url.endsWith('=2') ? '[{"n":60}]' : '[{"n":40}]' })
  const { notes, value: median } = await read([page, { body: 'id,n\na,1\nb,100\n' }, { body: '<price>102</price>' }], { sources })
  expect([notes, median]).toEqual([{ s0: '100', s1: '101', s2: '102' }, '101'])
})

it.each([
  ['duplicate_source', 'sources.1.name', { name: 's0' }],
  ['shared_upstream', 'sources.1.request.url', { request: source(0).request }],
  ['source_units_differ', 'sources.1.confirmed', { confirmed: { value: { ...value, unit: 'EUR' } }, guards: {} }],
  ['bad_confirmation', 'sources.1.confirmed', { confirmed: { value: { ...value, as: 'text' } }, guards: {} }],
  ['timestamp_missing', 'sources.1.guards.maxAgeMs', { confirmed: { value } }],
  ['bad_bounds', 'sources.1.guards.range', { guards: { range: { min: '2', max: '1' } } }],
  ['auth_incomplete', 'sources.1.request.authValue', { request: { url: 'https://s1.example/', auth: 'bearer' } }],
  ['too_few_sources', 'minSources', {}, 3],
  ['one_source_suffices', 'minSources', {}, 1],
])('reports %s at %s', (code, path, second, minSources = undefined) => {
  const sources = [source(0, { confirmed: { value: { ...value, unit: 'USD' } }, guards: {} }), source(1, second)]
  expect(brick.check({ config: brick.config.parse({ sources, minSources }), inputs: {} })).toMatchObject([{ code, path }])
})

describe('a range', () => {
  const range = { min: '16', max: '400' }
  const guarded = (guards, host = 'example') => ({
    sources: [0, 1, 2].map((at) => source(at, { guards, request: { url: `https://s${at}.${host}/`, retries: 0 } })),
  })

  it('that was proposed yields to two providers', async () => {
    expect(await read([12, 12.02, 80], guarded({ proposedRange: range }))).toMatchObject({ value: '12.01' })
    expect(await read([12, 12.02, LOSSES.http_server], guarded({ proposedRange: range }))).toMatchObject({ value: '12.01' })
  })

  it.each([
    ['the owner typed it', 12, guarded({ range })],
    ['one provider has all URLs', 12, guarded({ proposedRange: range }, 'one.example')],
    ['the price is zero', 0, guarded({ positive: true })],
  ])('holds against all sources if %s, also in a backtest', async (_, price, settings) => {
    expect(await read([price, price, price], settings)).toMatchObject({
      fault: { code: 'too_few_sources' },
      notes: { s0: 'out_of_bounds' },
    })
    expect(brick.source.refuseAmount(brick.config.parse(settings), String(price))).toMatchObject({ code: 'out_of_bounds' })
  })
})

it.each([
  [[0, 1], '12'],
  [[2, 3], undefined],
])('counts the open providers while the sources %j are closed', async (closed, value) => {
  const sources = ['one.example', 'one.example', 'example', 'example'].map((host, at) =>
    source(at, { request: { url: `https://s${at}.${host}/` }, guards: closed.includes(at) ? { openingHours: 'UTC;C,C,C,C,C,C,O;' } : {} }),
  )
  expect((await read([40, 40, 12, 12], { sources })).outputs).toEqual({ value })
  expect(isOpenAt(brick.source.availability(brick.config.parse({ sources })).schedule, NOW_MS)).toBe(value !== undefined)
})

it.each([
  ['its source’s time', NOW_MS - 5000, NOW_MS, NOW_MS - 5000],
  ['its currency’s time if that is older', NOW_MS - 5000, NOW_MS - 9000, NOW_MS - 9000],
  ['no time in the future', NOW_MS + 2000, NOW_MS + 2000, NOW_MS],
])('gives a converted price %s', async (_, ownMs, rateMs, timeMs) => {
  const { http } = fakeHttp(() => priced(2, ownMs))
  const inputs = { quoteETH: { amount: '2000', base: 'ETH', quote: 'USD', timeMs: rateMs, sources: [] } }
  const config = { pair: 'TKN/USD', sources: [source(0, { quote: 'ETH' })] }
  expect((await runBrick(brick, { config, http, inputs, nowMs: NOW_MS })).outputs.value).toMatchObject({ amount: '4000', timeMs })
})

it.each([0, -4])('does not invert %d', async (price) => {
  expect((await read([price], { sources: [source(0, { invert: true })] })).fault.code).toBe('out_of_bounds')
})
