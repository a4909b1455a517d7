import * as z from 'zod'
import type { Graph, ProposalDetails } from '@/app/_schemas'
import { compile, makeBundle, rehearsalSchema } from '@/engine/core'
import type { ProposalView } from '@/engine/server'
import { isWithheld } from '../access/withheld'
import { catalogue } from '../catalogue'
import { problemOf } from '../http/problem'
import { installation } from '../installation'
import { JOB_TIMEOUT_MS, runJob } from '../jobs/run-job'

type Shown = Pick<ProposalDetails, 'rehearsal' | 'noRehearsal'>

const storedSchema = z.union([
  z.object({ rehearsal: rehearsalSchema }),
  z.object({ reason: z.string() }),
  z.object({ startedMs: z.number() }),
])
type Stored = z.output<typeof storedSchema>

const AGAIN = 'For a new rehearsal, the owner can withdraw this proposal and propose the change again.'

const save = (id: string, stored: Stored) => installation().saveProposalRehearsal(id, JSON.stringify(stored))

async function load(id: string): Promise<Stored | null> {
  const text = await installation().getProposalRehearsal(id)
  return text === null ? null : storedSchema.parse(JSON.parse(text))
}

const isRunning = (stored: Stored | null) =>
  stored !== null && 'startedMs' in stored && Date.now() - stored.startedMs < JOB_TIMEOUT_MS + 10_000

/** Starts the rehearsal of a proposed upgrade in the background, unless it has one. Only a proposer’s request calls this. */
export async function startRehearsal({ id, deployment, signed: { act } }: ProposalView, graph: Graph, request: Request): Promise<void> {
  const stored = await load(id)
  if (act.action !== 'upgrade' || isRunning(stored) || (stored && 'rehearsal' in stored)) return
  // A new version can output any field of the recorded responses.
  if (await isWithheld(request, `deployment:${deployment}`))
    return save(id, { reason: 'The deployment uses secrets, and its proposer was not signed in as its owner or as an admin.' })
  const { compiled } = compile(graph, catalogue, { deploying: true })
  if (!compiled || makeBundle(compiled).id !== act.terms.bundleId)
    return save(id, { reason: 'The proposal keeps the running bundle, which this release no longer compiles from the workflow.' })
  const { targets, committee, validityMs, chains, stateFrom, carriesState } = act.terms
  const body = {
    graph,
    targets,
    committee,
    validityMs,
    ...(chains && { chains }),
    ...(stateFrom !== undefined && { stateFrom }),
    ...(carriesState && { carriesState }),
  }
  await save(id, { startedMs: Date.now() })
  void runJob({ name: 'rehearsal', deployment, body }, { lane: 'rehearsal' })
    .then(async (reply) => save(id, { rehearsal: rehearsalSchema.parse(await reply.json()) }))
    .catch((error: unknown) => save(id, { reason: `The rehearsal failed with the error ${problemOf(error).code}. ${AGAIN}` }))
    // If nothing can be stored, the rehearsal shows as interrupted once its time is over.
    .catch(problemOf)
}

/** Returns the stored rehearsal of a proposed upgrade as the caller may see it, or why there is none. */
export async function viewRehearsal({ id, deployment }: ProposalView, request: Request): Promise<Shown> {
  const none = (reason: string, isPending = false): Shown => ({ rehearsal: null, noRehearsal: { isPending, reason } })
  const stored = await load(id)
  if (isRunning(stored)) return none('The rehearsal is still running.', true)
  if (!stored || 'startedMs' in stored) return none(`The rehearsal was interrupted. ${AGAIN}`)
  if ('reason' in stored) return none(stored.reason)
  if (!(await isWithheld(request, `deployment:${deployment}`))) return { rehearsal: stored.rehearsal, noRehearsal: null }
  const { same, different, cannotTell } = stored.rehearsal.counts
  return none(
    `The deployment uses secrets, so only its owner and admins can see the rehearsed runs. Unchanged: ${same}. Different: ${different}. Cannot tell: ${cannotTell}.`,
  )
}
