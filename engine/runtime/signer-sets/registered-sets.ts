import { decodeFunctionResult, encodeFunctionData, type Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import { oracleAnchorAbi } from '../../contracts/abi.gen'
import { signersHash } from '../../settle/encode'
import type { Chain, DrawnSet, Gap } from '../../world'

/** How far a chain’s clock may be from that of the machine that backed up or restored, ms. */
const skewMs = 60_000

/** The gap in which a set was registered, if any: nobody may know any more what it was drawn from. */
export const gapAt = (registeredAtMs: number, gaps: readonly Gap[] = []): Gap | undefined =>
  gaps.find(({ fromMs, toMs }) => registeredAtMs >= fromMs - skewMs && registeredAtMs <= toMs + skewMs)

/** By which the anchor knows a set. */
export const hashOf = ({ members }: Pick<DrawnSet, 'members'>): Hex => signersHash(members.map(({ address }) => address))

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
