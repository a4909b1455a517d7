import { describe, expect, it } from 'vitest'
import { outputsOf } from '@/app/_format/results/step-outputs'
import { compile, type Graph } from '@/engine/core'
import { lastDryRunOf } from '../../overlays/last-dry-run'
import { dryEffectsOf, type StepResultPart } from '../../panel/dry-effects'
import { stepName } from '../../show/step-names'
import type { TriedValue } from '../../state/dry-run'
import { runHere } from '../run-here'
import { judgementLabel } from '../view'
import { catalogue, graphOf, type Nodes, rainGraph } from '../workflows.fixture'
import { leadingValueOf } from './leading-value'
import { resultSentences } from './result-sentences'
import { runFactsOf } from './run-facts'
import { readTried, testedValuesOf, triedOutputs, withTried } from './tested-values'

/** Dry-runs a graph on a pinned response, and returns what the editor would say. */
async function explain(graph: Graph, trial: TriedValue[] = []) {
  const { compiled, diagnostics } = compile(graph, catalogue)
  if (!compiled) throw new Error(JSON.stringify(diagnostics))
  const given = { pins: { fetch: { body: { rainfall_mm: 12.4, sky: 'clear' } } }, tried: triedOutputs(trial) }
  const request = { graph, committee: 4, seed: '1', faults: {}, sample: true, given }
  const result = await runHere(request, { origin: 'http://localhost', onStep() {} })
  const facts = runFactsOf({ graph, compiled, result }, catalogue)
  const writes = (result.report?.slots ?? []).flatMap(({ node, payload }) =>
    outputsOf(facts.steps.get(node), catalogue, payload).map((output): StepResultPart => ({ ...output, node, state: 'would' })),
  )
  const parts = [...writes, ...dryEffectsOf(result, graph.nodes, catalogue)]
  const sentences = resultSentences({ facts, parts, catalogue, nameOf: (id) => stepName(graph, catalogue, id) })
  return { sentences, facts, result, compiled }
}

const sentencesOf = async (graph: Graph, trial?: TriedValue[]) => (await explain(graph, trial)).sentences
const rain = (value: string): TriedValue[] => [{ node: 'rain', port: 'value', text: value, value }]
const above: Nodes = { above: ['condition', { right: '50' }] }
const pay: Nodes = { pay: ['contract-write', { signature: 'payout()' }] }
const payout = rainGraph({ ...above, ...pay }, 'agree.value>above.left above.true>pay.run')

