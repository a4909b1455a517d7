import type { ChainContent, ChainInfo } from '@/app/_schemas'
import { TextLink } from '@/app/_ui/controls/text-link'
import { KeyValue } from '@/app/_ui/display/key-value'
import { MonoId } from '@/app/_ui/display/mono'
import { Skeleton } from '@/app/_ui/display/skeleton'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { formatCount, formatSpan } from '@/app/_ui/format'
import { formatNumber } from '@/app/_ui/format-number'
import { Fold } from '@/app/_ui/layout/fold'
import { FactsSection } from '@/app/_ui/layout/page-body'
import { formatGwei, truncateDecimals, weiToDecimal } from '@/app/_ui/wei'
import { explorerOf } from './explorers'
import { FundRelayer } from './lazy-dialogs'
import { NodesSection } from './nodes-section'
import { chainTexts } from './texts'

const formatCoins = (wei: string, symbol: string) => `${truncateDecimals(weiToDecimal(BigInt(wei)), 4)} ${symbol}`

/** The right column: the chain’s settings and contracts, who pays, feeds with their answers, and whose signatures count. */
export function ChainFacts({ chain, content }: { chain: ChainInfo; content: ChainContent | undefined }) {
  return (
    <>
      <Settings chain={chain} />
      <NodesSection chain={chain} />
      <Payer chain={chain} content={content} />
      <Fold title={chainTexts.feedsAndSets} className="border-line border-t px-4 py-3">
        <div className="-mx-4">
          <Feeds feeds={content?.feeds} />
          <SignerSets sets={content?.signerSets} />
        </div>
      </Fold>
    </>
  )
}

function Settings({ chain }: { chain: ChainInfo }) {
  const { id, head, finality, blockTimeMs, gasPriceWei, anchor, feedFactory, secondAnchor, publicRpcUrl } = chain
  const texts = chainTexts.facts
  const explorer = explorerOf(id)
  return (
    <FactsSection title={texts.title} end={<span className="figures">{id}</span>}>
      <KeyValue
        facts={[
          { id: 'head', name: texts.head, value: head ? formatCount(head.number) : '–', mono: true },
          {
            id: 'gas',
            name: texts.gasPrice,
            value: gasPriceWei === null ? '–' : chainTexts.one.gwei(truncateDecimals(formatGwei(gasPriceWei), 4)),
            mono: true,
          },
        ]}
      />
      <Fold title={texts.more}>
        <KeyValue
          facts={[
            { id: 'blockTime', name: texts.blockTime, value: formatSpan(blockTimeMs) },
            { id: 'finality', name: texts.finality, value: texts.finalityOf(finality.tag, finality.confirmations) },
            { id: 'anchor', name: texts.anchor, value: <MonoId id={anchor} head={8} tail={4} /> },
            { id: 'factory', name: texts.factory, value: <MonoId id={feedFactory} head={8} tail={4} /> },
            {
              id: 'secondAnchor',
              name: texts.secondAnchor,
              value: secondAnchor ? <MonoId id={secondAnchor} head={8} tail={4} /> : head ? texts.notDeployed : '–',
            },
            ...(publicRpcUrl === null ? [] : [{ id: 'rpc', name: texts.rpc, value: <MonoId id={publicRpcUrl} head={28} tail={4} /> }]),
            ...(explorer === undefined
              ? []
              : [
                  {
                    id: 'explorer',
                    name: texts.explorer,
                    value: (
                      <TextLink href={explorer} target="_blank" rel="noreferrer">
                        {new URL(explorer).host}
                      </TextLink>
                    ),
                  },
                ]),
          ]}
        />
      </Fold>
    </FactsSection>
  )
}

