import { type Graph, parseGraphText } from '@/engine/core'

/** Parses the text of a graph from a file or a row. @throws {Error} with the parser’s messages. */
export function parseStoredGraph(text: string): Graph {
  const parsed = parseGraphText(text)
  if (!parsed.ok) throw new Error(parsed.diagnostics.map(({ message }) => message).join(' '))
  return parsed.graph
}
