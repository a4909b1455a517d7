import { expect, it } from 'vitest'
import type { Value } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import jumpLimit from '.'
import { heldValue, quietRange } from './decide'
import { expectedRange } from './expected-range'
import { afterWrite } from './state'

const HOUR_MS = 3_600_000

/** Runs the brick hourly from time 0, writes whatever passes, and returns the written values and the last state. */
async function play(values: readonly Value[], config = {}) {
  const written: (Value | undefined)[] = []
  let state: Value = null
  for (const [hour, value] of values.entries()) {
    const nowMs = hour * HOUR_MS
    const { outputs, remembered = null } = await runBrick(jumpLimit, { config, inputs: { value }, state, nowMs })
    state = outputs.value === undefined ? remembered : afterWrite(remembered, nowMs)
    written.push(outputs.value)
  }
  return { written, state }
}

it.each([
  ['a change that equals the limit', '100', '110', true],
  ['a larger rise', '100', '110.000001', false],
  ['a larger fall', '100', '89.999999', false],
  ['a negative value within the limit', '-100', '-110', true],
  ['a negative value beyond it', '-100', '-111', false],
  ['a change of sign', '1', '-1', false],
  ['a fall to 0', '100', '0', false],
  ['0 after 0', '0', '0', true],
  ['any other value after 0', '0', '0.000001', false],
])('decides on %s', async (_, first, second, passes) => {
  expect((await play([first, second])).written).toEqual([first, passes ? second : undefined])
})

it('passes a price on unchanged', async () => {
  const price = { amount: '400', base: 'ETH', quote: 'USD', sources: ['demo'], timeMs: 1 }
  expect((await play([price, { ...price, amount: '4' }])).written).toEqual([price, undefined])
})

it('describes a hold, with the settings that accept it and no other', async () => {
  const { state } = await play(['400', '4000', '40'])
  const held = heldValue({ percent: '10', releaseAfterMs: 5 * HOUR_MS }, state)
  const acceptance = { acceptedValue: '40', acceptedHold: '1970-01-01T01:00:00.000Z' }
  expect(held).toEqual({ value: '40', reference: '400', sinceMs: HOUR_MS, releaseMs: 7 * HOUR_MS, acceptance, isAccepted: false })
  expect(heldValue({ percent: '10', ...acceptance }, state)?.isAccepted).toBe(true)
  expect((await play(['400', '4000', '41'], acceptance)).written).toEqual(['400', undefined, '41'])
  expect((await play(['400', '4000', '400', '40'], acceptance)).written).toEqual(['400', undefined, '400', undefined])
})

it('counts “Release after” from the last jump, if the value keeps moving', async () => {
  const { written } = await play(['100', '200', '400', '400', '400'], { releaseAfterMs: 2 * HOUR_MS })
  expect(written).toEqual(['100', undefined, undefined, undefined, '400'])
})

it('compares with the feed when it has no state, unless the feed holds another quantity', async () => {
  const feed = { amount: '400', updatedAtMs: 1000 }
  const outputsWith = async (otherValue: boolean) =>
    (await runBrick(jumpLimit, { inputs: { value: '40000' }, settled: [{ ...feed, otherValue }] })).outputs
  expect([await outputsWith(false), await outputsWith(true)]).toEqual([{}, { value: '40000' }])
})

it('keeps its reference when the feed ignores a late message', async () => {
  const { state } = await play(['100', '100'])
  const { remembered = null } = await runBrick(jumpLimit, { inputs: { value: '109' }, state })
  const next = await runBrick(jumpLimit, { inputs: { value: '118' }, state: afterWrite(remembered, HOUR_MS - 1) })
  expect(next).toMatchObject({ outputs: {}, reasons: [expect.stringMatching(/^Held: 118 .* last written value, 100$/)] })
})

it('reports settings that would not do what they seem to', () => {
  const issuesOf = (config: object) => jumpLimit.check?.({ config: jumpLimit.config.parse(config), inputs: {} })
  expect(issuesOf({ acceptedValue: '40' })).toMatchObject([{ code: 'bad_value', path: 'acceptedHold' }])
  expect(issuesOf({ percent: '100' })).toMatchObject([{ code: 'jump_limit_wide', severity: 'warning' }])
  expect(jumpLimit.config.safeParse({ percent: '0' }).success).toBe(false)
})

const PRICE = { percent: '', expectedMin: '16', expectedMax: '400' }
const PROPOSED = { ...PRICE, proposed: true }
const SIGNED = { percent: '', expectedMin: '-50', expectedMax: '50' }

// “!” marks a value that must be held, and “+” one that the owner releases for that run only.
it.each([
  ['a first value in cents', PRICE, '8000! 80'],
  ['any move within the range', PRICE, '80 16 400 400.01! 15.99!'],
  ['a crash that then hovers around the old min', PROPOSED, '80 12! 12+ 11 17 15 2.4 2.39! 80 180 181!'],
  ['a typed range after releases', PRICE, '80 12+ 6 5.9! 400 401! 500+ 1000 1001! 16'],
  ['no max', { ...PRICE, expectedMax: '' }, '15! 9000000 12+ 6 5! 9000000'],
  ['no min', { ...PRICE, expectedMin: '' }, '401! 0 -9000 500+ 1000 1001!'],
  ['a reply in cents after a collapse', PROPOSED, '80 0.8+ 0.7 70!'],
  ['a released first value', PRICE, '8000! 8000+ 8100'],
  ['a narrow range', { ...PRICE, expectedMin: '1', expectedMax: '1.25' }, '1 0.5+ 0.4 0.39! 1.25 1.26!'],
  ['a signed series', SIGNED, '1 0 -30 60! 60+ -50 160 161! -51! -200+ -400 -401! 160'],
  ['a range from 0', { ...SIGNED, expectedMin: '0' }, '-1! 0 50'],
  ['both limits', { ...PRICE, percent: '10' }, '17 20! 15.9! 16'],
])('holds only what is unexpected: %s', async (_, config, series) => {
  let state: Value = null
  for (const [nowMs, text] of series.split(' ').entries()) {
    const value = text.replace(/[!+]/, '')
    const quiet = quietRange(config, state)
    const release = text.endsWith('+') && { released: { min: value, max: value } }
    const { outputs, remembered = null } = await runBrick(jumpLimit, { config, inputs: { value }, state, nowMs, ...release })
    expect(outputs, text).toEqual(text.endsWith('!') ? {} : { value })
    if (quiet && text !== value) expect(Number(value) > quiet.above && Number(value) < quiet.below, text).toBe(false)
    state = afterWrite(remembered, nowMs)
  }
})

