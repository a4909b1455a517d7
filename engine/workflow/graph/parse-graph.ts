import { Fault, readPlainJson, TextFault, type TextPosition, textOfBytes } from '../../../bricks/kit'
import { describeFileIssue } from './describe-file-issue'
import type { Diagnostic } from './diagnostic'
import { GRAPH_FORMAT, GRAPH_FORMATS, type Graph, graphSchema, MAX_GRAPH_BYTES, MAX_NODES, withReusables } from './graph'
import { looksLikeJob } from './looks-like-job'

/** A parsed graph, or why the input is not one. `warnings` list what was lost in parsing, and `place` is the position of a syntax error. */
export type ParsedGraph =
  | { ok: true; graph: Graph; warnings?: Diagnostic[] }
  | { ok: false; diagnostics: Diagnostic[]; place?: TextPosition }

const refuse = (code: string, message: string): ParsedGraph => ({ ok: false, diagnostics: [{ severity: 'error', code, message }] })

const JOB_SPEC_MESSAGE =
  'This looks like another product’s job, not a workflow file. To convert it, drop it on the list of workflows, or use “phat draft FILE” or POST drafts.'
const TOO_DEEP = 'The settings of a brick are nested too deeply. Use fewer levels.'

/** Parses the bytes of a graph file. Codes: `not_text`, and those of {@link parseGraphText}. */
export function parseGraphFile(bytes: Uint8Array): ParsedGraph {
  try {
    return parseGraphText(textOfBytes(bytes))
  } catch (error) {
    return refuseText(error)
  }
}

/**
 * Parses a graph from saved or pasted JSON, which may be surrounded by other text. Codes: `too_large`, `not_json`, and those of {@link
 * parseGraph}.
 */
export function parseGraphText(text: string): ParsedGraph {
  const parsed = parseWhole(text)
  if (!parsed.ok && parsed.diagnostics[0]?.code !== 'too_large' && looksLikeJob(text)) return refuse('not_a_graph', JOB_SPEC_MESSAGE)
  if (parsed.ok || parsed.diagnostics[0]?.code !== 'not_json' || !text.includes('phat.graph/')) return parsed
  const from = text.indexOf('{')
  // The leading text is replaced with spaces, so that line and column numbers stay correct.
  const within = parseWhole(text.slice(0, from).replace(/[^\r\n]/g, ' ') + text.slice(from, text.lastIndexOf('}') + 1))
  return within.ok || /^\s*\p{L}/u.test(text) ? within : parsed
}

function parseWhole(text: string): ParsedGraph {
  if (text.length > MAX_GRAPH_BYTES || new TextEncoder().encode(text).length > MAX_GRAPH_BYTES)
    return refuse('too_large', 'The file is larger than 1 MB, the limit for a workflow file.')
  try {
    const { value, losses } = readPlainJson(text)
    const parsed = parseGraph(value)
    if (!parsed.ok || losses.length === 0) return parsed
    return {
      ...parsed,
      warnings: losses.map((loss) => ({ severity: 'warning', code: loss.code, message: `${loss.message} ${loss.remedy}` })),
    }
  } catch (error) {
    return refuseText(error)
  }
}

function refuseText(error: unknown): ParsedGraph {
  if (!(error instanceof Fault)) throw error
  if (error.code === 'too_deep') return refuse('bad_graph', TOO_DEEP)
  const diagnostics: Diagnostic[] = [{ severity: 'error', code: error.code, message: `${error.message} ${error.remedy}` }]
  return error instanceof TextFault ? { ok: false, diagnostics, place: error.place } : { ok: false, diagnostics }
}

/** Reads a graph from unknown JSON. Codes: `newer_format`, `not_a_graph`, `too_many_nodes`, `bad_graph`, `duplicate_node`. */
export function parseGraph(value: unknown): ParsedGraph {
  const format = typeof value === 'object' && value !== null && 'format' in value ? value.format : undefined
  if (format === undefined && hasJobShape(value)) return refuse('not_a_graph', JOB_SPEC_MESSAGE)
  if (typeof format !== 'string' || !format.startsWith('phat.graph/'))
    return refuse('not_a_graph', `This is not a Phat Bricks workflow file: its “format” is not ${GRAPH_FORMAT}.`)
  if (!GRAPH_FORMATS.some((known) => known === format))
    return refuse(
      'newer_format',
      `The workflow file has format ${format}, but this version reads ${GRAPH_FORMATS[0]} to ${GRAPH_FORMAT}. Upgrade Phat Bricks.`,
    )
  const nodes = 'nodes' in Object(value) ? (value as { nodes: unknown }).nodes : undefined
  if (Array.isArray(nodes) && nodes.length > MAX_NODES)
    return refuse('too_many_nodes', `The workflow has ${nodes.length} bricks, and the limit is ${MAX_NODES}.`)
  const parsed = readSchema(value)
  if (!parsed) return refuse('bad_graph', TOO_DEEP)
  if (!parsed.success)
    return {
      ok: false,
      diagnostics: parsed.error.issues.slice(0, 20).map((issue) => ({
        severity: 'error',
        code: 'bad_graph',
        path: issue.path.join('.'),
        message: describeFileIssue(issue, graphSchema, value, 'the file'),
      })),
    }
  const seen = new Set<string>()
  for (const { id } of parsed.data.nodes) {
    if (seen.has(id)) return refuse('duplicate_node', `Two bricks have the id “${id}”. Rename one of them.`)
    seen.add(id)
  }
  return { ok: true, graph: withReusables(parsed.data) }
}

function hasJobShape(value: unknown): boolean {
  if (typeof value === 'string') return looksLikeJob(value)
  const has = (part: unknown, keys: string[]) => keys.some((key) => key in Object(part))
  return Array.isArray(value) ? value.some((part) => has(part, ['z', 'tasks'])) : has(value, ['tasks', 'jobs', 'connections'])
}

/** Returns undefined if the value is nested so deeply that parsing overflows the stack. */
function readSchema(value: unknown) {
  try {
    return graphSchema.safeParse(value)
  } catch (error) {
    if (error instanceof RangeError) return undefined
    throw error
  }
}
