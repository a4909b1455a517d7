'use client'
import { routes } from '@/app/_client/api'
import { ProblemState, StaleQueryBanner } from '@/app/_client/query-view'
import { useQuery } from '@/app/_client/use-query'
import { useHasRole } from '@/app/_client/use-session'
import type { NodeOperator } from '@/app/_schemas'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { PageSkeleton } from '@/app/_ui/display/skeleton'
import { PageBody } from '@/app/_ui/layout/page-body'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { OperatorView } from './operator-view'
import { operatorsTexts } from './texts'

const texts = operatorsTexts.one

const BanButton = lazyComponent(() => import('./ban-button').then(({ BanButton }) => BanButton), { rare: true })

const REFRESH_MS = 15_000

/** Loads and shows one operator. */
export function OperatorPage({ address }: Pick<NodeOperator, 'address'>) {
  const query = useQuery(routes.readOperator, { params: { address } }, { refreshMs: REFRESH_MS })
  const chains = useQuery(routes.listChains, {})
  const isAdmin = useHasRole('admin')
  if (query.state === 'loading') return <PageSkeleton />
  if (query.state === 'failed')
    return (
      <PageBody>
        <ProblemState
          title={texts.failed}
          problem={query.problem}
          onRetry={query.retry}
          retrying={query.retrying}
          elsewhere={<ButtonLink href="/operators">{texts.all}</ButtonLink>}
        />
      </PageBody>
    )
  return (
    <>
      <StaleQueryBanner query={query} className="m-4 mb-0" />
      <OperatorView
        operator={query.data}
        actions={isAdmin && <BanButton {...query.data} />}
        chains={chains.state === 'ready' ? [...chains.data.chains, ...chains.data.substrateChains] : []}
      />
    </>
  )
}
