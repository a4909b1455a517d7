import * as z from 'zod'
import { Fault } from '../../../bricks/kit'
import { hexSchema } from '../../../bricks/kit/chains/hex'
import type { Store } from '../../adapters/prisma/store'
import type { RuntimeDeps } from '../deps'
import { signWithHigherFee } from '../relayer/raise-fee'
import { lowerAddress } from '../relayer/relay'
import { currentTransaction, isEmptyTransfer } from '../relayer/send'
import { setDelayReason } from './chain-incidents'
import { cancel, resend } from './retry-pending'

/** An admin’s request to resend a pending transaction, raise its fee or cancel it. */
export const pushSchema = z.object({
  chain: z.string(),
  nonce: z.int(),
  /**
   * Hash of the newest transaction for the nonce when the admin loaded the list. The request is refused if it has been replaced since.
   */
  hash: hexSchema(32),
  /** `cancel` replaces the transaction with an empty transfer that uses the same nonce, and abandons a settlement’s report. */
  act: z.enum(['send', 'raise', 'cancel']),
})
export type Push = z.output<typeof pushSchema>

/**
 * Validates an admin’s request and publishes it to all engines on the `phat_pushes` channel, where `pushTransaction` handles it.
 * @throws {Fault} `transaction_over`, `engine_down`.
 */
export async function requestPush(store: Store, push: Push): Promise<void> {
  const { chain, nonce, hash } = push
  const accounts = (await store.accounts()).filter((account) => account.chain === chain && !account.isFormer)
  const found = await Promise.all(
    accounts.map(async ({ address }) => {
      const record = (await store.openNonces(chain, address)).find((open) => open.nonce === nonce)
      const newest = (await store.transactions(chain, address, [nonce])).at(-1)
      return newest?.hash === hash ? record : undefined
    }),
  )
  const record = found.find((one) => one !== undefined)
  if (!record)
    throw new Fault('transaction_over', 'This transaction is no longer pending.', {
      remedy: 'Reload the list to see its state.',
    })
  if ((await store.engines()) === 0)
    throw new Fault('engine_down', 'No engine is running that could send it.', { remedy: 'Start one, and try again.', retry: true })
  await store.notify('phat_pushes', JSON.stringify(push))
}

/**
 * Executes an admin’s request. An advisory lock on the nonce keeps engines from doing so concurrently. An engine that gets the lock
 * later finds that the hash has been replaced and stops, or sends the same bytes again, which is harmless.
 */
export async function pushTransaction(deps: RuntimeDeps, text: string): Promise<void> {
  const { chain: id, nonce, hash, act } = pushSchema.parse(JSON.parse(text))
  const chain = deps.chains.get(id)
  const lease = chain && (await deps.store.tryLead(`push:${id}/${nonce}`))
  if (!chain || !lease) return
  try {
    const address = lowerAddress(chain.relayer)
    const record = (await deps.store.openNonces(id, address)).find((open) => open.nonce === nonce)
    const signed = await deps.store.transactions(id, address, [nonce])
    const current = record && currentTransaction(record, signed)
    if (!record || !current || signed.at(-1)?.hash !== hash) return
    if (act === 'cancel') {
      // Both are stored first, so that the monitor carries the cancellation out if the transfer cannot be signed now.
      await deps.store.expireSettlement(id, address, nonce, deps.clock.nowMs())
      await deps.store.cancelNonce(record, deps.clock.nowMs(), null)
    }
    const settlement = record.purpose === 'settlement' ? await deps.store.settlementByNonce(id, address, nonce) : null
    const pending = { record, signed, settlement }
    try {
      if (act === 'cancel' && !(record.cancelledMs !== null && isEmptyTransfer(current)))
        await cancel(deps, chain, pending, await chain.head(), null)
      else
        await resend(
          deps,
          chain,
          pending,
          act === 'send' ? current : await signWithHigherFee(deps, chain, record, current, await chain.head()),
        )
    } catch (error) {
      if (settlement) await setDelayReason(deps, settlement.run, Fault.from(error))
      throw error
    }
  } finally {
    await lease.release()
    deps.kick(id)
  }
}
