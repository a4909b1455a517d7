import { expect, it } from 'vitest'
import { catalogue } from '../../../analysis/consequences/version'
import { compile } from '../../compile/compile'
import type { Graph } from '../../graph/graph'
import type { ListChoices } from './choices'
import { findLists } from './find-list'
import { listGraph, PAYEE } from './pay-list.fixture'
import { confirmList, proposeList } from './propose-list'

const SALARIES = `to,amount\n${PAYEE},3000\n`
const MONTHS = `to,amount,month\n${PAYEE},3000,May\n${PAYEE},3000,June\n`

function paying(): Graph {
  const graph = listGraph('csv')
  const changes: Record<string, object> = { start: { brick: 'cron', config: { expression: '0 9 1 * *' } } }
  return { ...graph, nodes: graph.nodes.map((node) => ({ ...node, ...changes[node.id] })) }
}

function review(text: string, choices: ListChoices, graph = paying()) {
  const [found] = findLists(graph, catalogue)
  if (!found) throw new Error('The graph has no list.')
  const proposal = proposeList(text, found, catalogue, choices)
  const edited = proposal.result && confirmList(graph, found, catalogue, proposal.result)
  const codes =
    edited &&
    compile(edited.graph, catalogue).diagnostics.flatMap(({ node, code, severity }) => (node === 'pay' || severity === 'error' ? code : []))
  return { ...proposal, ...edited, codes, hasForm: edited?.graph.nodes.some(({ brick }) => brick === 'form') }
}

it('offers rounds when it asks for the id', () => {
  const roundsOffered = (text: string) => review(text, {}).questions[0]?.options.flatMap(({ choices }) => choices.rounds ?? [])
  expect(roundsOffered(SALARIES)).toEqual(['form'])
  expect(roundsOffered(MONTHS)).toEqual(['form', 'column'])
})

it('makes the recipient the id, and a Form the trigger', () => {
  const first = review(SALARIES, { rounds: 'form' })
  expect(first).toMatchObject({ columns: { id: 'to' }, rows: [{ amount: '3000' }], hasForm: true, codes: [] })
  expect(review(SALARIES, {}, first.graph).graph).toEqual(first.graph)
  expect(review(SALARIES, { rounds: 'none' }, first.graph).codes).toEqual([])
})

it('asks for the column of the rounds, and keeps the schedule', () => {
  expect(review(MONTHS, { rounds: 'column' }).questions).toMatchObject([{ options: [{ choices: { roundField: 'month' } }] }])
  const rows = [{ amount: '3000' }, { amount: '3000' }]
  expect(review(MONTHS, { roundField: 'month' })).toMatchObject({ rows, hasForm: false, codes: [] })
})

it('still confirms the recipient as the only id, with a warning', () => {
  expect(review(SALARIES, { id: 'to' }).codes).toEqual(['payment_may_be_skipped'])
})

it.each([
  [MONTHS, { roundField: 'amount' }],
  [SALARIES, { rounds: 'column' }],
] as const)('refuses %j with %j', (text, choices) => {
  expect(review(text, choices, paying()).fault?.code).toBe('bad_confirmation')
})
