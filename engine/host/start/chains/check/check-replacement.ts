import { Fault } from '../../../../../bricks/kit'
import type { Chain, SignedTransaction } from '../../../../interfaces'
import { TransactionRejected } from '../../../../protocol/settle/rejections/rejected'
import { readWithRetries } from '../trial-deployment'
import { emptyTransfer } from './check-account'
import type { StepContext } from './check-deliveries'
import { checkFault, NotTested } from './check-fault'

/**
 * Checks that the node lets a transaction be replaced by one with a higher fee. The original skips a nonce, so it waits in the pool however
 * fast blocks come. An underpriced one would wait too, but could never be removed from a node that rejects replacements.
 * @throws {NotTested} if the node does not hold a transaction behind a nonce gap, or does not rank transactions by fee.
 */
export async function checkReplacement({ chain, account }: StepContext): Promise<string> {
  if (await chain.isRevive()) throw new NotTested('On pallet-revive, a higher fee does not decide which of two transactions is mined.')
  const transfer = emptyTransfer(chain)
  const nonce = (await account.awaitIdle()) + 1
  // Outbidding the last mined transaction meets any minimum fee that the node has enforced so far.
  const lastMined = account.transactions.findLast(({ receipt }) => receipt)?.signed
  const { gas } = await chain.sign(transfer, nonce)
  const original = await chain.sign({ ...transfer, gas }, nonce, lastMined)
  const replacement = await chain.sign(transfer, nonce, original)
  // The limit is checked for all three transactions in advance, so that it cannot leave the gap open.
  account.assertAffordable(replacement, await chain.sign({ ...transfer, gas }, nonce - 1, lastMined))

  const client = account.clientFor('a transfer behind a nonce gap')
  const originalError = await tryBroadcast(client, original)
  const replacementError = originalError ? undefined : await tryBroadcast(account.clientFor('its replacement'), replacement)
  // The gap is filled even after a stop, and after a rejection, because a rejected transaction may have reached some pool.
  await account.send('fill the nonce gap', transfer).catch((error: unknown) => {
    const gap = `The transfer with nonce ${nonce} may wait in a pool until ${chain.relayer} sends its next transaction.`
    throw checkFault(`${Fault.from(error).message} ${gap}`)
  })
  await account.awaitIdle()
  if (originalError instanceof TransactionRejected && originalError.rejection.class === 'nonce_gap')
    throw new NotTested(`The node did not accept a transaction behind a nonce gap, so there was none to replace. ${originalError.message}`)
  if (originalError) throw originalError

  const mined = await readWithRetries(chain, async () => (await client.receipt(replacement.hash)) ?? (await client.receipt(original.hash)))
  if (mined?.hash === replacement.hash) return 'A waiting transaction was replaced by one with a higher fee.'
  if (replacementError) throw checkFault(`The node rejected a replacement with at least 12.5 % higher fees. ${replacementError.message}`)
  if (mined) throw checkFault('The node accepted a replacement with at least 12.5 % higher fees, but the original was mined.')
  throw checkFault('The node accepted a transaction behind a nonce gap and its replacement, but dropped both.')
}

/** Returns the fault of a failed broadcast, or undefined if the node accepted the transaction. */
const tryBroadcast = (chain: Chain, { raw }: SignedTransaction): Promise<Fault | undefined> =>
  chain.broadcast(raw).then(
    () => undefined,
    (error: unknown) => Fault.from(error),
  )
