import type { Hex } from 'viem'
import { canonicalJson, Fault } from '../../../bricks/kit'
import type { Chain, DrawnSet, EpochSeal, SignerSetRecord } from '../../interfaces'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import type { RuntimeDeps } from '../deps'
import type { LoadedVersion } from '../runs/load'
import { collectAuthority, signAsRegistrars } from './collect-quorum'
import { drawForEpoch, withSealSignatures } from './draw'
import { readLostSet } from './lost-sets'
import { chooseDeadline, encodeRegistration, registrationDigest } from './registration'

/** Reconstructs the inputs from which a stored signer set was drawn, and the terms that were used. */
export async function drawnSetOf(
  deps: RuntimeDeps,
  { id: deployment }: LoadedVersion['deployment'],
  { version, epoch, members }: SignerSetRecord,
): Promise<{ set: DrawnSet; terms: DeploymentTerms }> {
  const [seals, versions] = await Promise.all([deps.store.epochSeals(epoch), deps.store.versions(deployment)])
  const storedIndexes = canonicalJson(ascending(members))
  // A set records neither its seal, which a reorg may have replaced, nor its deployment version. Take the newest that draw the same members.
  for (const seal of seals)
    for (const { signedAct } of versions) {
      if (!('terms' in signedAct.act)) continue
      const { terms } = signedAct.act
      const { randomness, blockNumber } = seal
      const found = tryDraw(deps, withSealSignatures(deps, seal), terms, deployment)
      if (found && canonicalJson(ascending(found.drawn)) === storedIndexes)
        return { set: { version, epoch, randomness, epochBlock: String(blockNumber), draw: found.draw, signedAct, members }, terms }
    }
  throw new Error(`No terms of ${deployment} draw its signer set ${version}.`)
}

/** Draws the committee for these terms, or returns null if they name operators or too few workers meet them. */
function tryDraw(
  deps: RuntimeDeps,
  seal: EpochSeal,
  { committee }: DeploymentTerms,
  deployment: Hex,
): ReturnType<typeof drawForEpoch> | null {
  if ('operators' in committee) return null
  try {
    return drawForEpoch(deps, seal, committee, deployment)
  } catch (error) {
    if (error instanceof Fault && error.code === 'committee_too_small') return null
    throw error
  }
}

const ascending = (members: readonly { index: number }[]) => members.map(({ index }) => index).sort((a, b) => a - b)

/**
 * Encodes the call that registers a drawn signer set. This installation’s registrars sign version 1, and a quorum of the previous set signs
 * each later version. `before` is that previous set, if the database has it as it is on chain.
 */
export async function encodeDrawnSet(
  deps: RuntimeDeps,
  chain: Chain,
  loaded: LoadedVersion,
  record: SignerSetRecord,
  before: SignerSetRecord | undefined,
): Promise<Hex> {
  const { deployment } = loaded
  const { version, anchor, members } = record
  const { set: next, terms } = await drawnSetOf(deps, deployment, record)
  const deadline = deployment.founders ? { deadlineMs: await chooseDeadline(chain, deps.clock) } : {}
  const signers = members.map(({ address }) => address)
  const registration = { deployment: deployment.id, version, signers, validityMs: terms.validityMs, ...deadline }
  const digest = registrationDigest(registration, record)
  if (version === 1) return encodeRegistration(registration, signAsRegistrars(deps, digest, deployment.founders), loaded)
  const outgoing = before
    ? (await drawnSetOf(deps, deployment, before)).set
    : await readLostSet(deps, chain, { ...record, version: version - 1 })
  const task = { deployment, chain: chain.settings.id, anchor, outgoing, next, ...deadline }
  const authority = await collectAuthority(deps, outgoing.members, digest, (worker) => deps.workers.signSet({ ...task, worker }))
  return encodeRegistration(registration, authority, loaded)
}
