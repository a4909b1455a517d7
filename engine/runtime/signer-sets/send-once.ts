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
type SetupTransaction = Omit<RelayRequest, 'call'> & { call(): Promise<ChainCall> }

/**
 * Sends a setup transaction unless `done` already holds or it has been sent, and waits until it is mined, whichever process sent it. A
 * non-local chain is only polled once the database has the transaction as mined.
 */
export async function sendOnce(deps: RuntimeDeps, chain: Chain, { ref, call, ...relayed }: SetupTransaction, done: () => Promise<boolean>) {
  const { id, name, local } = chain.settings
  const readAttempts = () => deps.store.attemptsAt(id, relayed.purpose, ref)
  const attempts = await readAttempts()
  const last = attempts.at(-1)?.status
  if (last !== 'open' && (await done())) return
  // A cancelled attempt never ran, so it does not count.
  if (last !== 'open' && last !== 'mined' && attempts.filter(({ status }) => status === 'reverted').length < MAX_REVERTS) {
    const tx = await relay(deps, chain, { ...relayed, call: await call(), ref: last ? `${ref}#${attempts.length + 1}` : ref })
    if (tx) await send(deps, chain, tx)
  }
  await deps.store.notify('phat_chains', id)
  const isMined = async () => local || (await readAttempts()).at(-1)?.status === 'mined'
  for (
    const start = deps.clock.nowMs();
    deps.clock.nowMs() - start < MINING_TIMEOUT_MS;
    await deps.clock.sleep(local ? LOCAL_POLL_MS : REMOTE_POLL_MS)
  )
    if ((await isMined()) && (await done())) return
  const own = (await readAttempts()).at(-1)
  const first = (await findBlockingNonces(deps.store, deps.clock.nowMs())).find(
    (one) => one.chain === id && own?.status === 'open' && one.nonce <= own.nonce,
  )
  const cause = first && first.nonce !== own?.nonce ? describeWaitBehind(first) : first
  throw new Fault(
    'not_mined_yet',
    `${name} has not mined the ${relayed.purpose.replace('_', ' ')} yet.${cause ? ` ${cause.message}` : ''}`,
    {
      remedy: cause?.remedy ?? 'The report follows once it has.',
      retry: true,
    },
  )
}
