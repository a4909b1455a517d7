import { runEndSchema } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { chainDefaultOf } from '@/bricks/kit/chains/chain-finality'
import { hexSchema } from '@/bricks/kit/chains/hex'
import {
  generationOf,
  lastingTermsOf,
  loadBundle,
  MAX_RECORDING_BYTES,
  REHEARSED_RUNS,
  type Rehearsal,
  rehearsalSchema,
  rehearse,
} from '@/engine/core'
import { resolveTargets } from '@/engine/server'
import { bundleToDeploy } from '../bundles/compile'
import { catalogue } from '../catalogue'
import { database } from '../database'
import { findDeployment, newestVersionOf } from '../deployments/deployments'
import { installation } from '../installation'
import type { JobNamed } from '../jobs/protocol'
import { hasRecordingOver } from '../runs/run-size'

/**
 * Rehearses an upgrade; runs in a job process.
 * @throws {Fault} `deployment_unknown`, `does_not_compile`, `act_unfit`, and those of `resolveTargets`.
 */
export async function performRehearsal({ deployment, body: { graph, ...given } }: JobNamed<'rehearsal'>): Promise<Rehearsal> {
  const db = database()
  const engine = installation()
  const { n, text, act } = newestVersionOf(await findDeployment(db, deployment))
  const currentTerms = lastingTermsOf(act.terms)
  const { targets = currentTerms.targets, committee = currentTerms.committee, validityMs = currentTerms.validityMs, ...optional } = given
  const terms = { ...currentTerms, ...optional, targets, committee, validityMs }
  if (generationOf(terms) !== generationOf(currentTerms))
    throw new Fault('act_unfit', 'The deployment uses the first generation of contracts, and a new version cannot change that.', {
      remedy: 'Remove chains, or create a new deployment.',
    })
  const bundle = bundleToDeploy(graph)
  // Targets that cannot be resolved are refused even if the deployment has no runs.
  resolveTargets(bundle.content, terms, deployment, engine.chains)
  const versions = { running: { number: n, bundle: loadBundle(text, catalogue), terms: act.terms }, next: { bundle, terms } }
  const rehearsal = await rehearse({
    ...versions,
    catalogue,
    runs: await listFinishedRuns(deployment),
    load: async ({ id }) => ((await hasRecordingOver(db, id, MAX_RECORDING_BYTES)) ? 'too_large' : engine.getRecordedRun(id)),
    targetsFor: ({ accounts }, name) =>
      resolveTargets(versions[name].bundle.content, versions[name].terms, deployment, engine.chains, {}, accounts),
    finalityOf: (chain) => chainDefaultOf(engine.chains.get(chain)?.settings),
    tick: () => performance.now(),
  })
  return rehearsalSchema.parse(rehearsal)
}

const runIdSchema = hexSchema(32)

async function listFinishedRuns(deploymentId: string) {
  const rows = await database().run.findMany({
    where: { deploymentId, status: { in: runEndSchema.options } },
    select: { id: true, number: true, version: true, dueMs: true, status: true },
    orderBy: { number: 'desc' },
    take: REHEARSED_RUNS,
  })
  return rows.map(({ id, dueMs, status, ...row }) => ({
    ...row,
    id: runIdSchema.parse(id),
    dueMs: Number(dueMs),
    status: runEndSchema.parse(status),
  }))
}
