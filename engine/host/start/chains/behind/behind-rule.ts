import { formatDuration } from '../../../../../bricks/kit'
import { familyOf, LOCAL_SUBSTRATE_CHAIN } from '../../../../../bricks/kit/chains/chain-id'
import { type BlockTag, MARGIN_MS } from '../../../../protocol/health/nodes-behind'
import type { SendRpcRequest } from '../../../../runtime/tx-monitor/block-schedule'
import { type BlockMark, type BlockPosition, openBlockMarks } from './block-marks'
import { createDialects, type JudgedChain } from './node-blocks'
import { advanceMark, isTooYoung, maxAgeMsOf, usualDelayOf } from './usual-delay'

/** The rule repeats a request of its own at most this often, and only while requests are sent to the chain. */
const REUSE_MS = 15_000
/**
 * A block is compared with those of the other nodes once it is `ageMs` older than a block time. It is behind one that is `leadMs` newer.
 * Their blocks are requested again after `reuseMs`. The times of the head add up to the delay that a frozen node can cause.
 */
const COMPARISON = { head: { ageMs: 4_000, leadMs: 3_000, reuseMs: 4_000 }, final: { ageMs: 60_000, leadMs: MARGIN_MS, reuseMs: REUSE_MS } }
/** The verdict on a node whose final block is much younger than its chain allows. */
export const FINAL_TOO_EARLY = 'calls blocks final too early'
/** The end of each verdict on a node that lacks a block which has been used. */
const WAS_USED = 'was already used'
/** How long a request waits to hear about a node’s blocks, unless it depends on them. */
const PROBE_TIMEOUT_MS = 2_000
const LOCAL_CHAINS = ['eip155:31337', LOCAL_SUBSTRATE_CHAIN]

/** One RPC node, as the rule sees it. The same object must be passed for the same node. */
export interface JudgedNode {
  settings: JudgedChain
  /** Records a fault of the node, as a phrase that follows its name. */
  report(problem: string): void
  /** Returns a function that sends requests to this node alone. It throws unless the node gives a result. */
  connect(timeoutMs?: number): SendRpcRequest
}

/** Why a node is behind, as a phrase about its block, or null if it is not. */
type Verdict = string | null

interface RuleOptions<Node> {
  dataDir: string | undefined
  monotonicMs(): number
  wallMs(): number
  othersOf(node: Node): readonly Node[]
}

/** Whether a chain is an installation’s own development chain, which is reset, restored and moved in time at will. */
export const isLocalChain = ({ id, local }: JudgedChain): boolean => local ?? LOCAL_CHAINS.includes(id)

export const lacksUsedBlock = (verdict: string): boolean => verdict.endsWith(WAS_USED)

/** After a crash, Geth has no final block until its consensus client names one. Without a mark, the chain may simply lack the tag. */
const judgeMissing = (tag: BlockTag, used: BlockMark | undefined): Verdict | undefined =>
  used && `it has no ${tag} block, although block ${used.number} ${WAS_USED}`

/**
 * Creates the rule for a node that answers normally, but with an old block. It is behind at a tag if its block is older than one that has
 * been used, or older than twice the usual delay plus two minutes. Finality can be stuck while the head advances, so each tag has its
 * own verdict. A head that has stopped counts against every tag, because slow finality would hide that for hours.
 */
