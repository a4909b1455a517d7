import { createStore, type StoreApi } from 'zustand/vanilla'
import type { GraphNode } from '@/engine/core'
import { type Reply, sendRequest } from '../source/request/fetch-response'
import type { EditorStore } from '../state/store'

/** The last request that the user has sent from a brick’s form. It has no `reply` while it is under way. */
export interface FetchedResponse {
  key: string
  atMs: number
  reply?: Reply
  controller: AbortController
}

type Responses = StoreApi<Readonly<Record<string, FetchedResponse>>>

/** The settings that do not change what a source answers. */
const TRANSPORT_SETTINGS = ['timeoutMs', 'retries', 'backoffMs', 'maxBytes', 'expect']

const responsesByEditor = new WeakMap<EditorStore, Responses>()

/** Returns an editor’s fetched responses, by the ids of their bricks. They outlast the selection, but are never saved. */
export function fetchedResponsesOf(editor: EditorStore): Responses {
  const responses = responsesByEditor.get(editor) ?? createStore(() => ({}))
  responsesByEditor.set(editor, responses)
  return responses
}

/** Identifies the request of a brick. A response belongs to a brick only while this is unchanged. */
export const requestKeyOf = ({ brick, config }: GraphNode): string =>
  JSON.stringify([
    brick,
    Object.entries(config)
      .filter(([name]) => !TRANSPORT_SETTINGS.includes(name))
      .sort(),
  ])

/** Sends a brick’s request once, in place of an earlier one. The same request is not repeated while it is under way. */
export async function fetchFromBrick(editor: EditorStore, node: GraphNode, settings: GraphNode['config']): Promise<void> {
  const responses = fetchedResponsesOf(editor)
  const key = requestKeyOf(node)
  const earlier = responses.getState()[node.id]
  if (earlier?.key === key && !earlier.reply) return
  earlier?.controller.abort()
  const started = { key, atMs: Date.now(), controller: new AbortController() }
  responses.setState({ [node.id]: started })
  const reply = await sendRequest(`${node.brick}@${node.version}`, settings, started.controller.signal)
  if (!started.controller.signal.aborted) responses.setState({ [node.id]: { ...started, reply } })
}
