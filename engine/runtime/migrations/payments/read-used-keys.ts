import { hasId, type Payment, type PaymentJob } from '../../../protocol/payments/payment'
import { chainOf, type RuntimeDeps } from '../../deps'
import { readRecords } from '../../runs/safe/read-module'
import type { UsedKeys } from './apply-adoption'

/** Reads which of these payments’ ids are used in the latest block. @throws if the chain cannot be read. */
export async function readUsedKeys(
  deps: Pick<RuntimeDeps, 'chains'>,
  job: PaymentJob,
  payments: readonly Pick<Payment, 'key'>[],
): Promise<UsedKeys> {
  const keys = payments.filter(hasId).map(({ key }) => key)
  if (keys.length === 0) return new Map()
  const chain = chainOf(deps, job.chain)
  return readRecords(chain, job, keys, await chain.head())
}
