import { expect, test } from 'vitest'
import { catalogue, GATED, type Node, workflow } from '../../../analysis/backtest/workflows.fixture'
import { compile } from '../compile'

const GUARD: Record<string, Node> = {
  previous: ['previous'],
  move: ['formula', { expression: 'abs(now - before) * 100 / before', inputs: { now: 'decimal', before: 'decimal' } }],
  jump: ['condition', { operator: 'gt', right: '5' }],
  feed: ['feed-write'],
}
const COMPARISON = ['agree.value previous.value', 'agree.value move.now', 'previous.value move.before', 'move.result jump.left']

const diagnose = (nodes: Record<string, Node>, wires: string[]) =>
  compile(workflow({ ...GUARD, ...nodes }, [...COMPARISON, ...wires]), catalogue).diagnostics
const withStop = (nodes: Record<string, Node>, wires: string[]) => diagnose({ stop: ['stop'], ...nodes }, ['jump.true stop.run', ...wires])
const warning = { severity: 'warning', code: 'stopped_value_stored', node: 'previous' }

test('a Stop after Previous gets a warning, whose fix adds a Jump limit before the write or its Deviation', () => {
  const fixAt = (node: string) => ({ kind: 'insert', brick: 'jump-limit', on: { to: { node, port: 'value' } } })
  expect(withStop({}, ['agree.value feed.value'])).toMatchObject([{ ...warning, fix: fixAt('feed') }])
  expect(withStop({ gate: ['deviation'] }, ['agree.value gate.value', ...GATED])).toMatchObject([{ ...warning, fix: fixAt('gate') }])
})

test('the warning stays beside a Jump limit, because the old guard still stops the right value', () => {
  const diagnostics = withStop({ limit: ['jump-limit'] }, ['agree.value limit.value', 'limit.value feed.value'])
  expect(diagnostics).toEqual([{ ...warning, message: expect.stringContaining('becomes the next reference') }])
})

test('a comparison that stops nothing gets none', () => {
  expect(diagnose({}, ['agree.value feed.value', 'jump.true feed.run'])).toEqual([])
})
