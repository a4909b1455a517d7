// The parts of dry runs and brick tries that take CPU time. They run in a job process.
import { randomUUID } from 'node:crypto'
import { type DryRunResponse, type RouteReply, routes } from '@/app/_schemas'
import { canonicalJson, Fault, type HttpReply } from '@/bricks/kit'
import {
  defaultRosterSize,
  dryCommittee,
  dryRun,
  findBrickByRef,
  type LookedBack,
  lookBack,
  migrateTry,
  readTyped,
  tryBrick,
  withPastTriggerInput,
  withPinsOf,
} from '@/engine/core'
import { allowedAddresses, maskerOf, maskReply, withSecrets } from '@/engine/server'
import { catalogue } from '../catalogue'
import { statuses } from '../http/problem'
import type { JobHttp, JobNamed } from '../jobs/protocol'

const clock = { nowMs: () => Date.now() }

/** Runs a graph on a simulated committee. */
export async function performDryRun({ body, secrets }: JobNamed<'dryRun'>, http: JobHttp): Promise<DryRunResponse> {
  const { graph, committee, seed = randomUUID(), faults, sources, given, until, past } = body
  const signedIn = withSecrets(http, secrets, clock.nowMs)
  const result = await dryRun({
    graph,
    catalogue,
    members: dryCommittee(seed, committee),
    rosterSize: defaultRosterSize,
    seed,
    faults,
    allowedHosts: allowedAddresses(),
    sources,
    given: withPinsOf(
      graph,
      past ? await withPastTriggerInput(given, { graph, catalogue, http, past }).catch(rethrowAsPastMissing) : given,
    ),
    ...(until === undefined ? {} : { until }),
    httpOf: () => signedIn,
    clock,
    tick: () => performance.now(),
  })
  return routes.dryRun.reply.parse(result)
}

/** Searches the trigger’s chain for a past occurrence, such as an event, to use as a dry run’s input. */
export const performFindPast = async ({ body }: JobNamed<'findPast'>, http: JobHttp): Promise<LookedBack> =>
  routes.findPast.reply.parse(await lookBack({ ...body, catalogue, http }).catch(rethrowAsPastMissing))

/** Runs one brick by itself. */
export async function performTryBrick(job: JobNamed<'tryBrick'>, http: JobHttp): Promise<RouteReply<typeof routes.tryBrick>> {
  const { inputs, types } = job.body
  const named = findBrickByRef(catalogue, job.brick, 'brick_unknown')
  const { brick } = named
  const [typed = {}] = inputs
  const { config: alone } = migrateTry(named, job.body.config, { typed })
  const { config, changes } = migrateTry(named, job.body.config, {
    inputs: readTyped(brick, alone, typed, types),
    types: types ?? {},
    typed,
  })
  const given = inputs.map((each) => readTyped(brick, config, each, types))
  const result = await tryBrick({ brick, config, changes, inputs: given, types, nowMs: clock.nowMs(), http, secrets: job.secrets })
  return routes.tryBrick.reply.parse(JSON.parse(canonicalJson(result)))
}

/** Masks the secrets in a reply that the web process received for a dry run in a browser. */
export const performMaskReply = async ({ request, reply, secrets }: JobNamed<'maskReply'>): Promise<HttpReply> =>
  maskReply(reply, request, maskerOf(request, secrets))

/**
 * Rethrows a fault that has no HTTP status as `past_missing`. An RPC error, or a reply that does not match the trigger’s signature, is not
 * a server bug and must not become a 500.
 */
function rethrowAsPastMissing(error: unknown): never {
  if (!(error instanceof Fault) || statuses[error.code] !== undefined) throw error
  throw new Fault('past_missing', error.message, { remedy: error.remedy, retry: error.retry, cause: error })
}