function Payer({ chain, content }: { chain: ChainInfo; content: ChainContent | undefined }) {
  const { relayer, symbol } = chain
  const texts = chainTexts.payer
  const { spent, totalSpentWei, runway } = content ?? {}
  return (
    <FactsSection title={texts.title} end={<TextLink href="/docs/command-line#funds">{texts.withdraw}</TextLink>}>
      {relayer ? (
        <KeyValue
          facts={[
            { id: 'account', name: texts.account, value: <MonoId id={relayer.address} head={8} tail={4} /> },
            {
              id: 'balance',
              name: texts.balance,
              value: (
                <span className={relayer.low ? 'text-warn' : undefined} title={relayer.low ? texts.low : undefined}>
                  {relayer.balanceWei === null ? '–' : formatCoins(relayer.balanceWei, symbol)}
                </span>
              ),
              mono: true,
            },
            ...(runway ? [{ id: 'lasts', name: texts.lasts, value: runway.lasts, mono: true }] : []),
          ]}
        />
      ) : (
        <p className="text-warn text-xs">{texts.none}</p>
      )}
      {relayer?.low && <p className="mt-1 break-words text-ink-2 text-xs">{relayer.howToFund}</p>}
      {relayer?.low && !chain.local && <FundRelayer chain={chain} />}
      {relayer && (
        <Fold title={texts.more}>
          <KeyValue
            facts={[
              ...(runway ? [{ id: 'daily', name: texts.daily, value: formatCoins(runway.weiPerDay, symbol), mono: true }] : []),
              { id: 'settlements', name: texts.settlements, value: spent ? formatCount(spent.settlements) : '–', mono: true },
              { id: 'gas', name: texts.gas, value: spent ? formatCount(BigInt(spent.gas)) : '–', mono: true },
              { id: 'spent', name: texts.spent, value: totalSpentWei ? formatCoins(totalSpentWei, symbol) : '–', mono: true },
            ]}
          />
        </Fold>
      )}
    </FactsSection>
  )
}

function Feeds({ feeds }: { feeds: ChainContent['feeds'] | undefined }) {
  const texts = chainTexts.feeds
  return (
    <FactsSection title={texts.title} end={feeds && feeds.length > 0 ? formatCount(feeds.length) : undefined}>
      {!feeds && <Skeleton className="h-10 w-full" />}
      {feeds?.length === 0 && <p className="text-ink-3 text-xs">{texts.none}</p>}
      <ul className="flex flex-col gap-2.5 text-xs">
        {feeds?.map(({ deployment, node, address, description, now }) => (
          <li key={`${deployment.id}/${node}`}>
            <div className="flex items-baseline justify-between gap-3">
              <TextLink href={`/deployments/${deployment.id}`} className="min-w-0 truncate text-ink hover:text-accent">
                {description || deployment.name}
              </TextLink>
              {now.state === 'live' ? (
                <span className="figures shrink-0">{formatNumber(now.amount)}</span>
              ) : (
                <span className="shrink-0 text-ink-3">{texts.states[now.state]}</span>
              )}
            </div>
            <div className="flex items-baseline justify-between gap-3 text-2xs text-ink-3">
              <MonoId id={address} head={8} tail={4} />
              {now.state === 'live' && <TimeAgo atMs={now.updatedAtMs} />}
            </div>
          </li>
        ))}
      </ul>
    </FactsSection>
  )
}

function SignerSets({ sets }: { sets: ChainContent['signerSets'] | undefined }) {
  const texts = chainTexts.sets
  return (
    <FactsSection title={texts.title} end={texts.hint}>
      {!sets && <Skeleton className="h-10 w-full" />}
      {sets?.length === 0 && <p className="text-ink-3 text-xs">{texts.none}</p>}
      <ul className="flex flex-col gap-2 text-xs">
        {sets?.map(({ deployment, version, epoch, members, quorum, status }) => (
          <li key={deployment.id}>
            <div className="flex items-baseline justify-between gap-3">
              <TextLink href={`/deployments/${deployment.id}`} className="min-w-0 truncate text-ink hover:text-accent">
                {deployment.name}
              </TextLink>
              <span className="figures shrink-0">{texts.of(quorum, members)}</span>
            </div>
            <p className="text-2xs text-ink-3">
              {texts.version(version, epoch)}
              {status === 'pending' && <span className="text-warn">, {texts.pending}</span>}
            </p>
          </li>
        ))}
      </ul>
    </FactsSection>
  )
}
