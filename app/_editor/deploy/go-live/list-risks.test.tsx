import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { emptyGraph } from '@/engine/core'
import { formOf, localChain } from '../sheet.fixture'
import { listRisks } from './list-risks'
import { RiskList } from './risk-list'

const base = { ...localChain, id: 'eip155:8453', name: 'Base' }
const confirmation = { label: 'I accept that there is none', missing: '' }
const noRisks: Parameters<typeof listRisks>[0] = {
  consequences: [],
  lastDryRun: { state: 'passed', atMs: 0 },
  startsAtOnce: false,
  stress: undefined,
  steps: [],
  deployments: [],
  chains: [],
}
const risks = listRisks({
  ...noRisks,
  consequences: [
    { harm: 'data', result: 'Bad data gets through.', cause: 'The stress test says so.' },
    { harm: 'other', code: 'no_controller', result: 'There is no controller.', confirmation },
  ],
  stress: { state: 'failed', problem: { detail: 'The source is down.' } },
  steps: [
    { id: 'operators', open: [] },
    { id: 'alerts', open: ['Nobody is alerted.', 'Nothing is monitored.'] },
  ],
  deployments: [
    { id: 'trial', chains: [localChain.id] },
    { id: 'live', chains: [base.id] },
  ],
  chains: [base],
})

it('lists what must be accepted first, and leads each risk to where it is resolved', () => {
  expect(risks.map(({ result, step, existing }) => [result, step ?? existing])).toEqual([
    ['There is no controller.', 'approvers'],
    [expect.stringContaining('already has a deployment on Base'), 'live'],
    ['Bad data gets through.', undefined],
    [expect.stringMatching(/^Stress test: /), undefined],
    ['Nobody is alerted.', 'alerts'],
    ['Nothing is monitored.', 'alerts'],
  ])
})

it('shows one warning sign for each risk, and never folds a checkbox', () => {
  const html = renderToStaticMarkup(
    <RiskList risks={risks} graph={emptyGraph('Rain')} form={formOf()} change={() => {}} onStep={() => {}} />,
  )
  expect(html.match(/lucide-(triangle|octagon)-alert/g)).toHaveLength(risks.length)
  expect(html.replace(/<details.*?<\/details>/g, '')).toContain(confirmation.label)
})

it.each([
  ['none', ['Dry run: not run.']],
  ['old', ['Dry run: outdated.']],
  ['sample', ['Dry run: sample data.']],
  ['mocked', ['Dry run: mock data.']],
  ['passed', []],
  ['faults', []],
  // A refusal is among the consequences.
  ['refused', []],
] as const)('gives a dry run in the state “%s” the lines %j', (state, lines) => {
  expect(listRisks({ ...noRisks, lastDryRun: { state, atMs: 0 } }).map(({ result }) => result)).toEqual(lines)
})

it.each([
  ['none', { runs: 1 }, []],
  ['none', { runs: 0 }, ['Dry run: not run.']],
  ['none', { runs: 1, usesDemoData: true }, ['Dry run: not run.']],
  ['old', { runs: 1 }, ['Dry run: outdated.']],
] as const)('gives a dry run in the state “%s”, after a trial with %j, the lines %j', (state, trial, lines) => {
  const deployments = [{ id: 'trial', chains: [localChain.id], ...trial }]
  expect(listRisks({ ...noRisks, lastDryRun: { state, atMs: 0 }, deployments }).map(({ result }) => result)).toEqual(lines)
})

it('says that the first run starts immediately if the trigger’s condition is already met', () => {
  expect(listRisks({ ...noRisks, startsAtOnce: true })).toMatchObject([{ result: expect.stringContaining('first run starts immediately') }])
})

it('gives warnings of one kind one line, and keeps their texts', () => {
  const consequences = ['a.test', 'b.test', 'c.test'].map((host) => ({ harm: 'data', code: 'insecure_url', result: `${host} uses http.` }))
  const grouped = listRisks({ ...noRisks, consequences })
  const html = renderToStaticMarkup(
    <RiskList risks={grouped} graph={emptyGraph('Rain')} form={formOf()} change={() => {}} onStep={() => {}} />,
  )
  expect(html.match(/<li\b/g)).toHaveLength(1)
  expect(html).toMatch(/a\.test.*2 more of this kind.*b\.test.*c\.test/)
})

it('leads a small committee to the operators’ step', () => {
  const consequences = [{ harm: 'data', code: 'few_operators', result: 'One faulty member can forge any value.' }]
  expect(listRisks({ ...noRisks, consequences })).toMatchObject([{ step: 'operators' }])
})

it('says in a sentence that the stress test’s true events are missed', () => {
  const stress = { state: 'done', result: { verdict: 'safe', events: [{ event: 'crash', outcome: 'missed', providers: 3 }] } }
  expect(listRisks({ ...noRisks, stress })).toMatchObject([{ result: expect.stringContaining('may not reach the chain') }])
})
