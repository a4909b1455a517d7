import { SearchParamsContext } from 'next/dist/shared/lib/hooks-client-context.shared-runtime'
import { expect, test } from 'vitest'
import type { Deployment } from '@/app/_schemas'
import { deploymentWith, render } from '../deployment.fixture'
import { OverviewCard } from '../overview-card'
import { DeploymentTabs } from './deployment-tabs'
import { visibleTabs } from './visible-tabs'

function selected(search: string, deployment: Deployment) {
  const html = render(
    <SearchParamsContext value={new URLSearchParams(search)}>
      {' '}
      <DeploymentTabs deployment={deployment} chains={[]} substrateChains={[]} statistics={{ state: 'loading', retry() {} }} />
    </SearchParamsContext>,
  )
  return /aria-selected="true".*?data-tab="(\w+)"/.exec(html)?.[1]
}

test('the URL selects the tab, and an unknown or hidden one falls back to Runs', () => {
  const searches = ['', '?tab=settings', '?tab=other', '?tab=integration']
  expect(searches.map((search) => selected(search, deploymentWith()))).toEqual(['runs', 'settings', 'runs', 'runs'])
})

test('a tab with nothing to show is hidden', () => {
  const notifier = deploymentWith({ permissions: { hosts: ['hooks.example'], chainsRead: [] } })
  expect(visibleTabs(notifier, [])).toEqual(['runs', 'settings'])
  expect(visibleTabs(notifier, undefined)).toContain('sources')
  expect(visibleTabs(deploymentWith({ hook: {} }), [])).toEqual(['runs', 'integration', 'settings'])
  expect(visibleTabs(deploymentWith({ watch: {}, targets: [{}] }), [])).toEqual(['runs', 'sources', 'integration', 'settings'])
})

test('uptime and gas appear once there are any', () => {
  const { health } = deploymentWith({ health: { lastWriteMs: null, heartbeatMs: null } })
  const overview = (upMs: number) =>
    render(<OverviewCard health={health} days={[{ startMs: 0, upMs, downMs: 0, gasWei: {} }]} chains={[]} />)
  expect(overview(0)).toBe('')
  expect(overview(60_000)).toContain('Uptime')
  expect(overview(60_000)).not.toMatch(/Gas|Last write/)
})

test.each([
  ['a feed that has never written shows no uptime', { lastWriteMs: null, heartbeatMs: 60_000 }, false],
  ['a feed that has written shows its uptime', { lastWriteMs: 1, heartbeatMs: 60_000 }, true],
  ['a deployment that need not write shows its uptime', { lastWriteMs: null, heartbeatMs: null }, true],
])('%s', (_, part, isShown) => {
  const { health } = deploymentWith({ health: part })
  const html = render(<OverviewCard health={health} days={[{ startMs: 0, upMs: 60_000, downMs: 0, gasWei: {} }]} chains={[]} />)
  expect(html.includes('Share of time healthy')).toBe(isShown)
})
