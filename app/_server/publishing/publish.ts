// Whoever sets the store decides where evidence goes, so every change needs a session that covers runs, not only secrets.
import { requireOwner, requireOwnerOfRuns } from '../access/owner-session'
import type { Call, Reply } from '../http/use-case'
import { installation } from '../installation'
import { getPublishing, listRunPublications } from './publications'

/** Returns the signed-in owner’s store, without its keys. */
export async function getPublishingStore(_: unknown, request: Request): Reply<'getPublishingStore'> {
  const owner = await requireOwner(request)
  return { owner, store: await installation().viewPublishingStore(owner) }
}

/** Sets or replaces the signed-in owner’s store. */
export async function putPublishingStore({ body }: Call<'putPublishingStore'>, request: Request): Reply<'putPublishingStore'> {
  return installation().putPublishingStore(await requireOwnerOfRuns(request), body)
}

/** Removes the signed-in owner’s store. */
export async function deletePublishingStore(_: unknown, request: Request): Reply<'deletePublishingStore'> {
  return { deleted: await installation().deletePublishingStore(await requireOwnerOfRuns(request)) }
}

/** Queues the evidence of one of the signed-in owner’s runs. */
export async function publishEvidence({ params }: Call<'publishEvidence'>, request: Request): Reply<'publishEvidence'> {
  await installation().publishEvidence(await requireOwnerOfRuns(request), params.id)
  return listRunPublications({ params })
}

/** Queues the bundle of one of the signed-in owner’s deployments. */
export async function publishBundle({ params, body }: Call<'publishBundle'>, request: Request): Reply<'publishBundle'> {
  await installation().publishBundle(await requireOwnerOfRuns(request), params.id, body.version)
  return getPublishing({ params })
}

/** Sets whether one of the signed-in owner’s deployments publishes the evidence of every run. */
export async function setAutoPublish({ params, body }: Call<'setAutoPublish'>, request: Request): Reply<'setAutoPublish'> {
  await installation().setAutoPublish(await requireOwnerOfRuns(request), params.id, body.everyRun)
  return getPublishing({ params })
}

/** Restarts the failed publications of one of the signed-in owner’s deployments. */
export async function retryPublications({ params }: Call<'retryPublications'>, request: Request): Reply<'retryPublications'> {
  return { count: await installation().retryPublications(await requireOwnerOfRuns(request), params.id) }
}

/** Discards the queued publications of one of the signed-in owner’s deployments. */
export async function discardPublications({ params }: Call<'discardPublications'>, request: Request): Reply<'discardPublications'> {
  return { count: await installation().discardPublications(await requireOwnerOfRuns(request), params.id) }
}