export function createBehindRule<Node extends JudgedNode>({ dataDir, monotonicMs, wallMs, othersOf }: RuleOptions<Node>) {
  const marks = openBlockMarks(dataDir)
  const dialects = createDialects()
  const dialectOf = ({ settings }: Node) => dialects[familyOf(settings.id)]
  const verified = new WeakSet<Node>()
  const pauses = new WeakMap<Node, { headTimeMs: number; ms: Promise<number> }>()
  const isFuture = ({ timeMs }: BlockPosition) => timeMs > wallMs() + MARGIN_MS

  function createMemo<Value>() {
    const memos = new WeakMap<Node, Partial<Record<BlockTag, { atMs: number; value: Promise<Value> }>>>()
    return (node: Node, tag: BlockTag, load: () => Promise<Value>, maxAgeMs = REUSE_MS): Promise<Value> => {
      const known = memos.get(node)?.[tag]
      if (known && monotonicMs() - known.atMs < maxAgeMs) return known.value
      const value = load()
      memos.set(node, { ...memos.get(node), [tag]: { atMs: monotonicMs(), value } })
      return value
    }
  }
  const blocks = createMemo<BlockPosition | null | undefined>()
  const verdicts = createMemo<Verdict | undefined>()

  /**
   * Returns null if the node has no block at the tag, and undefined if it gives no valid response. The chain id is verified first, because
   * a node of another chain must not make the right one seem behind.
   */
  async function requestBlock(node: Node, tag: BlockTag, timeoutMs?: number): Promise<BlockPosition | null | undefined> {
    const [{ chainId, requestFor, blockOf }, ask] = [dialectOf(node), node.connect(timeoutMs)]
    try {
      if (!verified.has(node) && (await chainId(ask)) === node.settings.id) verified.add(node)
      if (verified.has(node)) {
        const result = await ask(...requestFor(tag))
        return result === null ? null : await blockOf(result, ask)
      }
      node.report('gave no valid response for this chain')
    } catch {
      verified.delete(node)
    }
    return undefined
  }
  const recentBlock = (node: Node, tag: BlockTag, maxAgeMs?: number) =>
    blocks(node, tag, () => requestBlock(node, tag, PROBE_TIMEOUT_MS), maxAgeMs)

  /** A mark from the future was made while this machine’s clock was wrong. An earlier release also stored implausibly young blocks. */
  function markOf({ settings }: Node, tag: BlockTag): BlockMark | undefined {
    const mark = isLocalChain(settings) ? undefined : marks.get(settings.id, tag)
    return mark && !isFuture(mark) && !isTooYoung(settings, tag, undefined, mark.usedMs - mark.timeMs) ? mark : undefined
  }

  /** A node that does not show how its chain makes blocks gets no allowance, and is asked again. */
  function maxPauseMs(node: Node, head: BlockPosition): Promise<number> {
    const known = pauses.get(node)
    if (known?.headTimeMs === head.timeMs) return known.ms
    const ms = dialectOf(node)
      .maxPauseMs(node.connect(), head, node.settings)
      .catch(() => {
        pauses.delete(node)
        return 0
      })
    pauses.set(node, { headTimeMs: head.timeMs, ms })
    return ms
  }

  /** Whether a block is old only because nobody has used its chain since. */
  async function isIdle(node: Node, block: BlockPosition, head: BlockPosition, maxAgeMs: number): Promise<boolean> {
    const isStuck = head.number - block.number > dialectOf(node).idleUnfinalized && head.timeMs - block.timeMs > maxAgeMs
    if (isStuck) return false
    const pauseMs = await maxPauseMs(node, head)
    return pauseMs === Number.POSITIVE_INFINITY || (block.number === head.number && wallMs() - head.timeMs < pauseMs)
  }

  async function judgeAge(
    node: Node,
    tag: BlockTag,
    block: BlockPosition,
    head: BlockPosition | null | undefined,
    maxAgeMs: number,
  ): Promise<Verdict> {
    if (wallMs() - block.timeMs <= maxAgeMs || (head && (await isIdle(node, block, head, maxAgeMs)))) return null
    return `its ${tag} block ${block.number} is more than ${formatDuration(maxAgeMs - (maxAgeMs % 60_000))} old`
  }
  const judgeHead = (node: Node, head: BlockPosition) =>
    judgeAge(node, 'latest', head, head, maxAgeMsOf(usualDelayOf(node.settings, 'latest', undefined).ms))

  async function isOutrun(node: Node, tag: BlockTag, block: BlockPosition): Promise<boolean> {
    const { ageMs, leadMs, reuseMs } = COMPARISON[tag === 'latest' ? 'head' : 'final']
    if (wallMs() - block.timeMs < ageMs + usualDelayOf(node.settings, 'latest', undefined).ms) return false
    const others = await Promise.all(othersOf(node).map((other) => recentBlock(other, tag, reuseMs)))
    return others.some((other) => other && !isFuture(other) && other.timeMs - block.timeMs > leadMs)
  }

  /** `used` is the mark from before the block was requested, because a concurrent request may get a newer block first. */
  async function judge(node: Node, tag: BlockTag, block: BlockPosition, used: BlockMark | undefined, isUsed: boolean): Promise<Verdict> {
    const { settings } = node
    const its = `its ${tag} block ${block.number}`
    const usual = usualDelayOf(settings, tag, used)
    // A node that calls blocks final too early must not displace the others, so final blocks are compared only for lack of a usual delay.
    if ((tag === 'latest' || usual.isAssumed) && (await isOutrun(node, tag, block))) return `${its} is much older than another node’s`
    if (isLocalChain(settings)) return null
    if (!isFuture(block) && isTooYoung(settings, tag, used, wallMs() - block.timeMs)) return FINAL_TOO_EARLY
    const readHead = async () => (tag === 'latest' ? block : recentBlock(node, 'latest'))
    if (used && block.number < used.number && block.timeMs <= used.timeMs) {
      const head = await readHead()
      // Only a chain that was reset or restored has a later block that is not higher.
      const wasReset = head && head.timeMs > used.timeMs && head.number <= used.number
      if (!wasReset) return `${its} is older than block ${used.number}, which ${WAS_USED}`
    }
    const ageMs = wallMs() - block.timeMs
    const needsHead = ageMs > MARGIN_MS
    // The probe has a short timeout, so a block that is about to be used gets a second attempt.
    const retryHead = () => (isUsed ? blocks(node, 'latest', () => requestBlock(node, 'latest'), 0) : undefined)
    const head = needsHead ? ((await readHead()) ?? (await retryHead())) : undefined
    // The delay is measured from the node’s own head, so that a node that is syncing does not lengthen it. Genesis has no real time.
    if (isUsed && block.number > 0 && !isFuture(block)) {
      const mark = advanceMark(markOf(node, tag), block, head ? head.timeMs - block.timeMs : ageMs, wallMs())
      if (mark) marks.set(settings.id, tag, mark)
    }
    const withoutHead = needsHead && isUsed ? 'its latest block cannot be read' : null
    return (await judgeAge(node, tag, block, head, maxAgeMsOf(usual.ms))) ?? (head ? judgeHead(node, head) : withoutHead)
  }

  async function probe(node: Node, tag: BlockTag, isUsed: boolean): Promise<Verdict | undefined> {
    const used = markOf(node, tag)
    const block = await blocks(node, tag, () => requestBlock(node, tag, isUsed ? undefined : PROBE_TIMEOUT_MS), 0)
    if (block === null) return judgeMissing(tag, used)
    return block && judge(node, tag, block, used, isUsed)
  }

  return {
    /** Call this before a request for the block at a tag. The function that it returns judges the result, and counts the block as used. */
    expectBlock(node: Node, tag: BlockTag): (result: unknown) => Promise<Verdict> {
      const used = markOf(node, tag)
      return async (result) => {
        if (result === null) return (await verdicts(node, tag, async () => judgeMissing(tag, used), 0)) ?? null
        const block = await dialectOf(node)
          .blockOf(result, node.connect())
          .catch(() => undefined)
        const verdict = block ? await judge(node, tag, block, used, true) : `the time of its ${tag} block cannot be read`
        await verdicts(node, tag, async () => verdict, 0)
        return verdict
      }
    },
    /** Returns a verdict from the last few seconds, or undefined if the node shows no block. It moves no mark. */
    recentVerdict: (node: Node, tag: BlockTag) => verdicts(node, tag, () => probe(node, tag, false)),
    /** Requests a node’s block now, judges it, and counts it as used. */
    check: (node: Node, tag: BlockTag) => probe(node, tag, true),
  }
}
