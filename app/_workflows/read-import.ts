import { brickOfFile, decodeShare, encodeShare, type Graph, type ParsedGraph, parseGraphText, readShareLink } from '@/engine/core'
import { callApi, routes } from '../_client/api'
import { workflowTexts } from './texts'

export { readTextFile } from '../_client/read-text-file'

/** What pasted text is: a graph (or why not), or the content id of one that the server keeps. */
export type Import = { kind: 'graph'; parsed: ParsedGraph } | { kind: 'stored'; cid: string }

/** Reads pasted text: a share link of any origin, or the text of a graph file, also within other words. */
export function readImport(text: string): Import {
  const link = readShareLink(text)
  if (link?.kind === 'stored') return { kind: 'stored', cid: link.cid }
  if (link) return { kind: 'graph', parsed: decodeShare(link.payload) }
  if (text.includes('{')) return { kind: 'graph', parsed: parseGraphText(text) }
  const message = workflowTexts.import.neither
  return { kind: 'graph', parsed: { ok: false, diagnostics: [{ severity: 'error', code: 'not_json', message }] } }
}

/** The path of a brick file’s share preview, which shows what the brick reaches before it is added. Undefined for any other graph. */
export async function brickPreviewPath(graph: Graph): Promise<string | undefined> {
  if (!brickOfFile(graph)) return undefined
  const payload = encodeShare(graph)
  return payload === undefined ? `/s/${(await callApi(routes.shareGraph, { body: { graph } })).cid}` : `/s#${payload}`
}
