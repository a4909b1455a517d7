import { deflateSync, Inflate, strFromU8, strToU8 } from 'fflate'
import * as z from 'zod'
import { GRAPH_FORMAT, GRAPH_FORMATS, type Graph, MAX_GRAPH_BYTES, type PortRef } from './graph'
import { type ParsedGraph, parseGraph } from './parse-graph'

/** The longest payload that travels inside a link; a longer graph is stored and shared by its content id. */
export const MAX_SHARE_CHARS = 2000

/** A payload starts with the number of its graph’s format, so that an older release reports a newer version instead of a damaged link. */
const versionOf = (format: Graph['format']): string => `v${GRAPH_FORMATS.indexOf(format) + 1}.`
/** The marker at the end of a disabled brick’s entry. */
const DISABLED = 1

const end = z.union([z.int().min(0), z.string()])
const compactSchema = z.tuple([
  z.string(),
  z.array(z.union([z.string(), z.tuple([z.string(), z.int()])])),
  z.array(
    z
      .tuple([z.string(), z.int().min(0), z.number(), z.number()])
      .rest(z.union([z.record(z.string(), z.json()), z.literal(DISABLED), z.string()])),
  ),
  z.array(z.string()),
  z.array(z.tuple([end, z.int().min(0), end, z.int().min(0)])),
  z.json(),
])

/**
 * Packs a graph into a link’s payload: its version and base64url of deflate-raw of the compact graph, positions rounded to whole pixels.
 * Pinned values are left out, because they may have been fetched with a secret. Returns undefined if the payload is longer than `maxChars`.
 */
export function encodeShare(graph: Graph, maxChars = MAX_SHARE_CHARS): string | undefined {
  const payload = versionOf(GRAPH_FORMAT) + toBase64Url(deflateSync(strToU8(JSON.stringify(compact(graph))), { level: 9 }))
  return payload.length <= maxChars ? payload : undefined
}

/** Unpacks a link’s payload. Codes: `newer_share`, `bad_share`, `too_large`, and those of {@link parseGraph}. */
export function decodeShare(payload: string): ParsedGraph {
  const version = GRAPH_FORMATS.map(versionOf).find((one) => payload.startsWith(one))
  if (version === undefined)
    return /^v\d+\./.test(payload)
      ? refuse(
          'newer_share',
          'The link was created by a newer version of Phat Bricks. Upgrade this installation, or ask for the workflow as a file.',
        )
      : refuse('bad_share', 'The link contains no workflow. Copy the whole link again.')
  let text: string | undefined
  try {
    text = inflate(fromBase64Url(payload.slice(version.length)))
  } catch {
    return refuse('bad_share', 'The link is damaged or truncated. Copy the whole link again.')
  }
  if (text === undefined) return refuse('too_large', 'The link unpacks to more than 1 MB, the limit for a workflow file.')
  let parsed: ReturnType<typeof compactSchema.safeParse>
  try {
    // Schema validation can also throw, if deeply nested settings overflow the stack.
    parsed = compactSchema.safeParse(JSON.parse(text))
  } catch {
    return refuse('bad_share', 'The link is damaged or truncated. Copy the whole link again.')
  }
  return parsed.success ? parseGraph(expand(parsed.data)) : refuse('bad_share', 'The link contains no workflow. Copy the whole link again.')
}

/** What a pasted share link points at: a payload inside it, or the content id of a stored graph; undefined when it is no share link. */
export function readShareLink(text: string): { kind: 'payload'; payload: string } | { kind: 'stored'; cid: string } | undefined {
  const trimmed = text.trim()
  const payload = /^(?:[a-z]+:\/\/\S*?\/s\/?)?#?(v\d+\.[A-Za-z0-9_-]*)$/.exec(trimmed)?.[1]
  if (payload) return { kind: 'payload', payload }
  const cid = /^[a-z]+:\/\/\S*?\/s\/([A-Za-z0-9]{20,80})\/?$/.exec(trimmed)?.[1]
  return cid ? { kind: 'stored', cid } : undefined
}

const refuse = (code: string, message: string): ParsedGraph => ({ ok: false, diagnostics: [{ severity: 'error', code, message }] })

