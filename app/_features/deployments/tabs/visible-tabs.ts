import type { Deployment, DeploymentStatistics } from '@/app/_schemas'
import type { TabName } from './tab-link'

type Parts = Pick<Deployment, 'targets' | 'substrateAccounts' | 'hook' | 'watch' | 'permissions' | 'usesSafe'>

/** Returns the tabs that have something to show. Until the statistics have loaded, the permissions tell whether there are sources. */
export function visibleTabs(deployment: Parts, sources: DeploymentStatistics['sources']['list'] | undefined): TabName[] {
  const { targets, substrateAccounts, hook, watch, permissions } = deployment
  const hasSources = (sources ?? [...permissions.hosts, ...permissions.chainsRead]).length > 0
  const isShown: Record<TabName, boolean> = {
    runs: true,
    payments: deployment.usesSafe === true,
    sources: hasSources || Boolean(watch),
    integration: targets.some(({ safe }) => !safe) || substrateAccounts.length > 0 || Boolean(hook ?? watch?.protocol),
    settings: true,
  }
  return (['runs', 'payments', 'sources', 'integration', 'settings'] as const).filter((tab) => isShown[tab])
}
