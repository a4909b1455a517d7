import { CircleAlert } from 'lucide-react'
import type { SubstrateAccount, SubstrateChainInfo } from '@/app/_schemas'
import { Notice } from '../notices/notice'
import { TabLink } from '../tabs/tab-link'
import { substrateTexts } from './texts'

const texts = substrateTexts.account

interface Props {
  accounts: readonly SubstrateAccount[]
  chains: readonly Pick<SubstrateChainInfo, 'id' | 'relayer'>[]
}

/** A banner for each Substrate account that is still opening or has a problem. */
export function AccountNotices({ accounts, chains }: Props) {
  return accounts.map(({ chain, chainName, status, address, collection, pallet, token, problem, nextController }) => {
    const step = address === null ? 'account' : collection === null && pallet ? 'collection' : 'handover'
    const relayer = chains.find(({ id }) => id === chain)?.relayer
    const sentences = [
      !token && texts.removed,
      token && status === 'opening' && `${texts.progress[step]} ${texts.waits}`,
      nextController && texts.nextController(nextController),
      problem,
      token && status !== 'closed' && relayer?.balancePlanck === '0' && texts.relayerEmpty(token.symbol),
    ].filter(Boolean)
    if (sentences.length === 0) return null
    return (
      <Notice
        key={chain}
        icon={<CircleAlert size={14} />}
        lead={`${texts.title(chainName)}.`}
        action={<TabLink tab="integration">{texts.view}</TabLink>}
      >
        {sentences.join(' ')}
      </Notice>
    )
  })
}
