import { decodeFunctionResult, encodeFunctionData, type Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import { oracleAnchorAbi } from '../../contracts/abi.gen'
import type { Chain, DrawnSet, RestoreGap } from '../../interfaces'
import { RESTORE_SKEW_MS } from '../../protocol/health/restore-skew'
import { signersHash } from '../../protocol/settle/encode'

/** The highest version that the database can store for a signer set. */
export const MAX_SET_VERSION = 2 ** 31 - 1

/**
 * Returns the restore gap (the period between a backup and its restore) in which a set was registered, if any. The database has lost the
 * draw of such a set.
 */
export const gapAt = (registeredAtMs: number, gaps: readonly RestoreGap[] = []): RestoreGap | undefined =>
  gaps.find(({ fromMs, toMs }) => registeredAtMs >= fromMs - RESTORE_SKEW_MS && registeredAtMs <= toMs + RESTORE_SKEW_MS)

/** Returns the hash by which the anchor identifies a signer set. */
export const signerSetHash = ({ members }: Pick<DrawnSet, 'members'>): Hex => signersHash(members.map(({ address }) => address))

/** Reads one version of a deployment’s signer set from the anchor. Returns null if there is no contract at that address. */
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

/** Reads the version of a deployment’s newest signer set from the anchor; 0 if none is registered. */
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