describe('the result of a dry run', () => {
  it('names the comparison that held a call back, or let it happen', async () => {
    expect(await sentencesOf(payout)).toEqual(['12.4 is not above 50, so nothing is called.'])
    expect(await sentencesOf(payout, rain('60'))).toEqual(['60 is above 50, so it would call payout().'])
  })

  it('gives a call’s arguments as the contract gets them', async () => {
    const set: Nodes = { set: ['contract-write', { signature: 'setRain(int256 mm)', decimalsOf: { mm: 2 } }] }
    expect(await sentencesOf(rainGraph(set, 'agree.value>set.mm'))).toEqual(['It would call setRain(1240).'])
  })

  it('names a tested value among several, and leads with the one that is written', async () => {
    const more: Nodes = {
      sky: ['json-select', { path: '$.sky', as: 'text' }],
      a: ['identical'],
      clear: ['condition', { operator: 'eq', right: 'clear' }],
      feed: ['feed-write'],
    }
    const graph = rainGraph(more, 'fetch.body>sky.json sky.value>a.value a.value>clear.left clear.true>feed.run agree.value>feed.value')
    const run = await explain(graph)
    expect(run.sentences).toEqual(['sky (“clear”) equals “clear”, so it would write 12.4 to the feed.'])
    expect(leadingValueOf({ ...run, graph }, catalogue)).toMatchObject({ value: '12.4', label: 'rainfall_mm' })
  })

  it('does not round a value to the one that it is compared with', async () => {
    expect((await sentencesOf(payout, rain('50.000000001')))[0]).toMatch(/^50\.000000001 is above 50/)
  })

  it('states a write that nothing decides', async () => {
    expect(await sentencesOf(rainGraph({ feed: ['feed-write'] }, 'agree.value>feed.value'))).toEqual(['It would write 12.4 to the feed.'])
  })

  it('gives each of several outputs its own outcome', async () => {
    const more: Nodes = { ...above, ...pay, tell: ['notify', { url: 'https://alerts.example.com/hook' }] }
    const graph = rainGraph(more, 'agree.value>above.left above.true>pay.run above.false>tell.run agree.value>tell.value')
    expect(await sentencesOf(graph)).toEqual([
      '12.4 is not above 50, so it would not call payout().',
      '12.4 is not above 50, so it would send a message to alerts.example.com.',
    ])
  })

  it('quotes texts', async () => {
    const more: Nodes = {
      rain: ['json-select', { path: '$.sky', as: 'text' }],
      agree: ['identical'],
      above: ['condition', { operator: 'eq', right: 'storm' }],
      ...pay,
    }
    const graph = rainGraph(more, 'agree.value>above.left above.true>pay.run')
    expect(await sentencesOf(graph)).toEqual(['“clear” does not equal “storm”, so nothing is called.'])
    expect(await sentencesOf(graph, rain('storm'))).toEqual(['“storm” equals “storm”, so it would call payout().'])
  })

  it('uses the explanation of a brick that declares no wording', async () => {
    const graph = rainGraph(
      { level: ['hysteresis', { upper: '50', lower: '40' }], ...pay },
      'agree.value>level.value level.turnedOn>pay.run',
    )
    expect((await sentencesOf(graph))[0]).toMatch(/^Hysteresis: .*12\.4.*stays off, so nothing is called\.$/)
    expect((await sentencesOf(graph, rain('60')))[0]).toMatch(/^Hysteresis: .*60.*turns on, so it would call payout\(\)\.$/)
  })

  it('names a Stop, which has no wire to the write', async () => {
    const more: Nodes = { ...above, stop: ['stop', { reason: 'Too dry.' }], feed: ['feed-write'] }
    expect(await sentencesOf(rainGraph(more, 'agree.value>above.left above.false>stop.run agree.value>feed.value'))).toEqual([
      '12.4 is not above 50 and Stop ends the run (“Too dry”), so nothing is written.',
    ])
  })

  it('shows a fetch without an agreement as done', async () => {
    const graph = graphOf(
      { start: ['manual'], fetch: ['http-fetch', { url: 'https://weather.example.com/station' }] },
      'start.run>fetch.run',
    )
    const { sentences, result } = await explain(graph)
    expect(sentences).toEqual(['HTTP fetch returned 2 fields.'])
    expect(new Set(result.observations.map((one) => judgementLabel(result, one)))).toEqual(new Set(['Done']))
  })

  it('does not count for deploying if only a part ran', async () => {
    const { result, compiled } = await explain(payout)
    const run = { state: 'done', result, compiled, graph: payout, seed: '1', atMs: 1, tookMs: 1 } as const
    expect(lastDryRunOf(run, payout).state).toBe('passed')
    expect(lastDryRunOf({ ...run, partial: { graph: payout, leftOut: new Set(['x']), blocker: undefined } }, payout).state).toBe('none')
  })
})

describe('a tried value', () => {
  it('replaces the tested value where it comes from, and so reaches a write that agrees on it separately', async () => {
    const more: Nodes = { ...above, again: ['median'], feed: ['feed-write'] }
    const graph = rainGraph(more, 'agree.value>above.left above.true>feed.run rain.value>again.value again.value>feed.value')
    expect(testedValuesOf((await explain(graph)).facts)).toEqual([{ node: 'rain', port: 'value', type: 'decimal', value: '12.4' }])
    expect(await sentencesOf(graph, rain('60'))).toEqual(['rainfall_mm (60) is above 50, so it would write 60 to the feed.'])
  })

  it('is the amount of a price', async () => {
    const nodes: Nodes = {
      start: ['manual'],
      price: ['price-oracle', { pair: 'ETH/USD' }],
      agree: ['median'],
      ...above,
      feed: ['feed-write'],
    }
    const graph = graphOf(
      nodes,
      'start.run>price.run price.price>agree.value agree.value>above.left above.true>feed.run agree.value>feed.value',
    )
    expect(testedValuesOf((await explain(graph)).facts)).toMatchObject([{ node: 'price', port: 'price', type: 'decimal' }])
    const trial = [{ node: 'price', port: 'price', text: '51', value: '51' }]
    expect(await sentencesOf(graph, trial)).toEqual(['51 is above 50, so it would write 51 to the feed.'])
  })

  it('is read as the type of its port', () => {
    const tested = { node: 'rain', port: 'value', type: 'decimal', value: '12.4' }
    expect(readTried(tested, ' 60.50 ', 0)).toMatchObject({ value: '60.5' })
    expect(readTried(tested, 'sixty', 0)).toEqual({ refusal: expect.stringContaining('sixty') })
  })

  it('drops a tried value that is computed from it', async () => {
    const { facts } = await explain(payout)
    const source = { node: 'fetch', port: 'body', text: '{}', value: {} }
    expect(withTried(rain('60'), source, facts)).toEqual([source])
  })
})
