import { expect, it } from 'vitest'
import { urlEntry } from '../../../../bricks/sources/entries.fixture'
import { catalogue, type Node, workflow } from '../../../analysis/backtest/workflows.fixture'
import { compile } from '../compile'

const BOUND: Node = ['bound', { min: '0.5', max: '300' }]
const warningsOf = (nodes: Record<string, Node>, wires: string[]) =>
  compile(workflow(nodes, wires), catalogue).diagnostics.filter(({ code }) => code === 'range_hides_event')
const before = (guard: Node, operator: string, right: string, more: string[] = []) =>
  warningsOf({ guard, test: ['condition', { operator, right }], feed: ['feed-write'] }, [
    'agree.value guard.value',
    'guard.value test.left',
    ...more,
  ])

it.each([
  ['gt', '500', 1],
  ['gt', '300', 1],
  ['gte', '300', 0],
  ['gt', '50', 0],
  ['gt', '0', 0],
  ['lt', '0.5', 1],
  ['lte', '0.5', 0],
  ['lt', '1000', 0],
  ['eq', '-3', 1],
  ['ne', '-3', 0],
])('a Bound from 0.5 to 300 before “%s %s” gets %i warnings', (operator, right, count) => {
  expect(before(BOUND, operator, right)).toHaveLength(count)
})

it('names the event at the brick with the range', () => {
  expect(before(['jump-limit', { expectedMax: '60' }], 'gt', '500')).toMatchObject([
    { severity: 'warning', node: 'guard', message: expect.stringContaining('Condition waits for a value above 500') },
  ])
})

it('judges the branch that is wired', () => {
  expect(before(BOUND, 'lte', '300', ['test.false feed.run'])).toHaveLength(1)
  expect(before(BOUND, 'gt', '500', ['test.false feed.run'])).toEqual([])
})

it('reads the plain cases of a Switch', () => {
  const test: Node = ['switch', { by: 'formula', cases: [{ name: 'flood', when: 'value > 500' }] }]
  expect(warningsOf({ guard: BOUND, test }, ['agree.value guard.value', 'guard.value test.value'])).toHaveLength(1)
})

it('follows a value through an agreement, but not through a calculation', () => {
  const list: Node = ['sources', { sources: [urlEntry('a', { guards: { range: { min: '1', max: '60' } } })] }]
  const test: Node = ['condition', { right: '500' }]
  const times: Node = ['formula', { expression: 'value * 100', inputs: { value: 'decimal' } }]
  expect(warningsOf({ list, mid: ['median'], test }, ['list.value mid.value', 'mid.value test.left'])).toMatchObject([{ node: 'list' }])
  expect(warningsOf({ list, times, test }, ['list.value times.value', 'times.result test.left'])).toEqual([])
})
