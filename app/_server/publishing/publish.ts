// Whoever sets the store decides where evidence goes, so every change needs a session that covers publishing.
import { uploadWarning } from '@/app/_format/plain-http'
import { requireOwner, requireOwnerOfPublishing } from '../access/owner-session'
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
  const store = await installation().putPublishingStore(await requireOwnerOfPublishing(request), body)
  const [warning] = Object.entries(body).flatMap(([setting, value]) => uploadWarning(setting, value) ?? [])
  return { ...store, warning }
}

/** Removes the signed-in owner’s store. */
export async function deletePublishingStore(_: unknown, request: Request): Reply<'deletePublishingStore'> {
  return { deleted: await installation().deletePublishingStore(await requireOwnerOfPublishing(request)) }
}

/** Queues the evidence of one of the signed-in owner’s runs. */
export async function publishEvidence({ params }: Call<'publishEvidence'>, request: Request): Reply<'publishEvidence'> {
  await installation().publishEvidence(await requireOwnerOfPublishing(request), params.id)
  return listRunPublications({ params })
}

/** Queues the bundle of one of the signed-in owner’s deployments. */
export async function publishBundle({ params, body }: Call<'publishBundle'>, request: Request): Reply<'publishBundle'> {
  await installation().publishBundle(await requireOwnerOfPublishing(request), params.id, body.version)
  return getPublishing({ params })
}

/** Sets whether one of the signed-in owner’s deployments publishes the evidence of every run. */
export async function setAutoPublish({ params, body }: Call<'setAutoPublish'>, request: Request): Reply<'setAutoPublish'> {
  await installation().setAutoPublish(await requireOwnerOfPublishing(request), params.id, body.everyRun)
  return getPublishing({ params })
}

/** Restarts the failed publications of one of the signed-in owner’s deployments. */
export async function retryPublications({ params }: Call<'retryPublications'>, request: Request): Reply<'retryPublications'> {
  return { count: await installation().retryPublications(await requireOwnerOfPublishing(request), params.id) }
}

/** Discards the queued publications of one of the signed-in owner’s deployments. */
export async function discardPublications({ params }: Call<'discardPublications'>, request: Request): Reply<'discardPublications'> {
  return { count: await installation().discardPublications(await requireOwnerOfPublishing(request), params.id) }
}
