import { expect, it } from 'vitest'
import { staleBody, staleChainBody } from './stale-body'

const NOW = Date.UTC(2026, 10, 22, 12, 30, 5, 250)

it.each([
  ['seconds', '{"t":1795350605}', '{"t":1795347005}'],
  ['seconds as text', '{"t":"1795350605"}', '{"t":"1795347005"}'],
  ['seconds with a fraction', '[1795350605.25]', '[1795347005.25]'],
  ['milliseconds', '{"t": 1795350605250}', '{"t": 1795347005250}'],
  ['nanoseconds', '{"t":1795350605250000000}', '{"t":1795347005250000000}'],
  ['an ISO time', '{"t":"2026-11-22T12:30:05.250Z"}', '{"t":"2026-11-22T11:30:05.250Z"}'],
  ['an ISO time with a zone', '{"t":"2026-11-22T00:30:05+02:00"}', '{"t":"2026-11-21T23:30:05+02:00"}'],
  ['an HTTP date', '"Sun, 22 Nov 2026 12:30:05 GMT"', '"Sun, 22 Nov 2026 11:30:05 GMT"'],
  ['an HTTP date after midnight', 'Sun, 22 Nov 2026 00:30:05 GMT', 'Sat, 21 Nov 2026 23:30:05 GMT'],
  ['a date with the day first', '22.11.2026 12:30;1,5', '22.11.2026 11:30;1,5'],
  ['a date with the month first', '11/22/2026 0:30,1.5', '11/21/2026 23:30,1.5'],
])('moves %s an hour back', (_, body, stale) => {
  expect(staleBody(body, NOW)).toBe(stale)
})

it.each([
  '{"price":3482.2,"volume":"1795350605.12345","id":1234567890}'.replace('1795350605', '2795350605'),
  '{"t":1595350605}',
  '{"t":"2020-11-22T12:30:05Z"}',
  '{"hash":"0x1795350605"}',
  '{"n":0.1795350605,"m":-1795350605}',
  '{"n":17953506051}',
])('leaves %s as it is', (body) => {
  expect(staleBody(body, NOW)).toBe(body)
})

it('moves a recent block and a recent round an hour back, and leaves other words alone', () => {
  const seconds = Math.floor(NOW / 1000)
  const word = (value: number) => value.toString(16).padStart(64, '0')
  const bodies = (time: number) => [`{"timestamp":"0x${time.toString(16)}"}`, `{"result":"0x${word(3e8)}${word(time)}"}`]
  expect(bodies(seconds).map((body) => staleChainBody(body, NOW))).toEqual(bodies(seconds - 3600))
})
