import { expect, it } from 'vitest'
import { Fault, writeDecimal } from '../kit'
import { voterOf } from '../kit/sources/entry-traits'
import brick from '.'
import { aggregate } from './aggregate'
import { poolEntry, rateEntry, urlEntry } from './entries.fixture'

const fault = (code) => new Fault(code, `${code}.`, { remedy: 'Wait.' })
const url = (amount, more = {}, settings = {}) => [(at) => urlEntry(`s${at}`, settings), { amount, ...more }]
const pool = (amount, more = {}) => [poolEntry, { amount, ...more }]
const thin = (amount, fall = undefined) => pool(amount, { weakness: fault('pool_too_thin'), fall })
const moving = (amount, latest) => pool(amount, { latest })
const inUsdc = (amount) => [
  (at) => poolEntry(at, { quoteToken: { ...poolEntry(at).quoteToken, symbol: 'USDC' } }),
  { amount, latest: amount },
]
const rate = (amount, more = {}) => [rateEntry, { amount, ...more }]
const DOWN = { state: 'failed', fault: fault('http_server') }
const CLOSED = { state: 'closed' }
const proposed = { guards: { proposedRange: { min: '16', max: '400' } } }

function run(sources, settings = {}) {
  const config = brick.config.parse({ pair: 'TKN/USD', sources: sources.map(([entryOf], at) => entryOf(at + 1)), ...settings })
  const answers = config.sources.map((entry, at) => ({ ...voterOf(entry), entry, state: 'ok', timeMs: at, ...sources[at][1] }))
  const [reasons, notes] = [[], {}]
  try {
    const result = aggregate(answers, { config, explain: (text) => reasons.push(text), note: (key, text) => (notes[key] = text) })
    return { ...result, value: result && writeDecimal(result.amount), warnings: reasons.filter((text) => /^Warning/.test(text)), notes }
  } catch (error) {
    return { value: error.code, notes }
  }
}

it.each([
  ['a thin pool has no vote while the others suffice', [url('100'), url('102'), thin('104')], '101'],
  ['it confirms an exchange without changing its price', [url('100'), thin('104')], '100'],
  ['it does so even if it shows a fall', [url('50'), thin('52', '52')], '50'],
  ['it does not confirm another price', [url('100'), thin('110')], 'too_few_sources'],
  ['thin pools give no price, even after a fall', [thin('30', '50'), thin('30', '52')], 'too_few_sources'],
  ['they do not outvote an exchange', [thin('50', '50'), thin('50', '50'), url('100')], 'too_few_sources'],
  ['they break no tie between exchanges', [thin('50', '50'), url('50'), url('100')], 'sources_disagree'],
  ['they never side against a deep pool', [thin('50', '50'), url('50'), pool('100')], 'sources_disagree'],
  ['three exchanges are enough in a longer list', [...[1, 2, 3, 4].map(() => pool('1', DOWN)), url('40'), url('60'), url('900')], '60'],
  ['two are not', [pool('1', DOWN), pool('1', DOWN), url('40'), url('40')], 'too_few_sources'],
  ['pools in one stablecoin cannot outvote a dollar market', [inUsdc('120'), inUsdc('120'), url('100')], 'sources_disagree'],
  ['the markets beside a rate keep the narrow limit', [rate('900'), url('100'), url('130'), url('170')], 'sources_disagree'],
  ['their pools vote only for prices that they have shown', [rate('900'), moving('100', '90'), moving('100', '90'), url('71')], '90'],
  ['closed sources leave no value and no fault', [url('1', CLOSED), url('1', CLOSED), url('1')], null],
  ['a source that is down is not closed', [url('1', CLOSED), url('1', DOWN), url('1')], 'too_few_sources'],
  ['a rate gives no value while the market is closed', [rate('1'), url('1', CLOSED)], null],
  ['rates that disagree do not limit the market', [rate('1'), rate('2'), url('3')], '3'],
  ['a proposed range applies to the number as its source gave it', [url('0.01', { unconverted: '100' }, proposed)], '0.01'],
])('%s', (_, sources, value) => expect(run(sources).value).toBe(value))

it.each([
  [{}, '130'],
  [{ pair: undefined }, 'sources_disagree'],
  [{ pair: undefined, isPrice: true }, '130'],
  [{ spreadLimit: '25' }, 'sources_disagree'],
  [{ maxSpreadAbs: '1' }, 'sources_disagree'],
  [{ maxSpread: '0' }, 'sources_disagree'],
  [{ minSources: 3 }, 'too_few_sources'],
])('makes of 100, 130 and 900 with the settings %j: %s', (settings, value) => {
  expect(run([url('100'), url('130'), url('900')], settings).value).toBe(value)
})

it('applies a proposed range while the other provider is down', () => {
  const { value, notes } = run([url('12', {}, proposed), url('12', DOWN)], { minSources: 1 })
  expect([value, notes.s1]).toEqual(['too_few_sources', 'out_of_bounds'])
})

it('does not apply “Min sources” to the rates of a mixed list', () => {
  expect(run([rate('1'), url('2'), url('2')], { minSources: 2 }).value).toBe('1')
})

it('names and dates the value by the sources that agree, taking the earlier of two times', () => {
  expect(run([url('900'), url('100'), url('102')])).toMatchObject({ sources: ['s2', 's3'], timeMs: 1 })
})

it.each([
  ['sources that are apart', [url('100'), url('110'), url('120')], ['Their median is used']],
  ['a thin pool that counts', [url('100'), thin('100')], ['c2 counts, because']],
  ['a rate that is cut', [rate('1', { limited: fault('rate_above_limit') })], ['rate_above_limit']],
  ['a missing rate', [rate('1', DOWN), url('2')], ['without a rate to limit it']],
  ['no thin pool that is not needed', [url('100'), url('100'), thin('100')], []],
  ['no converted average that an exchange confirms', [pool('100', { latest: '103', unconverted: '1' }), url('100')], []],
])('warns of %s', (_, sources, warnings) => {
  expect(run(sources).warnings).toEqual(warnings.map((text) => expect.stringContaining(text)))
})

it('notes for health that the sources are apart, and only then', () => {
  const notesOf = (...amounts) => Object.values(run(amounts.map((amount) => url(amount))).notes)
  expect(notesOf('100', '110', '120')).toContain('sources_apart')
  expect(notesOf('100', '101', '120')).toEqual(['100', '101', 'source_deviates'])
})
