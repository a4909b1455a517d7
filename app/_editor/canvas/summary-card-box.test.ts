import { expect, test } from 'vitest'
import { initialDryRunState } from '../state/dry-run'
import { isSummaryCardHidden } from './summary-card-box'

test('the card is hidden only while the Faults panel is shown, which needs a dry run', () => {
  const idle = initialDryRunState()
  const started = { ...idle, run: { state: 'running' } as typeof idle.run }
  expect(isSummaryCardHidden({ guide: undefined, aside: 'faults', dry: started })).toBe(true)
  expect(isSummaryCardHidden({ guide: undefined, aside: 'brick', dry: started })).toBe(false)
  expect(isSummaryCardHidden({ guide: undefined, aside: 'faults', dry: idle })).toBe(false)
})
