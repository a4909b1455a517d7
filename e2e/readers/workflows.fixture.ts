import type { Json, Reply } from '../../engine/sdk'

/** A brick, its version and its settings. */
export type Step = readonly [brick: string, version: number, config?: Record<string, unknown>]

const INPUTS: Record<string, string> = { 'json-select': 'json', 'http-fetch': 'run', graphql: 'run' }

function outputOf([brick, , config]: Step): string {
  if (brick === 'http-fetch') return config?.expect === 'text' ? 'text' : 'body'
  return { manual: 'run', graphql: 'data' }[brick] ?? 'value'
}

/** Wires steps into a chain from a manual trigger to a feed. Their ids are `s1`, `s2` and so on, and `agree` has the result. */
export function chainOf(steps: readonly Step[]): Json {
  const all: Step[] = [['manual', 1], ...steps, ['median', 1], ['feed-write', 1, { decimals: 4 }]]
  const idOf = (at: number) => (at === all.length - 2 ? 'agree' : `s${at}`)
  return JSON.parse(
    JSON.stringify({
      format: 'phat.graph/1',
      name: 'Reader',
      nodes: all.map(([brick, version, config = {}], at) => ({ id: idOf(at), brick, version, config, position: { x: 280 * at, y: 0 } })),
      wires: all.slice(0, -1).map((step, at) => ({
        from: { node: idOf(at), port: outputOf(step) },
        to: { node: idOf(at + 1), port: INPUTS[all[at + 1]?.[0] ?? ''] ?? 'value' },
      })),
      meta: { summary: '', tags: [], targets: {} },
    }),
  )
}

export const SOURCE_URL = 'https://data.example.com/report'
export const FETCH_TEXT: Step = ['http-fetch', 7, { url: SOURCE_URL, expect: 'text', retries: 0 }]
export const FETCH_JSON: Step = ['http-fetch', 7, { url: SOURCE_URL, retries: 0, partialList: 'accept' }]
export const list = (operation: string): Step => ['list', 2, { operation, fillValues: 'keep' }]

/** Returns the options of a dry run that answers each request with the next reply, and repeats the last. */
export function replying(replies: readonly Reply[]) {
  let requests = 0
  return { committee: 1, nowMs: 1_795_357_920_000, replies: () => replies[Math.min(requests++, replies.length - 1)] }
}
