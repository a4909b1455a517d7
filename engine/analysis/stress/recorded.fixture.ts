import { compile } from '../../workflow/compile/compile'
import type { Graph } from '../../workflow/graph/graph'
import { findTargets } from './plan-cases'
import { type Answer, createRunner } from './runner'
import { groupSources, recordReplies, replay, type Scenario } from './sources'
import { catalogue, graphOf, NOW_MS, type Nodes } from './stress.fixture'

/** A feed of one source for each letter, behind a guard. */
export function feedOf(hosts: string, guard: Nodes[string] = ['bound']) {
  const confirmed = { value: { path: '$.price', as: 'decimal', type: 'text' } }
  const sources = [...hosts].map((name) => ({ name, request: { url: `https://${name}.example/p` }, confirmed }))
  return graphOf(
    { read: ['sources', { sources }], agree: ['median'], guard, feed: ['feed-write'] },
    `trigger.run>read.run read.value>agree.value agree.value>guard.value guard.value>feed.value${guard[0] === 'deviation' ? ' guard.pass>feed.run' : ''}`,
  )
}

/** Answers every request with this price. */
export const answering = (price: string) => async () => ({ status: 200, headers: {}, body: `{"price":"${price}"}`, receivedAtMs: NOW_MS })

export function runnerOf(graph: Graph) {
  const { compiled, diagnostics } = compile(graph, catalogue)
  if (!compiled) throw new Error(`The test’s graph does not compile: ${JSON.stringify(diagnostics)}`)
  return createRunner(graph, compiled, { catalogue, nowMs: NOW_MS, given: {} })
}

/** Prepares the moves without the corruptions of a whole stress test. */
export async function recorded(graph: Graph, send: Answer = answering('80.00')) {
  const runner = runnerOf(graph)
  const { replies } = await recordReplies(runner, send)
  const run = (scenario: Scenario) => runner.run(replay(replies, scenario))
  const { targets } = await findTargets(groupSources(replies, runner, catalogue), run, { limit: 999, nowMs: NOW_MS, readersOf: () => [] })
  return [runner, replies, targets] as const
}
