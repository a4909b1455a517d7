import { expect, test } from 'vitest'
import { csvOf, meansOf } from './csv'
import { runTrial } from './play'
import { MEASURES, RANGES, readExperiment, SWEEP_PARAMETERS, toQueryString, valuesOf } from './settings'
import { plotOf } from './sweep-plot'

const read = (address: string) => readExperiment(new URLSearchParams(address))

test('an address holds the whole experiment', () => {
  const experiment = read('vary=Re&from=1.1&to=1.9&steps=9&seeds=5&workers=300&days=3&rule=published&show=gini')
  expect(experiment).toEqual({ vary: 'Re', from: 1.1, to: 1.9, steps: 9, seeds: 5, workers: 300, days: 3, rule: 'published', show: 'gini' })
  expect(read(toQueryString(experiment))).toEqual(experiment)
})

test('what an address says wrongly is as usual', () => {
  expect(read('vary=moon&from=-3&to=1e9&steps=4&seeds=x&workers=1000000000&days=0')).toEqual(read(''))
  expect(read('vary=lie&from=0&to=').from).toBe(0)
})

test('values go evenly from one end to the other', () => {
  expect(valuesOf(read('vary=treasury&from=0&to=0.3&steps=5'))).toEqual([0, 0.075, 0.15, 0.225, 0.3])
})

test.each(SWEEP_PARAMETERS)('networks can be played at both ends of %s', (vary) => {
  const experiment = { ...read(`vary=${vary}`), workers: 300, days: 1 }
  for (const value of [RANGES[vary].from, RANGES[vary].to]) {
    const outcome = runTrial(experiment, { value, seed: 1 })
    for (const measure of MEASURES) if (measure !== 'detection') expect(outcome[measure], measure).toBeTypeOf('number')
  }
})

test('a larger part for the treasury lowers the yield, and the same seed gives the same again', () => {
  const experiment = { ...read('vary=treasury'), workers: 300 }
  const [little, much] = [0, 0.5].map((value) => runTrial(experiment, { value, seed: 2 }))
  expect(much?.yield).toBeCloseTo((little?.yield ?? 0) / 2, 1)
  // As in the whole network, where 100 PHA a block go to stakes of 85 million.
  expect(little?.yield).toBeGreaterThan(1.5)
  expect(little?.yield).toBeLessThan(4.5)
  expect(runTrial(experiment, { value: 0.5, seed: 2 })).toEqual(much)
})

test('figures are kept as rows, and shown as means', () => {
  const base = { yield: 1, gini: 0, totalV: 5, slashed: 0, falseAlarms: 0, detection: null }
  const outcomes = [
    { ...base, value: 10, seed: 1, online: 0.5 },
    { ...base, value: 0, seed: 1, online: 1 },
    { ...base, value: 10, seed: 2, online: 0.7 },
  ]
  expect(csvOf(read('workers=300'), outcomes).split('\r\n').slice(0, 2)).toEqual([
    'crash,seed,workers,days,rule,online,detection,yield,gini,totalV,slashed,falseAlarms',
    '10,1,300,1,ours,0.5,,1,0,5,0,0',
  ])
  const means = meansOf(outcomes, 'online')
  expect(means.map(({ value, mean }) => [value, mean])).toEqual([
    [0, 1],
    [10, 0.6],
  ])
  expect(meansOf(outcomes, 'detection')).toEqual([])
  expect(plotOf(means).points.map(({ x }) => x)).toEqual([0, 100])
})
