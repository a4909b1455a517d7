import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import playwright from '../../playwright.config'
import { planStages, SUITES } from './plan.mjs'

const read = (file) => readFileSync(new URL(`../../${file}`, import.meta.url), 'utf8')
const { scripts } = JSON.parse(read('package.json'))
const suitesOf = (script) => scripts[script].split(' ').slice(2)
const phasesOf = (suites) => planStages(suites, { vitest: [], playwright: [] }).flat(2)
const namesOf = (suites) => phasesOf(suites).map(({ name }) => name)

test('npm test, the slower suite and the heavy suite together are test:all, and share only their preparation', () => {
  expect(suitesOf('test:all')).toEqual(SUITES)
  const names = [['fast'], suitesOf('test:slower'), suitesOf('test:heavy')].flatMap(namesOf)
  expect([...new Set(names)]).toEqual(namesOf(SUITES))
  expect(names.filter((name, at) => names.indexOf(name) < at)).toEqual(['test tools', 'package build'])
})

test('every project of Playwright runs once, and every kind of Vitest file except the long ones', () => {
  const phases = phasesOf(SUITES)
  const projects = phases.flatMap(({ args }) => args.flatMap((arg) => /^--project=(.+)/.exec(arg)?.[1] ?? []))
  expect(projects.sort()).toEqual(playwright.projects.map(({ name }) => name).sort())
  expect(phases.flatMap(({ env }) => env?.PHAT_TEST_KINDS?.split(',') ?? [])).toEqual(['unit', 'integration', 'slow', 'system', 'heavy'])
})

test('the GitHub workflow runs every suite', () => {
  const listed = /^ +suites: \[(.+)\]$/m.exec(read('.github/workflows/ci.yml'))?.[1] ?? ''
  expect(new Set(['fast', ...listed.split(/[, ]+/).filter((word) => /^[a-z]+$/.test(word))])).toEqual(new Set(SUITES))
})
