import { expect, test } from 'vitest'
import { catalogue } from '@/engine/analysis/stress/stress.fixture'
import { compile, type Graph, valueAt } from '@/engine/core'
import { placeProposedRange, sourcesIn } from '@/engine/workflow/source'
import { setConfig } from '../../edit/config'
import { confirmedAnswer, startGuide } from '../../empty/guide.fixture'
import { putSource } from './put-source'

const RANGE = { min: '16', max: '400' }
const HOLD = { percent: '', expectedMin: '16', expectedMax: '400', proposed: true }
const HELD = { guards: [{ positive: true }], hold: HOLD }
const COMPARED = { guards: [{ proposedRange: RANGE }, { proposedRange: RANGE }], hold: undefined }

function guided(body: object = { price: 80 }, answers = ['Always']): Graph {
  const guide = startGuide()
  guide.answer('At an interval')
  guide.confirm('api.one.example/a', body)
  guide.answer(...answers, 'A price feed')
  return guide.graph()
}

function put(graph: Graph, url: string, entry?: number, guards?: object): Graph {
  const { source, sample } = confirmedAnswer(url, { price: 80 })
  return putSource(graph, 'sources', { ...source, ...(guards && { guards }) }, sample, entry)
}

const configOf = ({ nodes }: Graph, brick: string) => nodes.find((node) => node.brick === brick)?.config

function guardsOf(graph: Graph) {
  expect(compile(graph, catalogue).diagnostics.filter(({ severity }) => severity === 'error')).toEqual([])
  return { guards: sourcesIn(configOf(graph, 'sources') ?? {}).map((source) => source?.guards), hold: configOf(graph, 'jump-limit') }
}

test('a proposed range is a hold exactly while there is one provider', () => {
  const one = guided()
  expect(guardsOf(one)).toEqual(HELD)
  expect(guardsOf(put(one, 'www.one.example/b'))).toEqual({ guards: [{ positive: true }, { positive: true }], hold: HOLD })
  const two = put(one, 'two.example/a')
  expect(guardsOf(two)).toEqual(COMPARED)
  const removed = setConfig(two, 'sources', ['sources'], [valueAt(configOf(two, 'sources'), ['sources', 0]) ?? null]).graph
  const again = placeProposedRange(removed, 'sources')
  expect([again.nodes, new Set(again.wires)]).toEqual([one.nodes, new Set(one.wires)])
})

test('a signed series may be 0 or less', () => {
  expect(guardsOf(guided({ temperature: 4 }))).toEqual({ guards: [{}], hold: { ...HOLD, expectedMin: '-50', expectedMax: '50' } })
})

test('a typed range replaces the hold', () => {
  expect(guardsOf(put(guided(), 'api.one.example/a', 0, { range: RANGE }))).toEqual({ guards: [{ range: RANGE }], hold: undefined })
})

test('a second provider leaves the limits that the user chose', () => {
  const edited = setConfig(guided(), 'jump-limit', ['expectedMin'], '20').graph
  expect(guardsOf(put(edited, 'two.example/a')).hold).toEqual({ percent: '', expectedMin: '20', expectedMax: '400' })
  expect(guardsOf(put(guided({ price: 80 }, ['It did not jump', 'No other condition']), 'two.example/a'))).toEqual({
    ...COMPARED,
    hold: {},
  })
})
