import type { Hex } from 'viem'
import type { Value } from '../../../bricks/kit'
import { dryCommittee } from '../../analysis/dry-run/dry-committee'
import type { DryRunInput } from '../../analysis/dry-run/dry-input'
import { dryRun } from '../../analysis/dry-run/dry-run'
import type { TailResult } from '../../protocol/attest/evaluate-tail'
import { graphOfBundle } from '../../workflow/bundle/graph-of-bundle'
import type { RuntimeDeps } from '../deps'
import type { LoadedVersion } from './load'
import { loadState, locateState, writerOf } from './state'
import { resolveTargets } from './targets'

export type DryRunDeps = Pick<RuntimeDeps, 'store' | 'catalogue' | 'chains' | 'clock'>

/** The deployment to dry-run, and how that reaches its sources. */
export interface DeployedDryRun extends Pick<DryRunInput, 'httpOf' | 'allowedHosts' | 'tick'> {
  deployment: Hex
}

/**
 * Dry-runs a deployed version from its stored state, with one worker. `input` replaces the trigger’s sample. Returns what would be signed,
 * if the run gets that far, and why it would write nothing.
 */
export async function dryRunDeployed(
  deps: DryRunDeps,
  loaded: LoadedVersion,
  request: DeployedDryRun,
  input: Value | undefined,
): Promise<{ outcome: TailResult | undefined; reason: string | undefined }> {
  const { store, catalogue, clock, chains } = deps
  const { deployment } = request
  const { content } = loaded.bundle
  const start = content.plan.steps.find(({ part }) => part === 'trigger')
  const newest = await store.state(deployment)
  let outcome: TailResult | undefined
  const { reason } = await dryRun({
    ...request,
    catalogue,
    clock,
    seed: deployment,
    members: dryCommittee(deployment, 1),
    rosterSize: 1,
    graph: graphOfBundle(content, 'Preview'),
    targets: resolveTargets(content, loaded.terms, deployment, chains),
    state: await loadState(store, deployment, locateState(loaded, newest, await writerOf(deps, deployment, newest))),
    ...(input !== undefined && start && { given: { pins: { [start.id]: { input } } } }),
    onOutcome(reached) {
      outcome = reached
    },
  })
  return { outcome, reason: reason?.message }
}
