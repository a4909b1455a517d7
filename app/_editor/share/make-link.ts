import { encodeShare, type Graph, readShareLink } from '@/engine/core'
import { callApi, routes } from '../../_client/api'
import { atBase } from '../../_ui/base-path'
import { asBrickFile } from '../custom/library/as-brick-file'

/** A link to a graph; `stored` when this installation keeps the graph because it is too long for a link. */
export interface ShareLink {
  url: string
  stored: boolean
}

/** Makes a link that opens a copy of a graph. @throws {ProblemError} when it has to be stored and cannot. */
export async function makeLink(graph: Graph, origin: string): Promise<ShareLink> {
  const payload = encodeShare(graph)
  if (payload !== undefined) return { url: `${origin}${atBase('/s')}#${payload}`, stored: false }
  const { cid } = await callApi(routes.shareGraph, { body: { graph } })
  return { url: `${origin}${atBase('/s')}/${cid}`, stored: true }
}

/**
 * Returns the path of the page that previews an imported brick file. `text` is the file or link that `graph` was read from. Returns
 * undefined for a workflow, and for a file that is too large for a link, because importing must not store a share.
 */
export function brickPreviewPath(graph: Graph, text: string): string | undefined {
  const file = asBrickFile(graph)
  const link = readShareLink(text)
  if (file && link?.kind === 'stored') return `/s/${link.cid}`
  const payload = file && encodeShare(file)
  return payload === undefined ? undefined : `/s#${payload}`
}
