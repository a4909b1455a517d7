import { Fault } from '../../../bricks/kit'
import type { RuntimeDeps } from '../deps'
import type { LoadedVersion } from '../runs/load'
import { policyOfVersion } from '../runs/policy'
import { guardedWritesOf } from './guarded-calls'
import { readFence } from './read-fence'

/**
 * Checks that operators may take over the state of simulated workers. They accept only one, so a state that lacks calls would shut out
 * the complete one of a newer backup. A workflow that also writes a feed never waits.
 * @throws {Fault} `state_unavailable` while the deployment’s calls are on hold.
 */
export async function checkCarry(deps: RuntimeDeps, loaded: LoadedVersion): Promise<void> {
  const { catalogue } = deps
  const hasOnlyGuardedWrites = guardedWritesOf(catalogue, loaded).length === policyOfVersion(catalogue, loaded).writes.length
  if (!hasOnlyGuardedWrites || (await readFence(deps, loaded)).state === 'down') return
  throw new Fault('state_unavailable', 'The operators do not take over the state of the simulated workers while calls are on hold.', {
    remedy: 'After a restore, the chain is searched first. If an open item then lists unknown calls, resume calls there.',
    retry: true,
  })
}
