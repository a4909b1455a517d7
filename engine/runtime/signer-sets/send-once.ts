import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { Chain, ChainCall } from '../../interfaces'
import type { RuntimeDeps } from '../deps'
import { describeWaitBehind, findBlockingNonces } from '../relayer/blocking-nonces'
import { type RelayRequest, relay } from '../relayer/relay'
import { send } from '../relayer/send'

const MINING_TIMEOUT_MS = 8_000
const LOCAL_POLL_MS = 30
const REMOTE_POLL_MS = 500
const MAX_REVERTS = 5

/** A one-time setup transaction. Its `call` is lazy, so that it is only built if it has to be sent. */
type SetupTransaction = Omit<RelayRequest, 'call'> & { deployment: Hex; call(): Promise<ChainCall> }

/**
 * Sends a setup transaction unless `done` already holds or it has been sent, and waits until it is mined, whichever process sent it. A
 * non-local chain is only polled once the database has the transaction as mined.
 */
export const sendOnce = (deps: RuntimeDeps, chain: Chain, transaction: SetupTransaction, done: () => Promise<boolean>): Promise<void> =>
  sendAllOnce(deps, chain, [{ ...transaction, done }])

/** Does the same for several independent transactions. It sends them all before it waits for any, so that they can share a block. */
export async function sendAllOnce(
  deps: RuntimeDeps,
  chain: Chain,
  transactions: readonly (SetupTransaction & { done(): Promise<boolean> })[],
) {
  const { id } = chain.settings
  const checks = transactions.map(async (transaction) => {
    const attempts = await deps.store.attemptsAt(id, transaction.purpose, transaction.ref)
    return attempts.at(-1)?.status !== 'open' && (await transaction.done()) ? [] : [{ transaction, attempts }]
  })
  const missing = (await Promise.all(checks)).flat()
  if (missing.length === 0) return
  for (const { transaction, attempts } of missing) {
    const { ref, call, done: _, ...relayed } = transaction
    const last = attempts.at(-1)?.status
    // A cancelled attempt never ran, so it does not count.
    if (last === 'open' || last === 'mined' || attempts.filter(({ status }) => status === 'reverted').length >= MAX_REVERTS) continue
    const tx = await relay(deps, chain, { ...relayed, call: await call(), ref: last ? `${ref}#${attempts.length + 1}` : ref })
    if (tx) await send(deps, chain, tx)
  }
  await deps.store.notify('phat_chains', id)
  const startMs = deps.clock.nowMs()
  for (const { transaction } of missing) await awaitMined(deps, chain, transaction, startMs)
}

async function awaitMined(
  deps: RuntimeDeps,
  { settings: { id, name, local } }: Chain,
  { purpose, ref, done }: SetupTransaction & { done(): Promise<boolean> },
  startMs: number,
) {
  const readAttempts = () => deps.store.attemptsAt(id, purpose, ref)
  const isMined = async () => local || (await readAttempts()).at(-1)?.status === 'mined'
  do {
    if ((await isMined()) && (await done())) return
    await deps.clock.sleep(local ? LOCAL_POLL_MS : REMOTE_POLL_MS)
  } while (deps.clock.nowMs() - startMs < MINING_TIMEOUT_MS)
  const own = (await readAttempts()).at(-1)
  const first = (await findBlockingNonces(deps.store, deps.clock.nowMs())).find(
    (one) => one.chain === id && own?.status === 'open' && one.nonce <= own.nonce,
  )
  const cause = first && first.nonce !== own?.nonce ? describeWaitBehind(first) : first
  throw new Fault('not_mined_yet', `${name} has not mined the ${purpose.replace('_', ' ')} yet.${cause ? ` ${cause.message}` : ''}`, {
    remedy: cause?.remedy ?? 'The report follows once it has.',
    retry: true,
  })
}
