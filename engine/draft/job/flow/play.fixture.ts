import { bricks } from '../../../../bricks'
import type { HttpRequest } from '../../../../bricks/kit'
import { compile } from '../../../compile/compile'
import { catalogueOf } from '../../../compile/resolve'
import { dryCommittee } from '../../../dry-run/dry-committee'
import { dryRun } from '../../../dry-run/dry-run'
import { graphSchema } from '../../../graph/graph'
import type { Answers } from '../../draft'
import { draftJob } from '..'

const NOW = 1_795_357_920_000
const catalogue = catalogueOf(bricks)
const members = dryCommittee('flows', 4)

/** Drafts a flow, and throws unless its graph compiles. */
export function drafted(flow: unknown, answers: Answers = {}) {
  const draft = draftJob(JSON.stringify(flow), { catalogue, answers })
  const graph = graphSchema.parse(draft.graph)
  const errors = compile(graph, catalogue).diagnostics.filter(({ severity }) => severity === 'error')
  if (errors.length > 0) throw new Error(JSON.stringify(errors))
  return {
    ...draft,
    graph,
    bricks: graph.nodes.map(({ brick }) => brick),
    configOf: (brick: string) => graph.nodes.find((node) => node.brick === brick)?.config,
    whyNot: (name: string) => draft.notConverted.find(({ what }) => what.startsWith(name))?.why,
  }
}

/** A dry run: what its effects would send, and what was asked. `answer` gives a reply’s JSON, or a number for its status. */
export async function play(
  { graph }: ReturnType<typeof drafted>,
  answer: (url: string, worker: string) => unknown = () => ({}),
  sample = '{}',
) {
  const asked: HttpRequest[] = []
  const result = await dryRun({
    graph: {
      ...graph,
      nodes: graph.nodes.map((node) => (node.brick === 'webhook' ? { ...node, config: { ...node.config, sample } } : node)),
    },
    catalogue,
    members,
    rosterSize: 100,
    seed: 'flows',
    httpOf: (worker) => ({
      async request(request) {
        asked.push(request)
        const body = answer(request.url, worker)
        return { status: typeof body === 'number' ? body : 200, headers: {}, receivedAtMs: NOW, body: JSON.stringify(body) }
      },
    }),
    clock: { nowMs: () => NOW },
    tick: () => 0,
  })
  const told = graph.nodes.flatMap(({ id }) => /once it is agreed(?:: “?(.*?)”?)?$/s.exec(result.steps[id]?.reason ?? '')?.slice(1) ?? [])
  return { told, asked, result }
}
