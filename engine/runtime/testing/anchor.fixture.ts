import type { Hex } from 'viem'
import { anchorAbi } from '../../contracts/abi.gen'
import { ANCHOR_ADDRESS } from '../../contracts/addresses.gen'
import { type Installation, readerOf } from './installation.fixture'

/** Reads a deployment’s newest signer set through the anchor’s ABI, so that the engine’s own reader does not judge its writes. */
export async function readCurrentSet(installation: Pick<Installation, 'anvil'>, deployment: Hex) {
  const reader = readerOf(installation)
  const anchor = { address: ANCHOR_ADDRESS, abi: anchorAbi } as const
  const version = await reader.readContract({ ...anchor, functionName: 'currentVersion', args: [deployment] })
  const { signersHash } = await reader.readContract({ ...anchor, functionName: 'setOf', args: [deployment, version] })
  return { version: Number(version), signersHash }
}
