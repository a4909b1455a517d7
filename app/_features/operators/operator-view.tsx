import type { ReactNode } from 'react'
import type { ChainInfo, NodeOperatorDetail } from '@/app/_schemas'
import { CodeBlock } from '@/app/_ui/display/code-block'
import { KeyValue } from '@/app/_ui/display/key-value'
import { formatCount } from '@/app/_ui/format'
import { Card } from '@/app/_ui/layout/card'
import { FactsSection, PageBody } from '@/app/_ui/layout/page-body'
import { PageHeader } from '@/app/_ui/layout/page-header'
import { DeploymentLinks } from './deployment-links'
import { NodeVersion } from './node-version'
import { AgreementCard, UptimeCard } from './record-cards'
import { LastSeen, StatusBadge } from './status-badge'
import { operatorsTexts } from './texts'

const texts = operatorsTexts.one

interface Props {
  operator: NodeOperatorDetail
  /** The installation’s chains, for their names. */
  chains: readonly Pick<ChainInfo, 'id' | 'name'>[]
}

/** One operator. What the installation measured is kept apart from what the node reports about itself. */
export function OperatorView({ operator, chains, actions }: Props & { actions?: ReactNode }) {
  const { name, address, uptime, runs, deployments } = operator
  return (
    <PageBody facts={<Facts operator={operator} chains={chains} />}>
      <PageHeader
        crumbs={[{ label: operatorsTexts.title, href: '/operators' }, { label: <span className="wrap-anywhere">{name}</span> }]}
        title={<span className="wrap-anywhere">{name}</span>}
        badge={<StatusBadge {...operator} />}
        actions={actions}
      />
      <Card title={operatorsTexts.address}>
        <CodeBlock wrap label={texts.addressLabel} text={address} />
        <p className="mt-2 text-ink-2 text-xs">{texts.compare}</p>
      </Card>
      <UptimeCard uptime={uptime} />
      <AgreementCard runs={runs} />
      <Card title={texts.deployments}>
        {deployments.length === 0 ? (
          <p className="text-ink-2 text-xs">{texts.noDeployments}</p>
        ) : (
          <DeploymentLinks deployments={deployments} />
        )}
      </Card>
    </PageBody>
  )
}

function Facts({ operator, chains }: Props) {
  const { source, seenMs, about } = operator
  const chainName = (id: string) => chains.find((chain) => chain.id === id)?.name ?? id
  return (
    <>
      <FactsSection title={texts.connection}>
        <KeyValue
          facts={[
            { id: 'source', name: operatorsTexts.source, value: operatorsTexts.sources[source] },
            { id: 'seen', name: operatorsTexts.lastSeen, value: <LastSeen seenMs={seenMs} /> },
          ]}
        />
      </FactsSection>
      <FactsSection title={texts.node} end={operatorsTexts.selfReported}>
        {about && (
          <KeyValue
            className="mb-2"
            facts={[
              { id: 'program', name: texts.program, value: <NodeVersion operator={operator} /> },
              ...(about.runtime
                ? [
                    {
                      id: 'runtime',
                      name: texts.runtime,
                      value: <span className="wrap-anywhere">{operatorsTexts.runtimeOf(about.runtime)}</span>,
                    },
                  ]
                : []),
              { id: 'chains', name: texts.chains, value: about.chains.map(chainName).join(', ') || texts.none },
              ...(about.refusedCalls?.length ? [{ id: 'calls', name: texts.refusedCalls, value: about.refusedCalls.join(', ') }] : []),
              { id: 'bricks', name: texts.bricks, value: formatCount(Object.keys(about.bricks).length), mono: true },
              { id: 'owners', name: texts.owners, value: about.owners === 'any' ? texts.anyOwner : texts.ownerCount(about.owners.length) },
            ]}
          />
        )}
        <p className="text-ink-3 text-xs">{about ? texts.nodeNote : texts.noReport}</p>
      </FactsSection>
    </>
  )
}
