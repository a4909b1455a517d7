import { lazyComponent } from '@/app/_ui/lazy-component'
import { UseFeedCard } from '../feed/use-feed-card'
import { useSelectedFeed } from '../feed/use-selected-feed'
import type { TabProps } from './tab-props'

const rare = { rare: true }
const MessageCard = lazyComponent(() => import('../messages/message-card').then(({ MessageCard }) => MessageCard), rare)
const ContractCard = lazyComponent(() => import('../requests/contract-panel').then(({ ContractCard }) => ContractCard), rare)
const SubstrateCards = lazyComponent(() => import('../substrate/cards').then(({ SubstrateCards }) => SubstrateCards), rare)

/** The addresses and code with which senders, contracts and scripts connect to a deployment. Of its feeds, only those of the selected brick are shown. */
export function IntegrationTab({ deployment, chains, substrateChains }: TabProps) {
  const { selected } = useSelectedFeed(deployment)
  const isShown = ({ feed, node }: { feed: object | null; node: string }) => !feed || node === selected?.node
  return (
    <>
      {deployment.hook && <MessageCard deployment={deployment} hook={deployment.hook} />}
      {deployment.wokenBy?.protocol && <ContractCard deployment={deployment} chains={chains} />}
      {deployment.targets
        .filter((target) => !target.answers && !target.safe && isShown(target))
        .map((target) => (
          <UseFeedCard
            key={`${target.node}/${target.chain}/${target.address}`}
            target={target}
            chain={chains.find(({ id }) => id === target.chain)}
          />
        ))}
      {deployment.substrateAccounts.length > 0 && (
        <SubstrateCards
          deployment={{ ...deployment, substrateTargets: deployment.substrateTargets.filter(isShown) }}
          chains={substrateChains}
        />
      )}
    </>
  )
}
