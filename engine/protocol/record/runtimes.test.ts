import { expect, test } from 'vitest'
import { joinRuntimes, listRuntimes, relevantRuntimes, splitRuntimes } from './runtimes'

test('lists equal runtimes together, and takes only versions from a node', () => {
  const about = { program: '0.4.0', runtime: { node: '25.0.0-nightly20250507c46b2b9da3', tzdata: '2026f' } }
  const abouts = [about, { program: '0.3.0' }, about, null, { program: '1 (A); release 2' }]
  expect(listRuntimes(abouts.map((about, at) => ({ name: 'ABCDE'[at], about })))).toBe(
    `release 0.4.0, Node.js ${about.runtime.node}, tzdata 2026f (A, C); release 0.3.0 (B); unknown (D); release unknown (E)`,
  )
})

test.each(['', 'It failed.', 'The source said:\nRuntimes: none'])(
  'separates the largest committee’s runtimes from the reason %j',
  (reason) => {
    const texts = Array.from({ length: 32 }, (_, at) => String(at).padStart(40, '0'))
    const runtimes = listRuntimes(texts.map((text) => ({ name: text, about: { program: text, runtime: { node: text, tzdata: text } } })))
    expect(splitRuntimes(joinRuntimes(reason, runtimes))).toEqual({ reason, runtimes })
  },
)

test('a run that stored no runtimes keeps its reason', () => {
  expect(splitRuntimes(joinRuntimes('It failed.', undefined))).toEqual({ reason: 'It failed.' })
})

test.each([
  [['0.4.0', '0.4.0'], false, undefined],
  [['0.4.0', '0.4.0'], true, 'release 0.4.0 (A, B)'],
  [['0.4.0', '0.3.0'], false, 'release 0.4.0 (A); release 0.3.0 (B)'],
])('a run of the releases %j, with a time zone: %s, states %j', (programs, usesTimeZone, stated) => {
  const parties = programs.map((program, at) => ({ name: 'AB'[at], about: { program } }))
  expect(relevantRuntimes(parties, usesTimeZone)).toBe(stated)
})
