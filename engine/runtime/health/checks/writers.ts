// Runs need not show these problems: they may be skipped, because the value has not changed, or because another writer keeps it fresh.
import { isAddressEqual } from 'viem'
import { ANCHOR_ADDRESS as anchor } from '../../../contracts/addresses.gen'
import type { Chain } from '../../../interfaces'
import { chainSubjectOf, type Problem } from '../../../protocol/health/findings/finding'
import { feedSubjectOf } from '../../../protocol/health/findings/run-problems'
import { forwarderAddress } from '../../../protocol/settle/encode'
import { callMovable, controlAgeMsOf, decodeMove, pollWriters, readIsFrozen, readMovableWriter } from '../../relayer/movable-reads'
import { resolveFeedsOn } from '../../runs/targets'
import type { Check, HealthDeps } from './check'
import { type OnChain, planTargets } from './plan-targets'

/** Groups have a check of their own, so that slow reads of many feeds cannot hide a freeze. */
export const groupsCheck: Check = {
  name: 'feeds/group',
  title: 'The feed group',
  plan: planTargets(({ chain }, of) => of.controlledChains.includes(chain) && of.terms.groupChains.includes(chain), checkGroup),
}

export const writersCheck: Check = {
  name: 'feeds/writers',
  title: 'The writers of the feeds',
  plan: planTargets(({ chain, contract, feed }, of) => feed ?? (contract === 'feed' && of.controlledChains.includes(chain)), checkFeeds),
}

const problemOn = ({ settings }: Chain, cause: Problem['cause'], headline: string, message: string): Problem => ({
  cause,
  subject: chainSubjectOf(cause, settings.id),
  chain: settings.id,
  headline,
  message,
  detail: message,
})

async function checkGroup({ clock }: HealthDeps, { activity: { id }, bundle, terms, chain }: OnChain) {
  const { group, nodes } = resolveFeedsOn(chain, bundle.content, terms, id)
  if (!group) return []
  const fresh = { maxAgeMs: 0, nowMs: clock.nowMs() }
  const [isFrozen, writer] = await Promise.all([readIsFrozen(chain, group), readMovableWriter(chain, group, fresh)])
  const [short, full] = [`The feed group on ${chain.settings.name}`, `The feed group ${group} on ${chain.settings.name}`]
  const moved = problemOn(
    chain,
    'group_moved',
    `${short} has another writer.`,
    `${full} has another writer, which can write all of its feeds.`,
  )
  const frozen = problemOn(chain, 'group_frozen', `${short} is frozen.`, `${full} is frozen, so none of its feeds is updated.`)
  const isMoved = writer && !isAddressEqual(writer, forwarderAddress({ anchor, deployment: id }))
  return [...(isMoved ? [moved] : []), ...(isFrozen ? [frozen] : [])].map((one) => ({ ...one, feeds: nodes.map(feedSubjectOf) }))
}

async function checkFeeds({ clock }: HealthDeps, { activity: { id }, bundle, terms, chain, scope }: OnChain) {
  const { feeds, nodes, group } = resolveFeedsOn(chain, bundle.content, terms, id)
  const ownWriter = group ?? forwarderAddress({ anchor, deployment: id })
  const recent = { maxAgeMs: controlAgeMsOf(feeds.length), nowMs: clock.nowMs() }
  // A page shares the reads of its table of feeds, so that both show the same.
  const writers = await (scope === 'page'
    ? Promise.all(feeds.map((feed) => readMovableWriter(chain, feed, recent)))
    : pollWriters(chain, feeds, recent.nowMs))
  const isMoved = (_: string, at: number) => writers[at] && !isAddressEqual(writers[at], ownWriter)
  const [first, ...others] = feeds.filter(isMoved)
  if (!first) return []
  const { name } = chain.settings
  const more = others.length === 0 ? '' : others.length === 1 ? ' So does 1 more feed.' : ` So do ${others.length} more feeds.`
  const message = `The feed ${first} on ${name} has another writer, so it rejects this deployment’s values.${more}`
  const headline =
    others.length === 0 ? `A feed on ${name} has another writer.` : `${others.length + 1} feeds on ${name} have another writer.`
  const move = decodeMove(await callMovable(chain, first, 'pendingMove', recent))
  const isPlanned = move && isAddressEqual(move.writer, ownWriter) && recent.nowMs <= move.untilMs
  const remedy = 'Complete the proposed move once its two-day delay has passed.'
  const moved = nodes.filter(isMoved).map(feedSubjectOf)
  return [{ ...problemOn(chain, 'feed_not_moved', headline, message), feeds: moved, ...(isPlanned && { remedy }) }]
}
