import { decodeFunctionResult, encodeFunctionData, erc20Abi, formatUnits, type Hex, hexToBigInt, size, zeroAddress } from 'viem'
import { type AccountAllowance, Fault, type SettleAccount } from '../../../../bricks/kit'
import { safeCallsAbi as abi } from '../../../contracts/abi.gen'
import { SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import type { BlockRef, Chain } from '../../../interfaces'
import type { AllowanceLeft } from '../../../protocol/record/batch-review'
import type { Budget } from '../../../protocol/settle/safe-batch/fit-rows'
import { rulesHashOf } from '../../../protocol/settle/safe-grant/jobs'
import { readGrant } from './read-module'
import { readTokenDecimals, readTokenSymbol } from './read-safe'

type Job = Pick<SettleAccount, 'safe' | 'job'>

/** Reads what a job may still spend. Returns undefined if the Safe has not granted these rules to the forwarder. */
export async function readBudgets(
  chain: Chain,
  account: SettleAccount,
  forwarder: Hex,
  at: BlockRef,
  nowMs: number,
): Promise<Budget[] | undefined> {
  const grant = await readGrant(chain, account, at)
  if (grant?.forwarder !== forwarder.toLowerCase() || grant.rulesHash !== rulesHashOf(account)) return undefined
  // Any other function may bring in the funds that a later call spends, so only a simulation shows whether they suffice.
  const onlySpends = account.calls.every(({ signature, asset = zeroAddress }) => signature === undefined || asset !== zeroAddress)
  const budgets = account.allowances.flatMap((allowance) => [
    readAllowance(chain, account, allowance, at, nowMs),
    ...(onlySpends ? [readBalance(chain, account, allowance, at)] : []),
  ])
  return (await Promise.all(budgets)).flat()
}

/** Returns undefined if the module does not exist. */
async function readSpending(chain: Chain, { safe, job }: Job, asset: Hex, at: BlockRef | undefined, nowMs: number) {
  const query = encodeFunctionData({ abi, functionName: 'allowanceOf', args: [safe, job, asset] })
  const data = await chain.call({ to: SAFE_CALLS_ADDRESS, data: query }, at)
  if (data === null || data === '0x') return undefined
  const { limit, spent, periodS, sinceS } = decodeFunctionResult({ abi, functionName: 'allowanceOf', data })
  const refillsAtMs = periodS > 0 ? (sinceS + periodS) * 1000 : undefined
  // A chain without empty blocks shows a refill only in its next block.
  const isRefilled = refillsAtMs !== undefined && nowMs >= refillsAtMs
  return { limit, periodS, refillsAtMs, left: isRefilled ? limit : limit - spent }
}

async function readAllowance(
  chain: Chain,
  job: Job,
  { asset, decimals }: AccountAllowance,
  at: BlockRef,
  nowMs: number,
): Promise<Budget[]> {
  const spending = await readSpending(chain, job, asset, at, nowMs)
  if (!spending) return []
  const { limit, left, periodS } = spending
  return [{ kind: 'allowance', asset, decimals, left, ...(periodS > 0 && { refill: { to: limit, periodS } }) }]
}

/** Reads what is left of a job’s allowances. That is only shown to people, so one that cannot be read is left out. */
export async function readAllowancesLeft(
  chain: Chain,
  job: Job,
  allowances: readonly AccountAllowance[],
  nowMs: number,
): Promise<AllowanceLeft[]> {
  const all = allowances.map(async ({ asset, decimals }) => {
    const spending = await readSpending(chain, job, asset, undefined, nowMs).catch(ignoreFault)
    if (!spending || spending.limit === 0n) return []
    const { limit, left, refillsAtMs } = spending
    // A grant may lower the limit below what is already spent.
    const amounts = { left: formatUnits(left > 0n ? left : 0n, decimals), limit: formatUnits(limit, decimals) }
    return [{ asset, ...amounts, ...(refillsAtMs !== undefined && { refillsAtMs }) }]
  })
  return (await Promise.all(all)).flat()
}

async function readBalance(chain: Chain, { safe }: SettleAccount, { asset, decimals }: AccountAllowance, at: BlockRef): Promise<Budget[]> {
  const left = await readHolding(chain, safe, asset, at)
  return left === undefined ? [] : [{ kind: 'balance', asset, decimals, left }]
}

/**
 * Reads the symbol for amounts in a workflow’s decimals. Returns undefined if there is none or it cannot be read, and also if the token
 * states other decimals, because the symbol would then vouch for a wrong amount.
 */
export async function readAssetSymbol(chain: Chain, { asset, decimals }: Pick<AccountAllowance, 'asset' | 'decimals'>) {
  if (asset === zeroAddress) return undefined
  const [symbol, stated] = (await Promise.all([readTokenSymbol(chain, asset), readTokenDecimals(chain, asset)]).catch(ignoreFault)) ?? []
  return symbol && (stated === null || stated === decimals) ? symbol : undefined
}

/** Reads what a Safe holds of an asset, in base units. Returns undefined if a token does not say. @throws {Fault} */
export async function readHolding(chain: Chain, safe: Hex, asset: Hex, at?: BlockRef): Promise<bigint | undefined> {
  if (asset === zeroAddress) return chain.balanceWei(safe, at)
  const data = encodeFunctionData({ abi: erc20Abi, functionName: 'balanceOf', args: [safe] })
  const result = await chain.tryCall({ from: chain.relayer, to: asset, data }, at)
  return result.ok && size(result.data) === 32 ? hexToBigInt(result.data) : undefined
}

function ignoreFault(error: unknown): undefined {
  if (!(error instanceof Fault)) throw error
}
