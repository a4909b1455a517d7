import { Fault, isLosslessNumber, type Json, pathText } from '@/bricks/kit'
import { findBrick, type PortRef } from '@/engine/core'
import { findFieldReader, openResponse } from '@/engine/workflow/source'
import { reaches } from '../edit/compatible'
import type { EditorStore } from '../state/store'
import { fetchedResponsesOf } from './fetched-responses'
import type { ResponseField } from './response-field'
import { currentRunOf, responseOf } from './use-response'

/** A field of a received response that is no value yet. */
export interface FieldChoice {
  field: ResponseField
  path: string
  /** What the field holds now. */
  value: string
}

/** A menu is no place to search a large response, and each listed field takes one more parse of it. */
const MAX_FIELDS = 40
const MAX_TEXT_LENGTH = 50_000

/** The texts that can become a value of each type. */
const PATTERNS: Readonly<Record<string, RegExp>> = {
  decimal: /^-?\d+(\.\d+)?(e[+-]?\d+)?$/i,
  bool: /^(true|false)$/,
  'address(evm)': /^0x[\da-f]{40}$/i,
  'bytes(32)': /^0x[\da-f]{64}$/i,
  text: /./,
  any: /./,
}

/** Lists the scalar fields of the responses received so far that may fit an input. */
export function fieldChoices(store: EditorStore, input: PortRef): FieldChoice[] {
  const state = store.getState()
  const graph = state.history.present
  const accepts = state.compiled.views[input.node]?.inputs[input.port]?.accepts ?? []
  const nowMs = Date.now()
  return graph.nodes.flatMap((node) => {
    const ports = findBrick(state.catalogue, node.brick, node.version)?.editor?.document
    if (!ports || node.disabled || node.id === input.node || reaches(graph, input.node, node.id)) return []
    const response = responseOf(node, ports, fetchedResponsesOf(store).getState()[node.id], currentRunOf(state, node.id), state.dry.seenBy)
    if (response.state !== 'received' || response.text.length > MAX_TEXT_LENGTH) return []
    const { text } = response
    return scalarsOf(treeOf(text, nowMs), [])
      .filter(({ value }) => accepts.some((type) => PATTERNS[type]?.test(value)))
      .slice(0, MAX_FIELDS)
      .filter(({ location }) => !findFieldReader(graph, node.id, text, location, nowMs))
      .map(({ location, value }) => ({
        field: { node: node.id, ports, text, location },
        path: pathText(location).replace(/^\$\.?(?=.)/, ''),
        value,
      }))
  })
}

function treeOf(text: string, nowMs: number): Json {
  try {
    return openResponse(text, {}, { nowMs }).source.tree
  } catch (error) {
    if (error instanceof Fault) return null
    throw error
  }
}

function scalarsOf(tree: Json, location: ResponseField['location']): { location: ResponseField['location']; value: string }[] {
  if (tree === null) return []
  if (isLosslessNumber(tree) || typeof tree !== 'object') return [{ location, value: String(tree) }]
  if (Array.isArray(tree)) return tree.flatMap((item, index) => scalarsOf(item, [...location, index]))
  return Object.entries(tree).flatMap(([key, item]) => scalarsOf(item, [...location, key]))
}
