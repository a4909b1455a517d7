import type { RouteCall, RouteReply, routes } from '@/app/_schemas'
import { canonicalJson, Fault } from '@/bricks/kit'
import { contentId, withoutPins } from '@/engine/core'
import { database } from '../database'
import { readStoredGraph } from '../stored-graph'

/**
 * Stores a graph under its content id, so that equal graphs are stored once. Pinned values are removed, because they may have been fetched
 * with a secret.
 */
export async function shareGraph({ body }: RouteCall<typeof routes.shareGraph>): Promise<RouteReply<typeof routes.shareGraph>> {
  const graph = withoutPins(body.graph)
  const cid = contentId(canonicalJson(graph))
  await database().sharedGraph.createMany({ data: [{ cid, graph, createdMs: Date.now() }], skipDuplicates: true })
  return { cid, path: `/s/${cid}` }
}

/** Returns a shared graph. @throws {Fault} `share_unknown`. */
export async function getShare({ params: { cid } }: RouteCall<typeof routes.getShare>): Promise<RouteReply<typeof routes.getShare>> {
  const row = await database().sharedGraph.findUnique({ where: { cid } })
  if (row) return { cid, graph: readStoredGraph(row.graph), createdMs: Number(row.createdMs) }
  throw new Fault('share_unknown', `The shared workflow ${cid} was not found.`, {
    remedy:
      'Short links work only on the installation that created them. Ask the sender for the workflow file, or for a link to that installation.',
  })
}
