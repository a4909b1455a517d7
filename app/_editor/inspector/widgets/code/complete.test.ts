import { describe, expect, it } from 'vitest'
import { compileFormula } from '@/bricks/kit/formula'
import { suggest } from './complete'
import { FORMULA_FUNCTIONS } from './complete-formula'

const json = { data: { price: 3, 'ETH-USD': [{ bid: '1' }, { bid: '2' }] } }
const environment = {
  inputs: { price: 'price(ETH/USD)', names: 'list<text>', note: 'text' },
  seen: { inputs: { price: json }, outputs: {} },
}
const labels = (language: Parameters<typeof suggest>[0], before: string, variables?: string[]) =>
  suggest(language, before, environment, variables)?.options.map(({ label }) => label) ?? []

describe('suggestions in a formula', () => {
  it('begin with the inputs and their types', () => {
    const found = suggest('formula', '1 + pr', environment)
    expect(found?.from).toBe(4)
    expect(found?.options[0]).toMatchObject({ label: 'price', detail: 'price(ETH/USD)' })
  })
  it('are names of its own where the brick says so', () => {
    expect(labels('formula', '', ['item', 'index']).slice(0, 2)).toEqual(['item', 'index'])
  })
  it('after a point are what that kind of value can do', () => {
    expect(labels('formula', 'names.')).toContain('filter')
    expect(labels('formula', 'names.')).not.toContain('trim')
    expect(labels('formula', 'note.st')).toContain('startsWith')
    expect(labels('formula', 'price.')).toEqual([])
  })
  it('are none inside a text', () => expect(suggest('formula', 'note == "pri', environment)).toBeUndefined())
  it('name only functions that there are', () => {
    const calls: Record<string, string> = {
      min: '1, 2',
      max: '1, 2',
      mean: '[1, 2]',
      median: '[1, 2]',
      round: '1.5, 0',
      pow: '10, -8',
      size: '"a"',
      decimal: '"1"',
      time: '"2030-01-01"',
      unixSeconds: 'now',
      unixMs: 'now',
    }
    for (const { label } of FORMULA_FUNCTIONS)
      expect(() => compileFormula(`${label}(${calls[label] ?? '1'})`, { now: 'time' })).not.toThrow()
  })
})

describe('suggestions in a path', () => {
  it('are the fields of what was seen', () => {
    expect(labels('path', '$')).toEqual(['$.data'])
    expect(labels('path', '$.data.')).toEqual(['.price', "['ETH-USD']"])
    expect(labels('path', "$.data['ETH-USD'][")).toEqual(['[*]', '[0]', '[1]'])
    expect(labels('path', "$.data['ETH-USD'][*].b")).toEqual(['.bid'])
  })
  it('replace from the last step on', () => expect(suggest('path', '$.data.pr', environment)?.from).toBe('$.data'.length))
  it('are none where nothing was seen or a filter stands before', () => {
    expect(suggest('path', '$.other.', environment)).toBeUndefined()
    expect(suggest('path', '$..a.', environment)).toBeUndefined()
  })
})

describe('suggestions in a script', () => {
  it('are the inputs, then the fields seen in them', () => {
    expect(labels('javascript', 'return inputs.')).toEqual(['price', 'names', 'note'])
    expect(labels('typescript', 'inputs.price.data.')).toEqual(['price'])
    expect(labels('javascript', 'inputs.price.data["ETH-USD"][0].')).toEqual([])
    expect(labels('javascript', 'ret')).toContain('return')
  })
})

describe('suggestions in a template', () => {
  it('are the inputs between braces, and forms after a colon', () => {
    expect(labels('template', 'It is {{')).toEqual(['price', 'names', 'note'])
    expect(labels('template', '{{names:')).toEqual(['json', 'canonical'])
    expect(labels('template', '{{price:')).toContain('2')
    expect(labels('template', 'plain {')).toEqual([])
  })
})
