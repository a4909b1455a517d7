import { type Hex, zeroHash } from 'viem'
import type { SignedDelivery } from '../../interfaces'
import { retryKey } from '../../protocol/attest/retry'
import { attemptKeys } from '../../protocol/chain-watch/event-retry'
import { runIdOf } from '../../protocol/observe/witness'
import { ownEntryOf } from '../../workflow/graph/of-node'
import type { RuntimeDeps } from '../deps'
import { isDeliveredOnEvm } from '../runs/evm-delivery'
import { readItems } from '../runs/safe/read-module'
import { resolveTargets, unknownChainFault } from '../runs/targets'
import type { LoadedPayday, Payment } from './load-payday'

type Deps = Pick<RuntimeDeps, 'store' | 'chains' | 'clock'>

/** How many late runs, and how many retries of each one’s call, are looked for after a restore or a transfer has lost their records. */
const MAX_LOST_RETRIES = 3

/** What the latest block shows of a payment. */
interface PaymentReading {
  isPaid: boolean
  /** Whether a payment is final, or else whether it can be made now without being made twice. */
  isCertain: boolean
  /** For an uncertain payment without an id: the last report that may have been signed for it. */
  awaited?: SignedDelivery
}

/**
 * Reads whether a payment was made: from the module’s record of its id, or else from the anchor’s status of each run that may have made it.
 * @throws {Fault} if the chain cannot be read.
 */
export async function readPayment(deps: Deps, payday: LoadedPayday, { node, slot, account, keys }: Payment): Promise<PaymentReading> {
  const { bundle, terms, run, paydayMs } = payday
  const deployment = payday.deployment.id
  const settlements = bundle.content.settlements.filter((point) => point.node === node)
  const [target] = ownEntryOf(resolveTargets({ settlements }, terms, deployment, deps.chains), node) ?? []
  const chain = deps.chains.get(account.chain)
  if (!chain || !target) throw unknownChainFault(account.chain)
  if (keys) {
    const { items } = await readItems(chain, { ...account, run: zeroHash, items: keys.map((key) => ({ key, calls: [] })) })
    const isPaid = items.every(({ state }) => state !== 'unused')
    return { isPaid, isCertain: !isPaid || items.every(({ isFinal }) => isFinal) }
  }

  // The head may come from a cache or a lagging node. It shows every delivery only if it is past the expiry too.
  const final = await chain.final()
  const head = await chain.head()
  const lostUntilMs = await deps.store.lostUntilMs(deployment, deps.clock.nowMs())
  const depth = lostUntilMs >= paydayMs ? MAX_LOST_RETRIES : 0
  const agreedMs = run ? (await deps.store.agreement(run.id))?.nowMs : undefined
  const validUntilMs = Math.max(lostUntilMs, agreedMs ?? paydayMs) + terms.validityMs
  const awaited = { ...target, slot, isFeed: false, observedAtMs: paydayMs, validUntilMs }
  const withRetries = (id: Hex, left: number): Hex[] => [
    id,
    ...(left > 0 ? withRetries(runIdOf(deployment, retryKey({ run: id, slot })), left - 1) : []),
  ]
  let isPaid = false
  for (const id of attemptKeys(payday.triggerKey, depth).flatMap((key) => withRetries(runIdOf(deployment, key), depth)))
    isPaid ||= await isDeliveredOnEvm({ call: (request) => chain.call(request, head) }, { deployment, run: id }, awaited)
  const isCertain = Math.min(final.timeMs, head.timeMs) > validUntilMs || !(isPaid || depth > 0 || agreedMs !== undefined)
  return { isPaid, isCertain, ...(!isCertain && { awaited }) }
}
