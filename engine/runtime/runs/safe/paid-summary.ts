import { keccak256, stringToBytes, zeroHash } from 'viem'
import { withTotal } from '../../../../bricks/kit/safe/summary'
import { nameUnit } from '../../../../bricks/kit/safe/unit'
import type { WriteResult } from '../../../protocol/attest/write-result'
import { symbolOf } from '../../../protocol/settle/profiles/coin-symbols'
import { describeTotal } from '../../../protocol/settle/safe-batch/amounts'
import { batchOf } from '../../../protocol/settle/safe-batch/batch'
import { chainOf, type RuntimeDeps } from '../../deps'
import type { PreparedRun } from '../load'
import { loadBatchNames } from './batch-names'
import { readAllowancesLeft, readAssetSymbol } from './read-budgets'
import type { DecidedSlot } from './unpaid-summary'

/** Adds to the summary of a delivered write with an `outcomePort` how much it has paid, and what is left of its allowances. */
export async function withAmounts(
  deps: RuntimeDeps,
  loaded: PreparedRun,
  result: WriteResult,
  decided: readonly DecidedSlot[],
): Promise<WriteResult> {
  const report = decided[0]?.slot.report
  const batch = report && batchOf(report)
  const port = loaded.bundle.content.settlements.find(({ node }) => node === report?.node)?.outcomePort
  const summary = result.kind === 'delivered' && port !== undefined && result.outputs[port]
  if (!batch || port === undefined || typeof summary !== 'string') return result
  // The decimals are those of the version that first signed the calls, and are unknown once its run is gone.
  const { account } = await loadBatchNames(deps, loaded, report.slot)
  if (!account) return result
  const chain = chainOf(deps, report.chain)
  const [allowances, named] = await Promise.all([
    readAllowancesLeft(chain, batch, account.allowances, deps.clock.nowMs()),
    Promise.all(account.allowances.map(async (allowance) => ({ ...allowance, symbol: await readAssetSymbol(chain, allowance) }))),
  ])
  const symbols = new Map(named.flatMap(({ asset, symbol }) => (symbol === undefined ? [] : [[asset, symbol]])))
  const coin = symbolOf(chain.settings.id, chain.settings.local)
  const left = allowances.map((one) => `${one.left} of ${one.limit} ${nameUnit(one.asset, coin, symbols)}`).join(' and ')
  const paid = withTotal(summary, describeTotal(account, decided.flatMap(paidCallsOf), coin, symbols))
  return { ...result, outputs: { ...result.outputs, [port]: left === '' ? paid : `${paid} Allowance left: ${left}.` } }
}

/** A delivered report leaves out the ids that are used, so only its review shows what it has paid. That names an item by its id or its key. */
function paidCallsOf({ slot: { report, review }, result }: DecidedSlot) {
  const batch = batchOf(report)
  if (!batch || result.kind !== 'delivered') return []
  const paid = new Set(review?.paid.flatMap((id) => [id, keccak256(stringToBytes(id))]))
  return batch.items.flatMap(({ key, calls }) => (key === zeroHash || paid.has(key) ? calls : []))
}
