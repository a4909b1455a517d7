import { Fault } from '../../../bricks/kit'
import { withTodaysBricks } from '../../host/start/load-catalogue'
import { keyChangesSchema, type SignedAct, signedActSchema } from '../../protocol/deploy/act'
import type { KeyChanges } from '../../protocol/deploy/approvers/key-changes'
import { verifyNewestVersion } from '../../protocol/deploy/approvers/verify-version'
import { addressOf, type OwnerKey } from '../../protocol/deploy/owner-key'
import { movableFeedAddress } from '../../protocol/settle/second-generation'
import { feedKeyOf } from '../../runtime/runs/targets'
import type { Client, ReplyOf } from '../../sdk/client'
import { readBundle } from '../../workflow/bundle/make-bundle'
import { parseKnown, UnknownPart } from '../../workflow/bundle/unknown-parts'
import { ownEntryOf } from '../../workflow/graph/of-node'
import { oneLine } from '../terminal/safe-console'
import type { Version } from './list-changes'

export type Deployment = ReplyOf<'getDeployment'>

export interface DeploymentSelector {
  owner: OwnerKey
  name: string
  /** Selects the deployment instead of the name. */
  id: string | undefined
  /** Whether a closed deployment of this name may be succeeded by a new one. */
  mayRecreate: boolean
}

/** The deployment to upgrade, or undefined if there is none. @throws {Fault} `deployment_ambiguous`, `not_running`, `act_foreign`. */
export async function findDeployment(
  client: Client,
  { owner, name, id, mayRecreate }: DeploymentSelector,
): Promise<Deployment | undefined> {
  if (id !== undefined) return getOwnDeployment(client, id, owner)
  const { open, closed } = await findByName(client, owner, name, 'Choose one with --deployment ID.')
  if (open) return getOwnDeployment(client, open.id, owner, { name })
  if (!closed || mayRecreate) return undefined
  throw new Fault('not_running', `The deployment “${name}” (${closed.id}) was closed.`, {
    remedy: 'Add --recreate to deploy it again. The new deployment has new feed addresses.',
  })
}

/** The owner’s open deployment of a name, and the newest closed one. @throws {Fault} `deployment_ambiguous`, with `remedy`. */
export async function findByName(client: Client, owner: OwnerKey, name: string, remedy: string) {
  const named = []
  for await (const one of client.paginate('listDeployments', { query: { owner, limit: 200 } })) if (one.name === name) named.push(one)
  const [open, ...others] = named.filter(({ status }) => status !== 'closed')
  if (open && others.length > 0)
    throw new Fault(
      'deployment_ambiguous',
      `This key owns several deployments named “${name}”: ${[open, ...others].map((one) => one.id).join(', ')}.`,
      { remedy },
    )
  return { open, closed: named.find(({ status }) => status === 'closed') }
}

/** @throws {Fault} `act_foreign`, `not_running`, `reply_unexpected`, `upgrade_needed`. */
export async function getOwnDeployment(
  client: Client,
  id: string,
  owner: OwnerKey,
  { name, mayBeClosed }: { name?: string | undefined; mayBeClosed?: boolean } = {},
): Promise<Deployment> {
  const deployment = await client.getDeployment({ params: { id } })
  if (deployment.id !== id) throw signatureMismatchFault(id)
  if (deployment.owner !== owner)
    throw new Fault('act_foreign', `The deployment belongs to ${addressOf(deployment.owner)}, and this key is ${addressOf(owner)}.`, {
      remedy: 'Use the owner’s key file, and check --key-type.',
    })
  if (deployment.status === 'closed' && !mayBeClosed)
    throw new Fault('not_running', `The deployment “${oneLine(deployment.name)}” is closed.`, {
      remedy: 'A closed deployment cannot be changed. Deploy the workflow again, without its id and with --recreate.',
    })
  // The signed name counts, so that the server cannot pass off another of the owner’s deployments as this one.
  if (name !== undefined && (await runningVersion(deployment).catch(suggestPauseById)).name !== name) throw signatureMismatchFault(id)
  return deployment
}

/** An owner may have no time for an upgrade in an emergency, and a pause by id reads no terms. */
function suggestPauseById(cause: unknown): never {
  if (!(cause instanceof UnknownPart)) throw cause
  throw new Fault(cause.code, cause.message, { remedy: `${cause.remedy} This version can still pause it by its id.`, cause })
}

/** A deployment’s verified newest version, with the key changes that decide who had to sign it. */
export type RunningVersion = Version & { signedAct: SignedAct; keyChanges: KeyChanges }

/** The newest version of a deployment. An upgrade inherits its terms, so they count only with all the signatures that they needed. @throws {Fault} */
export async function runningVersion(deployment: Deployment): Promise<RunningVersion> {
  const { id, owner, name, version, versions, bundle } = deployment
  const subject = `the deployment ${id}`
  const { data: signedAct } = parseKnown(signedActSchema, versions.find(({ n }) => n === version)?.signed, subject)
  if (!signedAct) throw signatureMismatchFault(id)
  const { data: keyChanges } = parseKnown(keyChangesSchema, deployment.keyChanges, subject)
  const act = await verifyNewestVersion(signedAct, { id, owner, keyChanges }).catch((cause: unknown) =>
    Promise.reject(signatureMismatchFault(id, cause)),
  )
  const migrated = await withTodaysBricks(readBundle(bundle, act.terms.bundleId))
  return { name: act.text?.name ?? name, bundle: migrated, terms: act.terms, signedAct, keyChanges }
}

/** Consumers will trust the printed feed addresses, so those of the second generation are derived here from the signed terms. @throws {Fault} */
export async function verifyFeedAddresses(deployment: Deployment): Promise<void> {
  const { bundle, terms } = await runningVersion(deployment)
  if (!terms.chains) return
  for (const { node, chain, address } of deployment.targets) {
    const feed = bundle.content.settlements.find((settlement) => settlement.node === node)?.feed
    const signed = terms.chains[chain]
    if (!feed) continue
    const addresses = (ownEntryOf(terms.targets, node) ?? [])
      .filter((target) => target.chain === chain)
      .map(({ contract }) =>
        contract === 'feed' && signed ? movableFeedAddress({ ...feedKeyOf(deployment.id, node, feed), ...signed }) : contract,
      )
    if (!addresses.some((one) => one.toLowerCase() === address.toLowerCase())) throw signatureMismatchFault(deployment.id)
  }
}

/** Builds the fault for a reply that contradicts a deployment’s signed actions. */
export const signatureMismatchFault = (id: string, cause?: unknown) =>
  new Fault('reply_unexpected', `The installation’s description of the deployment ${id} does not match what its owner signed.`, {
    remedy: 'Check the URL, and that this command is not older than the installation. If both are right, tell its admin.',
    cause,
  })