it('describes a held first value, so that it raises an alert and can be released', async () => {
  const { remembered, reasons } = await runBrick(jumpLimit, { config: PRICE, inputs: { value: '8000' } })
  expect(reasons).toEqual(['Held: 8000 is outside the expected range of 16 to 400'])
  expect(heldValue(PRICE, remembered)).toMatchObject({
    value: '8000',
    reference: '400',
    isFirst: true,
    expected: { min: '16', max: '400' },
  })
})

it('keeps a moved range when the feed has a newer value, and drops it for a new setting', async () => {
  const { state } = await play(['80', '12', '12.5', '17'], { ...PRICE, releaseAfterMs: HOUR_MS })
  const run = { inputs: { value: '14' }, state, settled: [{ amount: '18', updatedAtMs: 9 * HOUR_MS }] }
  expect((await runBrick(jumpLimit, { ...run, config: PRICE })).outputs).toEqual({ value: '14' })
  expect((await runBrick(jumpLimit, { ...run, config: { ...PRICE, expectedMin: '15' } })).outputs).toEqual({})
})

it.each([
  [{ percent: '' }, 'percent'],
  [{ percent: '', expectedMin: '', expectedMax: '' }, 'percent'],
  [{ expectedMin: '2', expectedMax: '2' }, 'expectedMin'],
])('refuses the limits %j', (config, path) => {
  expect(jumpLimit.check?.({ config: jumpLimit.config.parse(config), inputs: {} })).toMatchObject([{ code: 'bad_value', path }])
})

it.each(['expectedMin', 'expectedMax'])('takes an empty %s as no limit', (end) => {
  expect(jumpLimit.check?.({ config: jumpLimit.config.parse({ ...PRICE, [end]: '' }), inputs: {} })).toEqual([])
})

it.each(['0', '-1'])('refuses a released price of %s, and does not follow a feed that holds it', async (value) => {
  const run = runBrick(jumpLimit, { config: PRICE, inputs: { value }, released: { min: '-5', max: '80' } })
  await expect(run).rejects.toMatchObject({ code: 'out_of_bounds' })
  const { reasons } = await runBrick(jumpLimit, { config: PRICE, inputs: { value: '1' }, settled: [{ amount: value, updatedAtMs: 1 }] })
  expect(reasons).toEqual(['Held: 1 is outside the expected range of 16 to 400'])
})

it.each([
  ['a proposed range follows a rise, and keeps room for a return', PROPOSED, '600', undefined, ['40', '3000']],
  ['it leaves no more room than it had', PROPOSED, '15', undefined, ['3', '225']],
  ['a narrow one gets a narrow margin', { ...PROPOSED, expectedMax: '20' }, '40', undefined, ['16', '50']],
  ['one without a max only widens', { ...PROPOSED, expectedMax: '' }, '12', undefined, ['6', '']],
  ['one that can be negative only widens', { ...SIGNED, proposed: true }, '-60', undefined, ['-160', '50']],
  ['a moved range stays while it is proposed', PROPOSED, '12', { min: '2.4', max: '180' }, ['2.4', '180']],
  ['it includes the configured range again once that is the owner’s', PRICE, '12', { min: '2.4', max: '180' }, ['6', '400']],
  ['it is dropped for another max', { ...PROPOSED, expectedMax: '500' }, '80', { min: '2.4', max: '180' }, ['16', '500']],
])('%s', (_, config, amount, to, expected) => {
  const { range } = expectedRange(config, { reference: { amount, timeMs: 1 }, moved: to && { from: { min: '16', max: '400' }, to } })
  expect([range.min, range.max].map(Number)).toEqual(expected.map(Number))
})

it.each([
  ['1100', '1100'],
  ['1101', undefined],
])('without a max jump, accepting 1000 lets a value within a tenth pass: %s', async (value, written) => {
  const config = { ...PRICE, acceptedValue: '1000', acceptedHold: '1970-01-01T01:00:00.000Z' }
  expect((await play(['80', '5000', value], config)).written).toEqual(['80', undefined, written])
})

it('names the expected range of a hold only if the value is outside it', async () => {
  const config = { ...PRICE, percent: '10' }
  const [within, outside] = await Promise.all(
    ['200', '500'].map(async (value) => heldValue(config, (await play(['80', value], config)).state)),
  )
  expect([within.expected, outside.expected]).toEqual([undefined, { min: '16', max: '400' }])
  expect([outside.reference, outside.isFirst]).toEqual(['80', undefined])
})

it.each([
  ['16', []],
  ['0', [{ code: 'jump_limit_wide' }]],
])('warns that every fall passes unless a min above zero stops it: %s', (expectedMin, issues) => {
  expect(jumpLimit.check?.({ config: jumpLimit.config.parse({ percent: '100', expectedMin }), inputs: {} })).toMatchObject(issues)
})
