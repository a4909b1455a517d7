import { expect, test } from 'vitest'
import { deploymentWith, render } from '../deployment.fixture'
import { ChangeSection } from './change-section'

const show = (part: Parameters<typeof deploymentWith>[0]) =>
  render(<ChangeSection deployment={deploymentWith({ id: '0xab', workflow: { id: 'w1' }, ...part })} />)

test('Backtest and Upgrade open the workflow for this deployment', () => {
  expect(show({})).toContain('/w/w1?upgrade=0xab&amp;backtest=1')
  expect(show({})).toContain('/w/w1?upgrade=0xab&amp;deploy=1')
})

test.each([{ hook: {} }, { wokenBy: { kind: 'event' } }])('no backtest is offered with %j', (part) => {
  expect(show(part)).not.toContain('Backtest')
  expect(show(part)).toContain('>Upgrade<')
})

test.each([{ role: 'viewer' }, { status: 'closed' }, { workflow: null }, { workflow: { deleted: true } }])(
  'nothing is offered with %j',
  (part) => expect(show(part)).toBe(''),
)
