import type { DeploymentWarning } from '@/app/_schemas'
import type { BundleContent, DeploymentTerms } from '@/engine/core'
import { REVIVE_WARNING, triggerOf } from '@/engine/server'
import { catalogue } from '../../catalogue'

/** Returns what a workflow’s trigger watches, if it searches an EVM chain’s logs for events or requests. */
export function logWatchOf(content: Pick<BundleContent, 'plan'>) {
  const watch = triggerOf(content, catalogue)?.watch
  return watch?.kind === 'event' ? watch : undefined
}

/** Warns about what a version cannot rely on where pallet-revive runs the contracts, as it does on the given chain. */
export function reviveWarnings(
  content: Pick<BundleContent, 'plan'>,
  terms: Pick<DeploymentTerms, 'targets' | 'chains'>,
  { id, name }: { id: string; name: string },
): DeploymentWarning[] {
  const warnings: DeploymentWarning[] = []
  const targets = Object.values(terms.targets).flatMap((all) => all.filter(({ chain }) => chain === id))
  if (targets.length > 0)
    warnings.push({
      code: 'untested_chain',
      ...REVIVE_WARNING,
      message: `The workflow writes to ${name}, which differs from Ethereum. ${REVIVE_WARNING.message}`,
    })
  if (terms.chains?.[id]?.group && targets.some(({ contract, feed }) => contract === 'feed' || feed))
    warnings.push({
      code: 'group_partial_writes',
      chain: id,
      message: `On ${name}, anyone can submit a group’s report so that its last feed is left out. The next run writes that feed, but its report can be cut short too. Behind a brick such as Rate limit, or a Deviation with a Direction, the feed is an open item until a value passes again.`,
      remedy: `Write the feeds separately: turn the group off in the deploy sheet or in terms.chains, or pass --group ${id}=off. That changes the addresses of running feeds. With a group, consumers must check each feed’s updatedAt.`,
    })
  const watch = logWatchOf(content)
  if (watch?.chain === id)
    warnings.push({
      code: 'native_events_missed',
      chain: id,
      message: `The Ethereum RPC of ${name} shows only the events of Ethereum transactions. ${watch.requests ? 'A request' : 'An event'} that a Polkadot account causes, as with the extrinsic revive.call, starts no run, and nothing reports it.`,
      remedy: watch.requests
        ? 'Send requests only from Ethereum accounts. To be alerted to others, watch Revive.ContractEmitted with the Substrate event trigger, which sees both kinds but cannot answer them.'
        : 'If Polkadot accounts call the contract, use the Substrate event trigger with Revive.ContractEmitted and a filter on its field “contract”. It sees both kinds of caller.',
    })
  return warnings
}
