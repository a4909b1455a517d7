import { describe, expect, it } from 'vitest'
import { outputTypes, parseType, type Value } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import regexExtract from '.'

const run = async (config: Record<string, unknown>, value?: Value) =>
  (await runBrick(regexExtract, { config, inputs: value === undefined ? {} : { value } })).outputs.value
const problems = (config: Record<string, unknown>) => regexExtract.check?.({ config: regexExtract.config.parse(config), inputs: {} })

describe('the first match', () => {
  const text = 'Bid: 3482.1 USD\nAsk: 3482.24 USD 😀 99'
  it.each([
    ['[0-9.]+', '0', '3482.1'],
    ['Ask: ([0-9.]+) (\\w+)', '1', '3482.24'],
    ['Ask: ([0-9.]+) (\\w+)', '2', 'USD'],
    ['Ask: (?P<price>[0-9.]+)', 'price', '3482.24'],
    ['Ask: (?<price>[0-9.]+)', 'price', '3482.24'],
    ['(?i)ask: ([0-9.]+)', '1', '3482.24'],
    ['(?m)^Ask.*$', '0', 'Ask: 3482.24 USD 😀 99'],
    ['(?s)Bid.*Ask', '0', 'Bid: 3482.1 USD\nAsk'],
    ['😀 (\\d+)', '1', '99'],
    ['x*', '0', ''],
  ])('of %s, group %s, is “%s”', async (pattern, group, expected) => {
    expect(await run({ pattern, group }, text)).toBe(expected)
  })
  it('is what a group took part in', async () => {
    await expect(run({ pattern: '(x)|Bid', group: '1' }, text)).rejects.toMatchObject({ code: 'no_match' })
  })
})

describe('a number that a pattern cuts short', () => {
  it.each([
    ['([0-9.]+)', '1', '9.447100360921052e-8', '([0-9.]+(?:[eE][+-]?[0-9]+)?)'],
    ['[0-9.]+', '0', '[1.5E+5,2]', '[0-9.]+(?:[eE][+-]?[0-9]+)?'],
    ['"(p)": (?P<price>[0-9.]+)', 'price', '😀 "p": 9.4e-8}', '"(p)": (?P<price>[0-9.]+(?:[eE][+-]?[0-9]+)?)'],
    ['[0-9]\\.[0-9]{2}', '0', '9.447e-8', undefined],
    ['[0-9.e]+', '0', '9.447e-8', undefined],
  ])('%s, group %s, of %s is refused for its exponent', async (pattern, group, text, better) => {
    await expect(run({ pattern, group }, text)).rejects.toMatchObject({
      code: 'number_cut',
      remedy: expect.stringContaining(better ?? '(?:[eE][+-]?[0-9]+)?'),
    })
    await expect(run({ pattern, group, take: 'all' }, text)).rejects.toMatchObject({ code: 'number_cut' })
    if (better !== undefined) expect(text).toContain(await run({ pattern: better, group }, text))
  })
  it.each([
    ['[0-9]+', '3,482.24', '3', ['3 is only part of 3,482.24']],
    ['[0-9]+', 'is 3.5 now', '3', ['3 is only part of 3.5']],
    ['[0-9.]+', 'at -3.4', '3.4', ['3.4 is only part of -3.4']],
    ['[0-9.]+', 'Price: 3482.24 USD, 1e5', '3482.24', []],
    ['[0-9.,]+', '3,482.24, up', '3,482.24,', []],
    ['[0-9]+', '1,2,1.5e-8', '1', []],
    ['[0-9]+', '2026-12-18', '2026', []],
    ['[0-9]+', 'id 12e5ab', '12', ['12 is only part of 12e5']],
    ['[0-9.]+e-8', '9.4e-8', '9.4e-8', []],
  ])('%s of %s is taken, and the reason says of what', async (pattern, text, value, reasons) => {
    expect(await runBrick(regexExtract, { config: { pattern, partial: 'allow' }, inputs: { value: text } })).toMatchObject({
      outputs: { value },
      reasons,
    })
  })
})

