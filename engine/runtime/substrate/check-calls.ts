import { formatUnits, type Hex } from 'viem'
import { encodeSs58 } from '../../../bricks/kit/chains/ss58'
import { readCallPayload } from '../../../bricks/kit/substrate/call-payload'
import { isProxyOf, type NeedsReader, readDeliveryFee, readSpendable } from '../../protocol/polkadot/call-needs'
import type { Failure } from './settlements'

/**
 * Finds a missing proxy or an unpaid XCM delivery fee. Either undoes the whole batch, so it is cheaper to find before the approvals are
 * paid for. If the state cannot be read, the chain decides. `payloads` are a run’s, in order, and `account` is the deployment’s.
 */
export const checkCalls = (chain: NeedsReader, account: Hex, payloads: readonly Hex[], block: Hex): Promise<Failure | undefined> =>
  findUnmetNeed(chain, account, payloads, block).catch(() => undefined)

async function findUnmetNeed(chain: NeedsReader, account: Hex, payloads: readonly Hex[], block: Hex): Promise<Failure | undefined> {
  const { name, ss58Prefix, token } = chain.settings
  const address = (id: Hex) => encodeSs58(id, ss58Prefix)
  const amount = (planck: bigint) => `${formatUnits(planck, token.decimals)} ${token.symbol}`
  const calls = payloads.flatMap((payload) => {
    const call = readCallPayload(payload)
    return call ? { ...call, payload } : []
  })
  for (const { onBehalfOf } of calls)
    if (onBehalfOf && !(await isProxyOf(chain, account, onBehalfOf, block)))
      return {
        code: 'proxy_missing',
        message: `The deployment’s account is not a proxy of ${address(onBehalfOf)} on ${name}, so none of this run’s writes were sent there.`,
        remedy: `From that account, add ${address(account)} as a proxy without a delay.`,
      }
  let fee = 0n
  for (const { payload, isMessage, onBehalfOf } of calls) {
    // Another call may bring the funds for the messages after it.
    if (!isMessage) break
    // A message for another account is paid by that account, and fails without undoing the batch.
    if (!onBehalfOf) fee += (await readDeliveryFee(chain, payload, block)) ?? 0n
  }
  const spendable = fee > 0n ? await readSpendable(chain, account, block) : 0n
  if (spendable >= fee) return undefined
  return {
    code: 'xcm_fee_unfunded',
    message: `${name} charges ${amount(fee)} for XCM delivery, but the deployment’s account can spend only ${amount(spendable)}. None of this run’s writes were sent there.`,
    remedy: `Send ${token.symbol} to ${address(account)}, with a margin: the fee varies, and the account also pays storage deposits.`,
  }
}
