import { formatBond } from '@/app/_format/format-bond'
import type { NodeOperatorList } from '@/app/_schemas'
import { TextLink } from '@/app/_ui/controls/text-link'
import { CodeBlock } from '@/app/_ui/display/code-block'
import { KeyValue } from '@/app/_ui/display/key-value'
import { Card } from '@/app/_ui/layout/card'
import { rpcFlag, type ServedChain } from './rpc-flag'
import { operatorsTexts } from './texts'

const texts = operatorsTexts.pool

/** The open pool of the installation at `url`: where it is, how to join it, and what the bond risks. */
export function PoolCard({ pool, url, chains }: Pick<NodeOperatorList, 'pool'> & { url: string; chains: readonly ServedChain[] }) {
  if (pool === null)
    return (
      <Card title={texts.title}>
        <p className="text-ink-2 text-xs">{texts.off}</p>
      </Card>
    )
  const { chain, chainName, address } = pool
  return (
    <Card title={texts.title} hint={texts.hint}>
      <div className="flex flex-col gap-3 text-ink-2 text-xs">
        <KeyValue
          dense
          className="text-ink"
          facts={[
            { id: 'chain', name: texts.chain, value: `${chainName} (${chain})` },
            { id: 'contract', name: texts.contract, value: address, mono: true },
            { id: 'bond', name: texts.bond, value: formatBond(pool), mono: true },
          ]}
        />
        <p>{texts.join}</p>
        <CodeBlock wrap label={texts.joinLabel} text={`npx --no-install phat node join-pool --at ${url} ${rpcFlag(chain, chains)}`} />
        <p>{texts.terms}</p>
        <TextLink href="/docs/open-pool#what-a-bond-does-not-prove" className="self-start">
          {texts.limits}
        </TextLink>
      </div>
    </Card>
  )
}
