'use client'
import { useSearchParams } from 'next/navigation'
import { routes } from '@/app/_client/api'
import { QueryView } from '@/app/_client/query-view'
import { useQuery } from '@/app/_client/use-query'
import type { Who } from '@/app/_schemas'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { Tabs } from '@/app/_ui/controls/tabs'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { EmptyState } from '@/app/_ui/layout/empty-state'
import { PageBody } from '@/app/_ui/layout/page-body'
import { PageHeader } from '@/app/_ui/layout/page-header'
import { AccountCards, NoAccount } from './account-cards'
import { CredentialCard } from './credential-list'
import { LogCard } from './log-card'
import { MembersCard } from './members-card'
import { teamTexts as texts } from './texts'

/** The members and the user’s own account. Admins also see everybody’s sessions, tokens and links, and the audit log. */
export function TeamPage() {
  const query = useQuery(routes.getSession, {})
  const alone = (
    <EmptyState title={texts.alone.title} text={texts.alone.text} action={<ButtonLink href="/docs/team">{texts.alone.how}</ButtonLink>} />
  )
  return (
    <PageBody>
      <PageHeader title={texts.title} />
      <QueryView
        query={query}
        failed={texts.failed}
        loading={<SkeletonRows rows={4} />}
        isEmpty={({ kind }) => kind === 'alone'}
        empty={alone}
      >
        {(who) => <TeamTabs who={who} />}
      </QueryView>
    </PageBody>
  )
}

function TeamTabs({ who }: { who: Who }) {
  const requestedTab = useSearchParams().get('tab')
  const isAdmin = who.role === 'admin'
  const contents = {
    members: (
      <>
        {who.kind === 'access_token' && <NoAccount />}
        <MembersCard who={who} />
        {isAdmin && <CredentialCard kind="invitation" all />}
      </>
    ),
    account: who.role !== null && <AccountCards member={who.member} />,
    access: isAdmin && (['session', 'token', 'link'] as const).map((kind) => <CredentialCard key={kind} kind={kind} all />),
    log: isAdmin && <LogCard />,
  }
  const tabs = (['members', 'account', 'access', 'log'] as const)
    .filter((value) => contents[value])
    .map((value) => ({ value, label: texts.tabs[value], content: <div className="flex flex-col gap-4 pt-4">{contents[value]}</div> }))
  return (
    <Tabs
      label={texts.title}
      tabs={tabs}
      value={tabs.find(({ value }) => value === requestedTab)?.value ?? 'members'}
      onValueChange={(tab) => history.replaceState(null, '', `?tab=${tab}`)}
    />
  )
}
