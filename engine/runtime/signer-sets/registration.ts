import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { Chain, Clock } from '../../interfaces'
import { chainNumber } from '../../protocol/attest/families'
import { handoverDigest, signerSetDigest } from '../../protocol/attest/report-digest'
import { deploymentSaltOf } from '../../protocol/deploy/deployment-id'
import { type Authority, encodeRegisterSet, signersHash } from '../../protocol/settle/encode'
import { encodeHandOver, encodeOpen } from '../../protocol/settle/second-generation'
import type { LoadedVersion } from '../runs/load'

const HOUR_MS = 3_600_000
/** Members sign no deadline further ahead, so that signatures which were held back cannot install a set that the owner has long dropped. */
const MAX_DEADLINE_MS = 24 * HOUR_MS

/** A signer set that is about to be registered. `deadlineMs` is set for the v2 anchor contract, and only for it. */
export interface Registration {
  deployment: Hex
  version: number
  signers: readonly Hex[]
  validityMs: number
  deadlineMs?: number | undefined
}

/** Returns the digest that authorises a registration on one anchor. */
export function registrationDigest(registration: Registration, { chain, anchor }: { chain: string; anchor: Hex }): Hex {
  const { deployment, version, signers, validityMs, deadlineMs } = registration
  const body = { deployment, version: BigInt(version), signersHash: signersHash(signers), validityMs: BigInt(validityMs) }
  const domain = { chainId: chainNumber(chain), anchor }
  return deadlineMs === undefined ? signerSetDigest(body, domain) : handoverDigest({ ...body, deadlineMs: BigInt(deadlineMs) }, domain)
}

/** Encodes the call that registers a set: `registerSet` on the v1 anchor contract, and `open` or `handOver` on v2. */
export function encodeRegistration(
  { deployment, version, signers, validityMs, deadlineMs }: Registration,
  authority: Authority,
  loaded: Pick<LoadedVersion, 'deployment' | 'version'>,
): Hex {
  const call = { signers, validityMs: BigInt(validityMs), authority }
  if (deadlineMs === undefined) return encodeRegisterSet({ ...call, deployment, version: BigInt(version) })
  const handover = { ...call, deadlineMs: BigInt(deadlineMs) }
  if (version > 1) return encodeHandOver(deployment, handover)
  return encodeOpen(deploymentSaltOf({ instance: loaded.version.signedAct.act.instance, ...loaded.deployment }), handover)
}

/** The anchor compares a deadline with the block’s time, which on a development chain may be days ahead. */
const chainNowMs = async (chain: Chain, clock: Clock): Promise<number> => Math.max(clock.nowMs(), (await chain.head()).timeMs)

/** Returns a deadline about six hours ahead. It is a whole hour, so that several engines request the same signature. */
export const chooseDeadline = async (chain: Chain, clock: Clock): Promise<number> =>
  (Math.ceil((await chainNowMs(chain, clock)) / HOUR_MS) + 6) * HOUR_MS

/** Refuses a deadline that is more than a day ahead. @throws {Fault} `task_refused`. */
export async function checkDeadline(deadlineMs: number, chain: Chain, clock: Clock): Promise<void> {
  if (deadlineMs <= (await chainNowMs(chain, clock)) + MAX_DEADLINE_MS) return
  throw new Fault('task_refused', 'The handover would stay valid for more than a day.', {
    remedy: 'Check that the clocks of the engines and workers are correct, for example with NTP.',
  })
}
