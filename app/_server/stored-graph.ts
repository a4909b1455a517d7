import { type Graph, graphSchema, migrateGraph, parseGraphText } from '@/engine/core'
import { catalogue } from './catalogue'

/** Reads the graph of a row, in today’s format and with today’s brick versions. The row itself is never rewritten. */
export const readStoredGraph = (value: unknown): Graph => migrateGraph(graphSchema.parse(value), catalogue)

/** Parses the text of a graph from a file or a row. @throws {Error} with the parser’s messages. */
export function parseStoredGraph(text: string): Graph {
  const parsed = parseGraphText(text)
  if (!parsed.ok) throw new Error(parsed.diagnostics.map(({ message }) => message).join(' '))
  return parsed.graph
}
