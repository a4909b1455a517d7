'use client'
import { useSearchParams } from 'next/navigation'
import { Tabs } from '@/app/_ui/controls/tabs'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { deploymentTexts } from '../texts'
import { RunsTab } from './runs-tab'
import { selectTab, TABS_ID } from './tab-link'
import type { TabProps } from './tab-props'
import { visibleTabs } from './visible-tabs'

const texts = deploymentTexts.tabs

const loading = { fallback: <SkeletonRows rows={4} /> }
const CONTENTS = {
  runs: RunsTab,
  payments: lazyComponent(() => import('../payments/payments-card').then(({ PaymentsCard }) => PaymentsCard), loading),
  sources: lazyComponent(() => import('./sources-tab').then(({ SourcesTab }) => SourcesTab), loading),
  integration: lazyComponent(() => import('./integration-tab').then(({ IntegrationTab }) => IntegrationTab), loading),
  settings: lazyComponent(() => import('./settings-tab').then(({ SettingsTab }) => SettingsTab), loading),
}

/** A deployment’s tabs. `?tab=` selects one; an unknown or hidden tab falls back to Runs. */
export function DeploymentTabs(props: TabProps) {
  const { deployment, statistics } = props
  const requested = useSearchParams().get('tab')
  const names = visibleTabs(deployment, statistics.state === 'ready' ? statistics.data.sources.list : undefined)
  const tabs = names.map((name) => {
    const Content = CONTENTS[name]
    return {
      value: name,
      label: <span data-tab={name}>{texts.names[name]}</span>,
      content: (
        <div className="flex flex-col gap-4 pt-4">
          <Content {...props} />
        </div>
      ),
    }
  })
  return (
    // The minimum height keeps the row of tabs in place when a shorter tab is chosen.
    <div id={TABS_ID} className="min-h-96">
      <Tabs label={texts.label} tabs={tabs} value={names.find((name) => name === requested) ?? 'runs'} onValueChange={selectTab} />
    </div>
  )
}
