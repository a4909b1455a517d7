import { expect, test } from 'vitest'
import { parseType } from '..'
import { checkTimeUnits, compileFormula, withWireUnits } from '.'

const NOW = Date.UTC(2027, 0, 5, 12)
const HOUR = 3_600_000
const types = {
  now: 'time',
  last: 'time',
  times: 'list<time>',
  unlock: 'decimal',
  unlocks: 'list<decimal>',
  delay: 'decimal',
  lag: 'decimal(ms)',
  wait: 'decimal(min)',
}
const values = {
  now: NOW,
  last: NOW - 2 * HOUR,
  times: [NOW - HOUR, NOW + HOUR],
  unlock: '1893456000',
  unlocks: ['1893456000'],
  delay: '3600',
  lag: '250',
  wait: '5',
}
const compile = (formula: string) => compileFormula(formula, types)
const check = (formula: string) => checkTimeUnits('formula', formula, types)
const fixesOf = (formula: string) =>
  check(formula).flatMap(({ fix, choices = [] }) => (fix && 'value' in fix ? [fix] : choices).map(({ title, value }) => ({ title, value })))

test.each([
  ['now >= fromUnixSeconds(unlock)', 'bool', false],
  ['now < time("2030-01-01")', 'bool', true],
  ['now + hours(1)', 'time', NOW + HOUR],
  ['now - days(1) * 2', 'time', NOW - 48 * HOUR],
  ['last + (now - last) / 2', 'time', NOW - HOUR],
  ['now - now % days(1)', 'time', NOW - 12 * HOUR],
  ['max(now, last)', 'time', NOW],
  ['delay > 0 ? times[0] : 0', 'time', NOW - HOUR],
  ['times.filter(t, t > now)', 'list<time>', [NOW + HOUR]],
  ['times.map(t, (t - now) / hours(1))', 'list<decimal>', ['-1', '1']],
  ['times.exists(t, t > now) && size(times) == 2', 'bool', true],
  ['(now - last) / hours(1)', 'decimal', '2'],
  ['unixSeconds(now + milliseconds(999))', 'decimal', '1799150400'],
  ['now < fromUnixSeconds(pow(2, 256) - 1)', 'bool', true],
  ['now > 0 && now < 1893456000000', 'bool', true],
  ['now - lag * 2', 'time', NOW - 500],
  ['lag / 1000 + 1', 'decimal', '1.25'],
])('%s gives a %s', (formula, result, value) => {
  expect(check(formula)).toEqual([])
  expect(compile(formula).result).toBe(result)
  expect(compile(formula).evaluate(values)).toEqual(value)
})

test.each([
  ['now >= unlock', 'now >= fromUnixSeconds(unlock)', false],
  ['now + 3000', 'now + seconds(3000)', NOW + 3_000_000],
  ['now + 50 * 60', 'now + seconds(50 * 60)', NOW + 3_000_000],
  ['now - 24 * 3600', 'now - seconds(24 * 3600)', NOW - 24 * HOUR],
  ['now - last > 86400', 'now - last > seconds(86400)', false],
  ['now - unlock > delay', 'now - fromUnixSeconds(unlock) > seconds(delay)', false],
  ['now - delay >= last', 'now - seconds(delay) >= last', true],
  ['now >= (unlock + delay) - (1)', 'now >= (fromUnixSeconds(unlock) + seconds(delay)) - (seconds(1))', false],
  ['now >= unlock + 2*days(1)', 'now >= fromUnixSeconds(unlock) + 2*days(1)', false],
  ['(now - last)/3600 >= 24', '(now - last)/seconds(3600) >= 24', false],
  ['now % 86400 < 3600', 'now % seconds(86400) < seconds(3600)', false],
  ['unixSeconds(now) + 2*hours(1)', 'fromUnixSeconds(unixSeconds(now)) + 2*hours(1)', NOW + 2 * HOUR],
  ['unixSeconds(now) >= unlock + days(7)', 'fromUnixSeconds(unixSeconds(now)) >= fromUnixSeconds(unlock) + days(7)', false],
  ['now - last', '(now - last) / seconds(1)', '7200'],
  ['unlock - now', '(fromUnixSeconds(unlock) - now) / seconds(1)', '94305600'],
  ['min(now, unlock)', 'min(now, fromUnixSeconds(unlock))', NOW],
  ['unlocks.exists(u, u < now)', 'unlocks.exists(u, fromUnixSeconds(u) < now)', false],
  ['now in unlocks', 'now in fromUnixSeconds(unlocks)', false],
  ['now + wait', 'now + minutes(wait)', NOW + 300_000],
])('%s is refused, and its first fix is %s', (formula, fixed, value) => {
  expect(() => compile(formula).evaluate(values)).toThrow(expect.objectContaining({ code: 'time_unit' }))
  expect(fixesOf(formula)[0]?.value).toBe(fixed)
  expect(compile(fixed).evaluate(values)).toEqual(value)
})

test('two numbers can get different units', () => {
  expect(fixesOf('now >= unlock + 24*60*60*1000')).toContainEqual({
    title: 'Read unlock as Unix seconds and 24*60*60*1000 as milliseconds',
    value: 'now >= fromUnixSeconds(unlock) + milliseconds(24*60*60*1000)',
  })
  expect(fixesOf('now - unlock*1000 > 3600').map(({ value }) => value)).toContain('now - fromUnixMs(unlock*1000) > seconds(3600)')
})

test('a number that is subtracted from a time can be a duration or a time', () => {
  const titles = fixesOf('now - delay').map(({ title }) => title)
  expect(titles.slice(0, 3)).toEqual([
    'Read delay as seconds',
    'Read delay as milliseconds',
    'Read delay as Unix seconds, and give the result in seconds',
  ])
})

test.each([
  ['now / 1000 + hours(1)', 'unixSeconds(now)'],
  ['floor(now/3600000)*3600000 >= unlock', 'unixSeconds(now)'],
  ['now + last', 'is a time'],
  ['string(now)', 'is a time'],
  ['now > seconds(unlock)', 'is a time'],
  ['seconds(now)', 'is a time'],
  ['now + hours(now - last)', 'is a duration'],
  ['unixSeconds(unlock)', 'is used as a time'],
  ['times.map(t, t - now)', 'is a duration'],
])('%s is refused without a fix', (formula, message) => {
  expect(check(formula)).toEqual([{ code: 'time_unit', path: 'formula', message: expect.stringContaining(message) }])
})

test('a wire in milliseconds needs no unit', () => {
  expect(checkTimeUnits('formula', 'now >= unlock', withWireUnits(types, { unlock: parseType('decimal(ms)') }))).toEqual([])
})

test('a fixed time is read before a run', () => {
  expect(() => compile('now > time("2030-02-30")')).toThrow('not a date that exists')
})

test('a present-day time in the other unit is refused', () => {
  expect(() => compile('fromUnixSeconds(unlock * 1000)').evaluate(values)).toThrow('2030-01-01T00:00:00Z as milliseconds')
  expect(() => compile('fromUnixMs(unlock)').evaluate(values)).toThrow('2030-01-01T00:00:00Z as seconds')
})
