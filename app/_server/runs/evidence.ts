import { runParams } from '@/app/_schemas'
import { installation } from '../installation'
import { parse, type RouteContext } from '../routing/handle'

/** Downloads a run’s evidence. @throws {Fault} `run_unknown`, `no_evidence`. */
export async function downloadEvidence(_: Request, context: RouteContext): Promise<Response> {
  const { id } = parse(runParams, await context.params, 'address')
  const evidence = await installation().getEvidence(id)
  return new Response(`${JSON.stringify(evidence, null, 1)}\n`, {
    headers: {
      'content-type': 'application/json',
      'content-disposition': `attachment; filename="run-${evidence.run.number}-${id.slice(2, 10)}.evidence.json"`,
      'cache-control': 'no-store',
    },
  })
}
