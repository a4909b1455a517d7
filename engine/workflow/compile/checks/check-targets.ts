import { familyOf } from '../../../../bricks/kit/chains/chain-id'
import { SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import type { Diagnostic } from '../../graph/diagnostic'
import type { Graph } from '../../graph/graph'
import { ownEntryOf } from '../../graph/of-node'
import { accountOfNode } from '../accounts'
import type { ResolvedNode } from '../resolve'
import { requestSourceOf } from './check-answers'

type Targets = Graph['meta']['targets']

/** The properties of a settle brick that decide which targets are valid for it. `feed` is set if it can write a feed. */
interface Point {
  node: string
  feed?: unknown
  call?: { chain: string } | undefined
  answer?: { chain: string; contract: string } | undefined
  account?: { chain: string } | undefined
}

/** Returns why a settle brick cannot write to a target, as the end of a sentence about the brick, or undefined if it can. */
function explainTargetMismatch({ feed, call, answer, account }: Point, { chain, contract }: Targets[string][number]): string | undefined {
  if (answer) {
    if (chain !== answer.chain) return `answers requests on the chain ${answer.chain}, but its target is on ${chain}`
    return contract.toLowerCase() === answer.contract
      ? undefined
      : `answers the contract that the trigger watches, so its target must be “${answer.contract}”, not “${contract}”`
  }
  if (account) {
    if (chain !== account.chain) return `uses a Safe on the chain ${account.chain}, but its target is on ${chain}`
    return contract === 'safe' ? undefined : `makes its calls from its Safe, so its target must be “safe”, not “${contract}”`
  }
  if (contract === 'safe' || contract.toLowerCase() === SAFE_CALLS_ADDRESS)
    return 'has the Safe module as its target, which only Safe calls can have'
  if (contract === 'requests' || contract === 'randomness') return `has the target “${contract}”, which only an Answer can have`
  if (call) {
    if (chain !== call.chain) return `is encoded for the chain ${call.chain}, but its target is on ${chain}`
    return contract === 'call' ? undefined : `sends an extrinsic, so its target must be “call”, not “${contract}”`
  }
  if (familyOf(chain) === 'evm') return contract === 'call' ? 'has the target “call”, which only a Substrate call can have' : undefined
  if (!feed) return `calls an EVM contract, but its target is on the Substrate chain ${chain}`
  return contract === 'feed'
    ? undefined
    : `can only write its own feed on a Substrate chain, so its target must be “feed”, not “${contract}”`
}

/** Returns the targets that fit their bricks. A brick that has only unfit targets is left out, so that it gets its default. */
export function fittingTargets(targets: Targets, points: readonly Point[]): Targets {
  return Object.fromEntries(
    points.flatMap((point) => {
      const configured = ownEntryOf(targets, point.node)
      const fitting = configured?.filter((target) => explainTargetMismatch(point, target) === undefined)
      if (point.answer || point.account) return fitting?.length ? [[point.node, fitting.slice(0, 1)]] : []
      return fitting && (fitting.length > 0 || configured?.length === 0) ? [[point.node, fitting]] : []
    }),
  )
}

/** Warns of a graph’s targets that their bricks cannot write to. They are no error, because the owner chooses targets when deploying. */
export function checkTargets(nodes: readonly ResolvedNode[], targets: Targets): Diagnostic[] {
  return nodes.flatMap((resolved) => {
    const { node, brick, config } = resolved
    const { settle, title } = brick
    if (!settle || !config) return []
    const answer = settle.answers && requestSourceOf(nodes)
    if (settle.answers && !answer) return []
    const point = { node: node.id, feed: settle.feed, call: settle.extrinsic?.(config), answer, account: accountOfNode(resolved) }
    return (ownEntryOf(targets, node.id) ?? []).flatMap((target): Diagnostic[] => {
      const why = explainTargetMismatch(point, target)
      const message = `${title} ${why}. Dry runs ignore this target. Choose another one when you deploy.`
      return why === undefined ? [] : [{ severity: 'warning', code: 'target_unfit', node: node.id, message }]
    })
  })
}
