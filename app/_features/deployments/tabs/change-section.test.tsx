import { expect, test } from 'vitest'
import { deploymentWith, render } from '../deployment.fixture'
import { ChangeSection } from './change-section'

const show = (part: Parameters<typeof deploymentWith>[0]) =>
  render(<ChangeSection deployment={deploymentWith({ id: '0xab', workflow: { id: 'w1' }, canBacktest: true, ...part })} />)

test('Backtest and Upgrade open the workflow for this deployment', () => {
  expect(show({})).toContain('/w/w1?upgrade=0xab&amp;backtest=1')
  expect(show({})).toContain('/w/w1?upgrade=0xab&amp;deploy=1')
})

test('no backtest is offered if the workflow cannot be replayed', () => {
  const part = { canBacktest: false }
  expect(show(part)).not.toContain('Backtest')
  expect(show(part)).toContain('>Upgrade<')
})

test.each([{ role: 'viewer' }, { status: 'closed' }, { workflow: null }, { workflow: { deleted: true } }])(
  'nothing is offered with %j',
  (part) => expect(show(part)).toBe(''),
)
