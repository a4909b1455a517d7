import { decodeFunctionResult, encodeFunctionData, type Hex } from 'viem'
import { Fault } from '../../bricks/kit'
import { oracleAnchorAbi } from '../contracts/abi.gen'
import type { Chain } from '../world'

/** How far a chain’s clock may be ahead of the machine that restored, ms. */
const aheadMs = 60_000

/** Whether a set may have been registered between a backup and its restore, so that nobody knows any more what it was drawn from. */
export const mayBeLost = (registeredAtMs: number, restoredMs: number | undefined): boolean =>
  restoredMs !== undefined && registeredAtMs <= restoredMs + aheadMs

/** One of a deployment’s signer sets as the anchor has it; null where there is no anchor. */
export async function registeredSet(
  chain: Pick<Chain, 'call'>,
  anchor: Hex,
  deployment: Hex,
  version: number,
): Promise<{ signersHash: Hex; atMs: number } | null> {
  const call = { abi: oracleAnchorAbi, functionName: 'setOf', args: [deployment, BigInt(version)] } as const
  const data = await chain.call({ to: anchor, data: encodeFunctionData(call) })
  const set = data && decodeFunctionResult({ ...call, data })
  return set && { signersHash: set.signersHash, atMs: Number(set.registeredAtMs) }
}

/** The number of a deployment’s newest signer set on the anchor; 0 before its first. */
export async function currentVersion(chain: Chain, anchor: Hex, deployment: Hex): Promise<number> {
  const call = { to: anchor, data: encodeFunctionData({ abi: oracleAnchorAbi, functionName: 'currentVersion', args: [deployment] }) }
  const data = await chain.call(call)
  if (data === null) {
    throw new Fault('anchor_missing', `${chain.settings.name} has no anchor contract at ${anchor}.`, {
      remedy: 'Deploy the contracts there, or correct the chain’s settings.',
      retry: true,
    })
  }
  return Number(decodeFunctionResult({ abi: oracleAnchorAbi, functionName: 'currentVersion', data }))
}
