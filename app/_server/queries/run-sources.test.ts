import { expect, test } from 'vitest'
import { findBrick } from '@/engine/core'
import { sourceResultsOf, sourceStepsOf } from '@/engine/server'
import { catalogue } from '../catalogue'
import { presentSources } from './run-sources'

const step = (id: string, brick: string, kind: string, from?: string, config = {}) => ({
  id,
  brick,
  version: 1,
  kind,
  part: kind === 'agree' ? 'frontier' : 'head',
  config,
  inputs: from ? { value: { node: from, port: 'value' } } : {},
})
const sourceStep = (brick: string, version: number, config: object) => ({
  ...step('source', brick, 'observe', undefined, findBrick(catalogue, brick, version)?.config.parse(config)),
  version,
})
const valueSteps = (id: string) => [step(id, 'json-select', 'transform', 'source'), step(`${id}-median`, 'median', 'agree', id)]
const trace = (output: number | null, notes: object | null = null) => ({ state: 'ok', ms: 0, code: null, notes, input: null, output })

function amountsOf(source: object, values: string[]) {
  const content = { plan: { steps: [source, ...values.flatMap(valueSteps)] } }
  const steps = { source: trace(null, { coinbase: '2001', kraken: '2002' }), eth: trace(2000), btc: trace(90_000) }
  const digest = { f: 0, observations: [{ observedAtMs: 0, steps, replies: [] }] }
  return presentSources(sourceResultsOf(content, sourceStepsOf(content, catalogue), digest))?.map(({ amount }) => amount)
}

test('a request has an amount only if it feeds one value', () => {
  const request = sourceStep('http-fetch', 1, { url: 'https://api.example/prices' })
  expect(amountsOf(request, ['eth'])).toEqual(['2000'])
  expect(amountsOf(request, ['eth', 'btc'])).toEqual([null])
})

test('listed sources keep their amounts if their brick feeds several values', () => {
  const oracle = sourceStep('price-oracle', 3, { pair: 'ETH/USD', sources: ['coinbase', 'kraken'], minSources: 2 })
  expect(amountsOf(oracle, ['eth', 'btc'])).toEqual(['2001', '2002'])
})
