import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import playwright from '../../playwright.config'
import { planStages, SUITES } from './plan.mjs'

const read = (file) => readFileSync(new URL(`../../${file}`, import.meta.url), 'utf8')
const { scripts } = JSON.parse(read('package.json'))
const suitesOf = (script) => scripts[script].split(' ').slice(2)
const phasesOf = (suites) => planStages(suites, { vitest: [], playwright: [] }).flat(2)

test('the gate runs every suite but the heavy one, and test:all runs them all in full', () => {
  expect(read('.ci/run').match(/^ *run_suite .+/gm)).toEqual(['run_suite npm test', 'run_suite npm run test:slower'])
  expect(['fast', ...suitesOf('test:slower'), 'heavy']).toEqual(SUITES)
  expect(suitesOf('test:all')).toEqual([...SUITES, '--full', '--resume'])
})

test('every project of Playwright runs once, and every kind of Vitest file except the long ones', () => {
  const phases = phasesOf(SUITES)
  const projects = phases.flatMap(({ args }) => args.flatMap((arg) => /^--project=(.+)/.exec(arg)?.[1] ?? []))
  expect(projects.sort()).toEqual(playwright.projects.map(({ name }) => name).sort())
  expect(phases.flatMap(({ env }) => env?.PHAT_TEST_KINDS?.split(',') ?? [])).toEqual([
    'unit',
    'integration',
    'slow',
    'system',
    'model',
    'heavy',
  ])
})

test.each([
  ['ci.yml', SUITES.filter((suite) => suite !== 'heavy')],
  ['nightly.yml', SUITES],
])('the GitHub workflow %s runs its suites', (file, suites) => {
  const listed = /^ +suites: \[(.+)\]$/m.exec(read(`.github/workflows/${file}`))?.[1] ?? ''
  expect(new Set(['fast', ...listed.split(/[, ]+/).filter((word) => /^[a-z]+$/.test(word))])).toEqual(new Set(suites))
})
