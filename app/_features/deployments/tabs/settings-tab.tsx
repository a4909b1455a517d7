'use client'
import { useSession } from '@/app/_client/use-session'
import { PublishingSection } from '@/app/_features/settings/publishing/lazy'
import { DeploymentGraphCard } from '@/app/_graph/deployed/graph-card'
import { Card } from '@/app/_ui/layout/card'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { Details, Permissions, Relayer, Versions } from '../deployment-facts'
import { MessagesSection } from '../messages/messages-section'
import { ChangeSection } from './change-section'
import type { TabProps } from './tab-props'

const rare = { rare: true }
const OperatorsCard = lazyComponent(() => import('../operators-card').then(({ OperatorsCard }) => OperatorsCard), rare)
const StatusPageCard = lazyComponent(() => import('../status-page/status-page-card').then(({ StatusPageCard }) => StatusPageCard), rare)

/** Some sections know only after loading that they have nothing to show, so CSS hides a column that stays empty. */
const COLUMN = 'has-[>div:empty]:hidden lg:flex-1'

/** What can be changed, then the terms that the owner signed, and the deployed workflow. */
export function SettingsTab({ deployment, chains, substrateChains }: TabProps) {
  const isGuest = useSession()?.kind === 'guest'
  return (
    <>
      {deployment.operators && <OperatorsCard deployment={deployment} operators={deployment.operators} />}
      <div className="flex gap-4 max-lg:flex-col">
        <Card flush className={COLUMN}>
          <ChangeSection deployment={deployment} />
          {deployment.status !== 'closed' && deployment.role !== 'viewer' && (
            <MessagesSection id={deployment.id} hasAlertChannel={deployment.hasAlertChannel} />
          )}
          {!isGuest && <StatusPageCard deployment={deployment} />}
          {!isGuest && <PublishingSection deployment={deployment} />}
        </Card>
        <Card flush className={COLUMN}>
          <Details deployment={deployment} />
        </Card>
        <Card flush className={COLUMN}>
          <Permissions deployment={deployment} chains={[...chains, ...substrateChains]} />
          {chains
            .filter(({ id }) => deployment.chains.includes(id))
            .map((chain) => (
              <Relayer key={chain.id} chain={chain} />
            ))}
          <Versions deployment={deployment} />
        </Card>
      </div>
      <DeploymentGraphCard deployment={deployment} />
    </>
  )
}
