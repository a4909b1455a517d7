import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import time from '.'

const run = async (value: string | number, config: Record<string, unknown>) =>
  (await runBrick(time, { config: { offset: 'Europe/Berlin', ...config }, inputs: { value } })).outputs.value

it.each([
  ['2026-07-01T14:00:00', {}, '2026-07-01T12:00:00Z'],
  ['2026-01-01 14:00', {}, '2026-01-01T13:00:00Z'],
  ['2026-03-29T03:00:00', {}, '2026-03-29T01:00:00Z'],
  ['2026-07-01T14:00:00Z', {}, '2026-07-01T14:00:00Z'],
  ['2026-07-01', { offset: 'America/St_Johns' }, '2026-07-01T02:30:00Z'],
  ['2026-01-01', { offset: 'Europe/London' }, '2026-01-01T00:00:00Z'],
  ['2026-10-25T02:30:00', { clockChange: 'earlier' }, '2026-10-25T00:30:00Z'],
  ['2026-10-25T02:30:00', { clockChange: 'later' }, '2026-10-25T01:30:00Z'],
  ['2026-03-29T02:30:00', { clockChange: 'later' }, '2026-03-29T01:30:00Z'],
])('reads the local time %s with %j as %s', async (text, config, expected) => {
  expect(await run(text, config)).toBe(Date.parse(expected))
})

it.each([
  ['2026-03-29T02:30:00', /does not exist/],
  ['2026-10-25T02:30:00', /occurs twice/],
])('refuses %s at a clock change', async (text, message) => {
  await expect(run(text, {})).rejects.toMatchObject({ code: 'local_time_ambiguous', message: expect.stringMatching(message) })
})

it('writes a time with the offset that the zone has then', async () => {
  expect(await run(Date.parse('2026-07-01T12:00:00Z'), { mode: 'format' })).toBe('2026-07-01T14:00:00.000+02:00')
  expect(await run(Date.parse('2026-01-01T23:30:00Z'), { mode: 'format', as: 'date' })).toBe('2026-01-02')
})

it('refuses an unknown zone before any run', () => {
  expect(time.check?.({ config: time.config.parse({ offset: 'Europe/Berlim' }), inputs: {} })).toMatchObject([{ code: 'bad_time_zone' }])
})
