import { isAddressEqual, zeroAddress } from 'viem'
import type { DeploymentTarget, FeedChange, Quote } from '@/app/_schemas'
import type { DeploymentTerms } from '@/engine/core'

type Warning = Quote['warnings'][number]
/** The chains’ terms in the running version and in the new one. The first generation has none. */
type Chains = Record<'was' | 'now', DeploymentTerms['chains']>
type Target = Pick<DeploymentTarget, 'chain' | 'chainName' | 'address' | 'forwarder' | 'group' | 'feed'>

/** A warning about one feed. `summary` words it for many feeds of the chain. */
type FeedWarning = Warning & { chainName: string; description: string; summary?: (feeds: string) => Omit<Warning, 'code'> }

/** More feeds than this share one warning. */
const MAX_NAMED = 3

/**
 * Warns about feeds that a new version stops updating, and about existing feeds that would reject its values or have another description.
 */
export function feedWarnings(changes: readonly FeedChange[], targets: readonly Target[], chains: Chains): Warning[] {
  const all = [
    ...changes.flatMap((change) => abandonedFeedWarnings(change, targets, chains)),
    ...targets.flatMap((target) => existingFeedWarnings(target, chains)),
  ]
  const kinds = all.map(({ summary, chainName }, at) => (summary ? JSON.stringify(summary(chainName)) : at))
  return all.flatMap(({ code, message, remedy, chainName, summary }, at) => {
    const alike = all.filter((_, index) => kinds[index] === kinds[at]).map(({ description }) => description)
    if (!summary || alike.length <= MAX_NAMED) return { code, message, remedy }
    const named = `${alike.slice(0, MAX_NAMED).join(', ')} and ${alike.length - MAX_NAMED} more`
    return kinds.indexOf(kinds[at] ?? at) === at ? { code, ...summary(`${alike.length} feeds on ${chainName} (${named})`) } : []
  })
}

function abandonedFeedWarnings({ chain, chainName, was, now }: FeedChange, targets: readonly Target[], chains: Chains): FeedWarning[] {
  if (!was || was.address === now?.address) return []
  const [before, after] = [chains.was?.[chain], chains.now?.[chain]]
  const isRegrouped = before && after && before.group !== after.group
  const parts = chains.now
    ? `decimals, description, brick, controller${isRegrouped ? ', history and group' : ' and history'}`
    : 'decimals, description and brick'
  const target = targets.find((one) => one.chain === chain && one.feed)
  const takeover =
    isRegrouped && target && before.controller !== zeroAddress
      ? ` To keep an address instead, name it as an existing feed (--target BRICK=CHAIN/feed:ADDRESS), and have its controller move it to ${target.group ? `the group ${target.group}` : `the forwarder ${target.forwarder}`}. Propose that move two days before you sign.`
      : ''
  const remedyFor = (address: string) =>
    now
      ? `Point consumers to the new ${address}, or keep the old ${parts}.${takeover}`
      : 'Keep the brick and chain that write the feed, or notify its consumers.'
  return [
    {
      ...{ code: 'feed_left', chainName, description: was.description },
      message: `The feed ${was.address} on ${chainName} will no longer be updated. Consumers keep reading its last value, which goes stale.`,
      remedy: remedyFor(`address ${now?.address}`),
      summary: (feeds) => ({
        message: `${feeds} will no longer be updated. Consumers keep reading their last values, which go stale.`,
        remedy: remedyFor('addresses'),
      }),
    },
  ]
}

function existingFeedWarnings({ chain, address, chainName, forwarder, group, feed }: Target, chains: Chains): FeedWarning[] {
  if (!feed?.control) return []
  const { writer, controller, description, pendingMove } = feed.control
  const named = { chainName, description: feed.description }
  const remedy = controller
    ? `Its controller, ${controller}, must call proposeMove with this deployment’s ${group ? 'feed group' : 'forwarder'}. Anyone can call move two days later.`
    : 'It has no controller, so it can never be moved. Write to a new feed instead.'
  const warnings: FeedWarning[] = []
  const wanted = group ?? forwarder
  const [before, after] = [chains.was?.[chain], chains.now?.[chain]]
  const changesWriter = before && after && (before.group !== after.group || (after.group && before.controller !== after.controller))
  const isMoveReady = pendingMove?.state === 'ready' && isAddressEqual(pendingMove.writer, wanted)
  if (!isAddressEqual(writer, wanted) && changesWriter && !isMoveReady) {
    const cause = 'because the new version changes the group or its controller'
    const advice = `Keep those settings. Otherwise each feed’s controller must propose a move to ${wanted} two days before you sign.`
    warnings.push({
      ...{ ...named, code: 'feed_writer_changed', remedy: advice },
      message: `The feed ${address} on ${chainName} will not be updated until it is moved, ${cause}.`,
      summary: (feeds) => ({ message: `${feeds} will not be updated until they are moved, ${cause}.`, remedy: advice }),
    })
  } else if (!isAddressEqual(writer, wanted))
    warnings.push({
      ...{ ...named, code: 'feed_not_moved', remedy },
      message: `The feed ${address} on ${chainName} has another writer, and rejects this deployment’s values until it is moved.`,
      summary: (feeds) => ({ message: `${feeds} have another writer. Each rejects this deployment’s values until it is moved.`, remedy }),
    })
  if (description !== feed.description)
    warnings.push({
      ...{ ...named, code: 'feed_description_differs' },
      message: `The feed ${address} on ${chainName} is described as “${description.slice(0, 80)}”, but the brick writes “${feed.description}”.`,
      remedy: 'Check that the workflow computes the values that the feed’s consumers expect.',
    })
  return warnings
}
