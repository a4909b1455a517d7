import { type Graph, MAX_GRAPH_BYTES, sampleKeysOf } from '@/engine/core'
import { same } from '../versions/same'

/** The most bytes of one stored response, and of all those of a workflow. Every saved revision repeats them. */
const MAX_SAMPLE_BYTES = 64_000
const MAX_TOTAL_BYTES = 192_000

const sizeOf = (value: unknown): number => new TextEncoder().encode(JSON.stringify(value)).length

function withSamples({ meta: { samples: _, ...meta }, ...graph }: Graph, entries: readonly (readonly [string, string])[]): Graph {
  return { ...graph, meta: entries.length > 0 ? { ...meta, samples: Object.fromEntries(entries) } : meta }
}

/** Returns the response on which a source was confirmed, if the workflow stores it. `key` is a reader’s id, or `sampleKeyOf(entry)`. */
export const sampleOf = ({ meta: { samples = {} } }: Graph, key: string): string | undefined =>
  Object.hasOwn(samples, key) ? samples[key] : undefined

/**
 * Stores the response on which a source was confirmed, in place of an earlier one. `key` is a reader’s id, or `sampleKeyOf(entry)` for an
 * entry of Sources, which the graph must already have. A response that is too large is not stored.
 */
export function withSample(graph: Graph, key: string, sample: string): Graph {
  const others = Object.entries(pruneSamples(graph).meta.samples ?? {}).filter(([id]) => id !== key)
  // The database cannot store NUL or a lone surrogate.
  const text = sample.slice(0, MAX_SAMPLE_BYTES).replace(/[\0\p{Cs}]/gu, '\ufffd')
  const fits = sizeOf(text) <= Math.min(MAX_SAMPLE_BYTES, MAX_TOTAL_BYTES - sizeOf(others))
  return pruneSamples(withSamples(graph, fits ? [...others, [key, text]] : others))
}

/**
 * Drops the responses of bricks that are gone or no longer confirmed, so that a graph without confirmed sources stays readable by earlier
 * releases. It drops all of them if the graph would be too large to save.
 */
export function pruneSamples(graph: Graph): Graph {
  if (!graph.meta.samples) return graph
  const all = Object.entries(graph.meta.samples)
  const used = new Set(graph.nodes.flatMap(sampleKeysOf))
  const kept = sizeOf(graph) > MAX_GRAPH_BYTES ? [] : all.filter(([key]) => used.has(key))
  return kept.length > 0 && kept.length === all.length ? graph : withSamples(graph, kept)
}

/** Gives each source of a merged graph the response of the side whose confirmation it has. */
export function mergeSamples(merged: Graph, sides: readonly Graph[]): Graph {
  const entries = merged.nodes.flatMap(({ id, config }) => {
    const hasSame = ({ nodes }: Graph) => nodes.some((node) => node.id === id && same(node.config.confirmed, config.confirmed))
    return sampleKeysOf({ id, config }).flatMap((key) => {
      const [sample] = sides.flatMap((side) => (key !== id || hasSame(side) ? (sampleOf(side, key) ?? []) : []))
      return sample === undefined ? [] : [[key, sample] as const]
    })
  })
  return pruneSamples(withSamples(merged, entries))
}