type Compact = z.output<typeof compactSchema>

function compact({ name, nodes, wires, meta: { pins: _pins, samples: _samples, ...meta } }: Graph): Compact {
  const bricks = new StringTable()
  const ports = new StringTable()
  const index = new Map(nodes.map(({ id }, at) => [id, at]))
  const nodeEntries = nodes.map(({ id, brick, version, config, position, disabled, name: brickName }): Compact[2][number] => [
    id,
    bricks.add(`${version}:${brick}`),
    Math.round(position.x),
    Math.round(position.y),
    ...(Object.keys(config).length > 0 ? [config] : []),
    ...(disabled ? ([DISABLED] as const) : []),
    ...(brickName === undefined ? [] : [brickName]),
  ])
  const wireEntries = wires.map(({ from, to }): Compact[4][number] => [
    index.get(from.node) ?? from.node,
    ports.add(from.port),
    index.get(to.node) ?? to.node,
    ports.add(to.port),
  ])
  const isMetaEmpty =
    Object.keys(meta).length === 3 && meta.summary === '' && meta.tags.length === 0 && Object.keys(meta.targets).length === 0
  const kinds = bricks.items.map((item): Compact[1][number] => {
    const [version = '1', ...rest] = item.split(':')
    return version === '1' ? rest.join(':') : [rest.join(':'), Number(version)]
  })
  return [name, kinds, nodeEntries, ports.items, wireEntries, isMetaEmpty ? 0 : meta]
}

function expand([name, kinds, nodeEntries, ports, wireEntries, meta]: Compact): unknown {
  const portRef = (node: number | string, port: number): Partial<PortRef> => {
    const id = typeof node === 'string' ? node : nodeEntries[node]?.[0]
    const named = ports[port]
    return { ...(id === undefined ? {} : { node: id }), ...(named === undefined ? {} : { port: named }) }
  }
  return {
    format: GRAPH_FORMAT,
    name,
    nodes: nodeEntries.map(([id, kind, x, y, ...rest]) => {
      const entry = kinds[kind]
      const [brick, version] = Array.isArray(entry) ? entry : [entry, 1]
      const config = rest.find((part) => typeof part === 'object') ?? {}
      const brickName = rest.find((part) => typeof part === 'string')
      return {
        id,
        brick,
        version,
        config,
        position: { x, y },
        ...(brickName !== undefined && { name: brickName }),
        ...(rest.includes(DISABLED) ? { disabled: true } : {}),
      }
    }),
    wires: wireEntries.map(([from, fromPort, to, toPort]) => ({ from: portRef(from, fromPort), to: portRef(to, toPort) })),
    meta: meta === 0 ? {} : meta,
  }
}

/** A string table, which numbers strings in the order of their first use. */
class StringTable {
  readonly items: string[] = []
  private readonly indexes = new Map<string, number>()
  add(item: string): number {
    const known = this.indexes.get(item)
    if (known !== undefined) return known
    this.indexes.set(item, this.items.length)
    return this.items.push(item) - 1
  }
}

/** Inflates in small slices, so that a tiny link cannot unpack to gigabytes; undefined when it grows past the limit. */
function inflate(bytes: Uint8Array): string | undefined {
  const chunks: Uint8Array[] = []
  let size = 0
  let ended = false
  const stream = new Inflate((chunk, final) => {
    chunks.push(chunk)
    size += chunk.length
    ended ||= final
  })
  for (let at = 0; at < bytes.length && size <= MAX_GRAPH_BYTES; at += 512)
    stream.push(bytes.subarray(at, at + 512), at + 512 >= bytes.length)
  if (size > MAX_GRAPH_BYTES) return undefined
  if (!ended) throw new Error('The stream has no end.')
  const whole = new Uint8Array(size)
  let at = 0
  for (const chunk of chunks) {
    whole.set(chunk, at)
    at += chunk.length
  }
  return strFromU8(whole)
}

function toBase64Url(bytes: Uint8Array): string {
  let binary = ''
  for (const byte of bytes) binary += String.fromCharCode(byte)
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '')
}

function fromBase64Url(text: string): Uint8Array {
  return Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (char) => char.charCodeAt(0))
}