describe('without a pattern', () => {
  it('the number is found, whole, and the reason says which', async () => {
    const { outputs, reasons } = await runBrick(regexExtract, { inputs: { value: 'BTC2 price .5' } })
    expect(outputs.value).toBe('.5')
    expect(reasons).toEqual(['found .5; no number by itself: “BTC2”'])
  })
  it('several numbers are refused by name, unless the first or all are asked for', async () => {
    const text = 'Bid 3,482.10, ask 3,482.24'
    await expect(run({}, text)).rejects.toMatchObject({
      code: 'several_numbers',
      message: 'The text holds 2 numbers: “3,482.10”, “3,482.24”.',
    })
    expect(await run({ take: 'first' }, text)).toBe('3,482.10')
    expect(await run({ take: 'all' }, text)).toEqual(['3,482.10', '3,482.24'])
    expect(await run({}, '-3.4 °C, felt as -3.4 °C')).toBe('-3.4')
  })
  it('a text without one is a failure, or a missing value', async () => {
    await expect(run({}, 'sold out on 2026-12-18')).rejects.toMatchObject({
      code: 'no_match',
      message: expect.stringContaining('“2026-12-18”'),
    })
    expect(await run({ noMatch: 'missing' }, 'sold out')).toBeNull()
  })
  it('there is no group', () => {
    expect(problems({ group: '1' })).toMatchObject([{ code: 'bad_pattern', path: 'group', fix: { value: '0' } }])
  })
})

describe('all matches', () => {
  it('come in order, those without the group left out', async () => {
    expect(await run({ pattern: '(\\d+)|x', group: '1', take: 'all' }, '1 x 22 x 333')).toEqual(['1', '22', '333'])
  })
  it('are at most a thousand', async () => {
    expect(await run({ pattern: 'a', take: 'all' }, 'a'.repeat(1000))).toHaveLength(1000)
    await expect(run({ pattern: 'a', take: 'all' }, 'a'.repeat(1001))).rejects.toMatchObject({ code: 'regex_too_costly' })
  })
})

describe('no match', () => {
  it('is a failure that shows the text', async () => {
    await expect(run({ pattern: 'Price: (\\d+)', group: '1' }, ' <h1>Access denied</h1>')).rejects.toMatchObject({
      code: 'no_match',
      message: expect.stringContaining('Access denied'),
    })
    await expect(run({ pattern: '\\d', take: 'all' }, 'none')).rejects.toMatchObject({ code: 'no_match' })
  })
  it('may be a missing value', async () => {
    expect(await run({ pattern: '\\d', noMatch: 'missing' }, 'none')).toBeNull()
    expect(await run({ pattern: '\\d', noMatch: 'missing', take: 'all' }, 'none')).toEqual([])
  })
})

describe('time', () => {
  it('is not wasted on patterns that hang other engines', async () => {
    await expect(run({ pattern: '(a+)+b' }, 'a'.repeat(50_000))).rejects.toMatchObject({ code: 'no_match' })
  })
  it.each([
    [{ pattern: '(?:a?){450}a{450}[bc]$' }, 'a'.repeat(100_000)],
    [{ pattern: 'a.*[yz]|a', take: 'all' }, 'a'.repeat(100_000)],
  ])('%j is refused for a long text by the same count on every worker', async (config, text) => {
    await expect(run(config, text)).rejects.toMatchObject({ code: 'regex_too_costly' })
  })
})

describe('mistakes are found before any run', () => {
  it.each([
    ['(a', 'pattern', /Missing closing/],
    ['a{1001}', 'pattern', /repeat/],
    ['((a{100}){10}){10}', 'pattern', /repeat/],
    ['(?:(?:a?){500}b){2}(?:c?){600}', 'pattern', /too large/],
    ['(?<=a)b', 'pattern', /Look-around/],
    ['(a)\\1', 'pattern', /back-references/],
  ])('%s', (pattern, path, message) => {
    expect(problems({ pattern })).toMatchObject([{ code: 'bad_pattern', path, message: expect.stringMatching(message) }])
  })
  it.each(['2', 'price', 'constructor'])('a group %s that is not there', (group) => {
    expect(problems({ pattern: '(?P<amount>a)', group })).toMatchObject([
      { code: 'bad_pattern', path: 'group', message: expect.stringContaining('amount') },
    ])
  })
})

describe('types', () => {
  it.each([
    [{}, 'text', 'text'],
    [{ noMatch: 'missing' }, 'text', 'text?'],
    [{ take: 'all' }, 'text', 'list<text>'],
    [{ take: 'all' }, 'text?', 'list<text>?'],
  ])('%j makes of %s a %s', (config, value, expected) => {
    expect(outputTypes(regexExtract, regexExtract.config.parse(config), { value: parseType(value) }).value).toBe(expected)
  })
  it('a missing text stays missing, and nothing at all is a failure', async () => {
    expect(await run({}, null)).toBeNull()
    await expect(run({})).rejects.toMatchObject({ code: 'input_missing' })
    await expect(run({}, true)).rejects.toMatchObject({ code: 'bad_input' })
  })
})
