import { expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { Fault } from '../../../bricks/kit'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { catalogueOf, findBrick } from '../../workflow/compile/resolve'
import { carrySeals, checkSeals } from './check-seals'

const catalogue = catalogueOf(bricks)
const address = (digit: string) => `0x${digit.repeat(40)}` as const
const committeeOf = (...digits: string[]) => ({ operators: digits.map((digit) => ({ name: digit, address: address(digit) })) })
const seal = { name: 'KEY', hosts: ['api.example.com'], hash: `0x${'11'.repeat(32)}` as const }
const terms = { committee: committeeOf('1', '2'), sealed: [seal] }

function step(id: string, name: string, config: object, inputs: Record<string, string> = {}): BundleStep {
  const brick = findBrick(catalogue, name, 1)
  if (!brick) throw new Error(`There is no brick ${name}.`)
  const wired = Object.fromEntries(Object.entries(inputs).map(([port, node]) => [port, { node, port: 'value' }]))
  return { id, brick: name, version: 1, kind: brick.kind, part: 'head', config: brick.config.parse(config), inputs: wired }
}

const fetchStep = (origin = 'https://api.example.com', inputs = {}) =>
  step('fetch', 'http-fetch', { url: `${origin}/?key={secret:KEY}` }, inputs)
const contentOf = (...steps: BundleStep[]) => ({ plan: { steps } })

function verdictOf(check: () => unknown): string {
  try {
    check()
    return 'accepted'
  } catch (error) {
    const { code, message, remedy } = Fault.from(error)
    return `${code}: ${message} ${remedy}`
  }
}
const check = (...steps: BundleStep[]) => verdictOf(() => checkSeals(contentOf(...steps), terms, catalogue))

test('a version keeps a seal while it uses the secret, also if an operator is renamed', () => {
  const renamed = { operators: terms.committee.operators.map((one) => ({ ...one, name: 'Other' })) }
  expect(carrySeals(terms, { committee: renamed, content: contentOf(fetchStep()) }, catalogue)).toEqual([seal])
  expect(carrySeals(terms, { committee: committeeOf('3'), content: contentOf() }, catalogue)).toEqual([])
})

test('other operators need a new seal, and a removed one is said to know the key', () => {
  const carry = (digits: string[], resealed?: string[]) =>
    verdictOf(() => carrySeals(terms, { committee: committeeOf(...digits), content: contentOf(fetchStep()) }, catalogue, resealed))
  expect(carry(['1', '3'])).toMatch(/^seal_needed: A new seal is needed for KEY.*phat deploy FILE --seal KEY.*still knows the key/)
  expect(carry(['1', '2', '3'])).toMatch(/^seal_needed: (?!.*still knows)/)
  expect(carry(['1', '3'], ['KEY'])).toBe('accepted')
})

test('a seal needs operators, a step that uses it, its own hosts and https', () => {
  expect(check(fetchStep())).toBe('accepted')
  expect(check()).toMatch(/^seal_unfit: .*does not use it/)
  expect(check(fetchStep('https://other.example.com'))).toMatch(/^seal_needed: .*now sends it to other\.example\.com/)
  expect(check(fetchStep('http://api.example.com'))).toMatch(/^seal_unfit: .*over plain http/)
  const simulated = { ...terms, committee: { n: 4, minConfidence: 5 } }
  expect(verdictOf(() => checkSeals(contentOf(fetchStep()), simulated, catalogue))).toMatch(/^seal_unfit: .*only to named operators/)
})

test('the installation may neither need a sealed secret nor choose a part of its request', () => {
  const hook = (name: string) => step('hook', 'webhook', { secret: `{secret:${name}}` })
  const select = step('select', 'json-select', { path: '$.path' }, { json: 'hook' })
  const counter = step('count', 'counter', {})
  expect(check(hook('KEY'), fetchStep())).toMatch(/^seal_unfit: .*the trigger or an effect uses it/)
  expect(check(hook('HOOK'), fetchStep(undefined, { run: 'hook' }))).toBe('accepted')
  expect(check(hook('HOOK'), select, fetchStep(undefined, { path: 'select' }))).toMatch(/^seal_unfit: .*the installation can invent/)
  expect(check(hook('HOOK'), counter, fetchStep(undefined, { path: 'count' }))).toMatch(/^seal_unfit: .*the installation can invent/)
  expect(check(counter, fetchStep(undefined, { path: 'count' }))).toBe('accepted')
})
