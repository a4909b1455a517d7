import { expect, test } from 'vitest'
import { runtimeDifferences } from './runtime-differences'

const on = (node: string, tzdata: string) => ({ program: '0.4.0', runtime: { node, tzdata } })
const [current, newer] = [on('24.1.0', '2026f'), on('24.1.0', '2027a')]
const ZONE = ['America/Vancouver']
const warn = (abouts, zones) =>
  runtimeDifferences(
    current,
    abouts.map((about, at) => ({ name: 'ABC'[at], about })),
    zones,
  )

test.each([
  ['only Node.js differs', [current, on('20.19.0', '2026f')], ZONE, []],
  ['a node has never connected', [current, null], ZONE, []],
  ['tzdata differs, but no zone is used', [current, newer], [], []],
  ['tzdata differs', [current, newer], ZONE, ['tzdata_differs']],
  ['only the installation differs', [newer, newer], ZONE, ['tzdata_differs']],
])('warns only if results can change: %s', (_, abouts, zones, codes) => expect(warn(abouts, zones).map(({ code }) => code)).toEqual(codes))

test('names the nodes, their data and the zone', () => {
  expect(warn([current, newer], ZONE).map(({ message }) => message)).toEqual([
    expect.stringContaining('2026f (the installation, A); 2027a (B).'),
  ])
})
