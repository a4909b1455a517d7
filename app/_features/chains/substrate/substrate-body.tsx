'use client'
import type { ReactNode } from 'react'
import { RequireRole } from '@/app/_client/require-role'
import { formatPlanck } from '@/app/_format/planck'
import type { SubstrateChainInfo } from '@/app/_schemas'
import { TextLink } from '@/app/_ui/controls/text-link'
import { cx } from '@/app/_ui/cx'
import { KeyValue } from '@/app/_ui/display/key-value'
import { MonoId } from '@/app/_ui/display/mono'
import { QrCode } from '@/app/_ui/display/qr-code'
import { Card } from '@/app/_ui/layout/card'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { FactsSection, PageBody } from '@/app/_ui/layout/page-body'
import { BudgetsCard } from '../budgets/budgets-card'
import { chainTexts } from '../texts'
import { blockFact, substrateFacts } from './facts'
import { SubstrateNodesSection } from './nodes-section'
import { substrateTexts as texts } from './texts'
import { TransferCard } from './transfer-card'

/** The Chains page of a Substrate chain. `children` is the header that the pages of all chains share. */
export function SubstrateBody({ chain, children }: { chain: SubstrateChainInfo; children: ReactNode }) {
  const access = { id: 'access', name: texts.facts.access, value: chain.isWritable ? texts.facts.write : texts.facts.read }
  return (
    <PageBody
      facts={
        <>
          <FactsSection title={texts.facts.title}>
            <KeyValue facts={[blockFact('head', chain.head), ...substrateFacts(chain), access]} />
          </FactsSection>
          {chain.hosts.length > 0 && <SubstrateNodesSection chain={chain} />}
        </>
      }
    >
      {children}
      {chain.problem !== null && (
        <ErrorState title={chainTexts.downTitle} what={chain.problem} remedy={chain.local ? texts.localDownRemedy : texts.downRemedy} />
      )}
      {chain.isWritable ? (
        <RelayerCard chain={chain} />
      ) : (
        <Card title={texts.readOnly.title}>
          <p className="text-ink-2 text-xs">
            {texts.readOnly.text} {chain.canBeWritable ? texts.readOnly.allow : chain.whyReadOnly}
          </p>
        </Card>
      )}
      {chain.local && (
        <RequireRole least="editor">
          <TransferCard chain={chain} />
        </RequireRole>
      )}
      {chain.isWritable && <BudgetsCard chain={{ id: chain.id, ...chain.token, coinUsd: null }} />}
    </PageBody>
  )
}

function RelayerCard({ chain: { relayer, token, name, local } }: { chain: SubstrateChainInfo }) {
  const relayerTexts = texts.relayer
  return (
    <Card
      title={relayerTexts.title}
      hint={relayerTexts.hint}
      end={<TextLink href="/docs/substrate-accounts#fees-and-deposits">{relayerTexts.costs}</TextLink>}
    >
      {relayer ? (
        <div className="flex gap-4">
          {!local && <QrCode text={relayer.address} label={relayerTexts.scan} className="size-28 shrink-0 rounded-2 border border-line" />}
          <div className="min-w-0 flex-1">
            <KeyValue
              facts={[
                { id: 'account', name: relayerTexts.account, value: <MonoId id={relayer.address} head={10} tail={6} /> },
                {
                  id: 'balance',
                  name: relayerTexts.balance,
                  value: relayer.balancePlanck === null ? '–' : formatPlanck(relayer.balancePlanck, token),
                  mono: true,
                },
              ]}
            />
            {relayer.funds?.advice ? (
              <p className={cx('wrap-anywhere mt-1 text-xs', relayer.funds.low ? 'text-warn' : 'text-ink-2')}>{relayer.funds.advice}</p>
            ) : (
              relayer.balancePlanck === '0' && <p className="mt-1 text-warn text-xs">{relayerTexts.empty(token.symbol, name)}</p>
            )}
          </div>
        </div>
      ) : (
        <p className="text-ink-2 text-xs">{relayerTexts.none}</p>
      )}
    </Card>
  )
}
