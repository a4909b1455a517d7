import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { catalogueOf, emptyGraph, type Graph } from '@/engine/core'
import { anyGraph } from '../any-graph.fixture'
import { diffGraphs, isSame } from './diff-graphs'
import { type DiffSpan, diffLines, diffWords } from './diff-lines'
import { diffSettings } from './diff-settings'
import { createBrickNamer, listChanges } from './diff-words'
import { summarizeDiff } from './summarize-diff'

const brick = (id: string, kind: string, config: Graph['nodes'][number]['config'] = {}, x = 0) => ({
  id,
  brick: kind,
  version: 1,
  config,
  position: { x, y: 0 },
})
const before: Graph = {
  ...emptyGraph('Feed'),
  nodes: [brick('start', 'manual'), brick('get', 'http-fetch', { url: 'https://a.example' }), brick('old', 'median')],
  wires: [{ from: { node: 'get', port: 'body' }, to: { node: 'old', port: 'value' } }],
}
const after: Graph = {
  ...emptyGraph('Feed of gold'),
  nodes: [brick('start', 'manual', {}, 40), brick('get', 'http-fetch', { url: 'https://b.example' }), brick('new', 'median')],
  wires: [],
}

describe('the difference of two graphs', () => {
  it('is said change by change', () => {
    const words = listChanges(diffGraphs(before, after), createBrickNamer(catalogueOf(bricks), before, after))
    expect(words.map(({ sign, text }) => `${sign}: ${text}`)).toEqual([
      'changed: Renamed from “Feed” to “Feed of gold”',
      'added: Median (new) added',
      'removed: Median (old) removed',
      'changed: HTTP fetch: 1 setting changed',
      'removed: Wire from HTTP fetch body to Median (old) value removed',
      'moved: Manual moved',
    ])
    expect(words[3]?.settings).toEqual([{ path: ['url'], before: 'https://a.example', after: 'https://b.example' }])
    expect(new Set(words.map(({ key }) => key)).size).toBe(words.length)
  })

  it('is said in a few words', () => {
    expect(summarizeDiff(diffGraphs(before, after))).toBe('1 brick added, 1 brick removed, 1 brick changed and more')
    expect(summarizeDiff(diffGraphs(before, { ...before, name: 'Other' }))).toBe('renamed')
    expect(summarizeDiff(diffGraphs(before, before))).toBe('no difference')
  })

  it('is nothing between a graph and itself, and turns round with the graphs', () => {
    fc.assert(
      fc.property(anyGraph, anyGraph, (a, b) => {
        expect(isSame(diffGraphs(a, structuredClone(a)))).toBe(true)
        const [there, back] = [diffGraphs(a, b), diffGraphs(b, a)]
        expect(there.added.map(({ id }) => id).sort()).toEqual(back.removed.map(({ id }) => id).sort())
        expect(there.changed.map(({ id }) => id).sort()).toEqual(back.changed.map(({ id }) => id).sort())
        expect(there.wires.added).toHaveLength(back.wires.removed.length)
      }),
    )
  })

  it('names settings where they differ, deep inside', () => {
    const rows = [...'abcdefg'].map((key) => ({ key }))
    expect(diffSettings(rows, rows.toSpliced(1, 1))).toEqual([{ path: [1], before: { key: 'b' }, after: undefined }])
    expect(diffSettings({ a: { b: [1, 2] }, c: 1 }, { a: { b: [1, 3] } })).toEqual([
      { path: ['a', 'b', 1], before: 2, after: 3 },
      { path: ['c'], before: 1, after: undefined },
    ])
  })
})

describe('the difference of two texts', () => {
  const side = (stretches: DiffSpan[], kind: 'removed' | 'added') => stretches.filter((one) => one.kind === 'same' || one.kind === kind)

  it('gives back both', () => {
    const text = fc.array(fc.constantFrom('a', 'b', ' ', '\n', 'if', '(', 'é'), { maxLength: 30 }).map((parts) => parts.join(''))
    fc.assert(
      fc.property(text, text, (a, b) => {
        const [words, lines] = [diffWords(a, b), diffLines(a, b)]
        expect(
          side(words, 'removed')
            .map(({ text }) => text)
            .join(''),
        ).toBe(a)
        expect(
          side(words, 'added')
            .map(({ text }) => text)
            .join(''),
        ).toBe(b)
        expect(
          side(lines, 'removed')
            .map(({ text }) => text)
            .join('\n'),
        ).toBe(a)
        expect(
          side(lines, 'added')
            .map(({ text }) => text)
            .join('\n'),
        ).toBe(b)
      }),
    )
  })

  it('finds the unchanged lines within the edit limit, and beyond it only the common start and end', () => {
    const text = (word: string, lines: number) => {
      const block = Array.from({ length: lines }, (_, index) => `${word} ${index}`)
      return ['start', ...block, 'middle', ...block, 'end'].join('\n')
    }
    const unchanged = (stretches: DiffSpan[]) => stretches.filter(({ kind }) => kind === 'same').map(({ text }) => text)
    expect(unchanged(diffLines(text('old', 100), text('new', 100)))).toEqual(['start', 'middle', 'end'])
    const [before, after] = [text('old', 600), text('new', 600)]
    const stretches = diffLines(before, after)
    expect(unchanged(stretches)).toEqual(['start', 'end'])
    expect(side(stretches, 'removed').map(({ text }) => text)).toEqual(before.split('\n'))
    expect(side(stretches, 'added').map(({ text }) => text)).toEqual(after.split('\n'))
  })

  it('finds a short text inside a much longer one, however many edits that takes', () => {
    const lines = (name: string, count: number) => Array.from({ length: count }, (_, at) => `${name} ${at}`)
    const kept = lines('kept', 100)
    const stretches = diffLines(kept.join('\n'), [...lines('above', 1_100), ...kept, ...lines('below', 1_100)].join('\n'))
    expect(stretches.filter(({ kind }) => kind === 'same').map(({ text }) => text)).toEqual(kept)
  })

  it.each([
    ['0.1', '1'],
    ['2.5', '2.75'],
    ['-5', '5'],
    ['.5', '5'],
    ['1,000', '1,000,000'],
    ['1e-5', '1e-6'],
    ['0.5s', '5s'],
  ])('marks the whole number when %s becomes %s', (before, after) => {
    expect(diffWords(`by ${before} %`, `by ${after} %`)).toEqual([
      { kind: 'same', text: 'by ' },
      { kind: 'removed', text: before },
      { kind: 'added', text: after },
      { kind: 'same', text: ' %' },
    ])
  })

  it('keeps what is the same', () => {
    expect(diffWords('return price * 2', 'return price + 2')).toEqual([
      { kind: 'same', text: 'return price ' },
      { kind: 'removed', text: '*' },
      { kind: 'added', text: '+' },
      { kind: 'same', text: ' 2' },
    ])
  })
})
