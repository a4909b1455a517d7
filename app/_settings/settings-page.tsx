'use client'
import { useEffect } from 'react'
import { routes } from '../_client/api'
import { OnlyFor } from '../_client/only-for'
import { Queried } from '../_client/queried'
import { useQuery } from '../_client/use-query'
import { StoreCard } from '../_publishing/lazy'
import { ButtonLink } from '../_ui/button-link'
import { Card } from '../_ui/card'
import { PageBody } from '../_ui/page-body'
import { PageHeader } from '../_ui/page-header'
import { SkeletonRows } from '../_ui/skeleton'
import { uiTexts } from '../_ui/texts'
import { useWallet } from '../_wallet'
import { HostList } from './host-list'
import { ModelCard } from './model-card'
import { PlacesCard } from './places-card'
import { SecretList } from './secret-list'
import { SignInCard } from './sign-in-card'
import { StorageCard } from './storage-card'
import { settingsTexts as texts } from './texts'
import { WorkCard } from './work-card'

/** What belongs to no single workflow: an owner’s secrets, alert channels, store and hosts, and how long runs keep their details. */
export function SettingsPage() {
  const { account, restore } = useWallet()
  useEffect(() => restore(), [restore])
  const query = useQuery(routes.listSecrets, {})
  const signedOut = query.state === 'failed' && query.problem.code === 'owner_session_missing'
  const isStaleSession = query.state === 'ready' && query.stale?.code === 'owner_session_missing'
  const isOther = query.state === 'ready' && account !== null && account.owner !== query.data.owner
  return (
    <PageBody>
      <PageHeader
        title={texts.title}
        text={texts.lead}
        actions={
          <>
            <ButtonLink href="/team">{uiTexts.nav.team}</ButtonLink>
            <OnlyFor least="admin">
              <ButtonLink href="/operator">{uiTexts.nav.admin}</ButtonLink>
            </OnlyFor>
          </>
        }
      />
      {signedOut || isOther || isStaleSession ? (
        <SignInCard other={isOther && !isStaleSession} />
      ) : (
        <Queried
          query={query}
          failed={texts.failed}
          loading={
            <Card title={texts.secrets} flush>
              <SkeletonRows rows={4} />
            </Card>
          }
        >
          {({ secrets, hosts }) => (
            <>
              <SecretList secrets={secrets} />
              <PlacesCard />
              <StoreCard />
              <HostList hosts={hosts} />
            </>
          )}
        </Queried>
      )}
      {account && <WorkCard owner={account.owner} />}
      <StorageCard />
      <OnlyFor least="admin">
        <ModelCard />
      </OnlyFor>
    </PageBody>
  )
}
