import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { HealthBadge } from './health-badge'

const health = { state: 'healthy', problem: null, lastWriteMs: null, heartbeatMs: null, staleSinceMs: null } as const

test.each([
  ['none', 'Waiting for first run'],
  ['failed', 'Last run failed'],
  ['succeeded', 'Healthy'],
] as const)('with the last outcome “%s”, the badge says “%s”', (lastOutcome, label) => {
  const html = renderToStaticMarkup(<HealthBadge health={{ ...health, lastOutcome }} />)
  expect(html).toContain(label)
  expect(html.includes('text-ok')).toBe(lastOutcome === 'succeeded')
})

test('an earlier version’s success does not make an upgraded deployment healthy', () => {
  const html = renderToStaticMarkup(<HealthBadge health={{ ...health, lastOutcome: 'succeeded', isUpgradeUntested: true }} />)
  expect(html).toContain('Upgrade not run yet')
  expect(html).not.toContain('text-ok')
})
