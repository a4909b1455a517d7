import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { emptyGraph } from '@/engine/core'
import { formOf, localChain } from '../sheet.fixture'
import { listRisks } from './list-risks'
import { RiskList } from './risk-list'

const base = { ...localChain, id: 'eip155:8453', name: 'Base' }
const confirmation = { label: 'I accept that there is none', missing: '' }
const risks = listRisks({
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
