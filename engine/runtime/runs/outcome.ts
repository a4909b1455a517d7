import type { Hex } from 'viem'
import type { Agreement } from '../../agree/agreement'
import { evaluateSigned } from '../../attest/evaluate-signed'
import type { TailResult } from '../../attest/evaluate-tail'
import { quorumOf } from '../../committee/committee'
import { createLruCachePerWorld } from '../async/lru-cache'
import type { RuntimeWorld } from '../world'
import type { PreparedRun } from './load'

const outcomes = createLruCachePerWorld<Promise<TailResult>>(1_000)
const agreements = createLruCachePerWorld<Promise<Agreement>>(1_000)

/** A run’s agreement, which is written once. */
export const agreementOf = (world: Pick<RuntimeWorld, 'store'>, run: Hex): Promise<Agreement> =>
  agreements(world).once(run, async () => {
    const agreement = await world.store.agreement(run)
    if (agreement) return agreement
    throw new Error(`Run ${run} has no agreement.`)
  })

/** Keeps an agreement that was written just now, which need not be read. */
export const rememberAgreement = (world: RuntimeWorld, run: Hex, agreement: Agreement): void =>
  agreements(world).set(run, Promise.resolve(agreement))

/** What follows from a run’s agreement, computed once by each process; the coordinator’s copy is only ever compared with what members signed. */
export const outcomeOf = (world: Pick<RuntimeWorld, 'store' | 'catalogue'>, loaded: PreparedRun): Promise<TailResult> =>
  outcomes(world).once(loaded.run.id, async () => {
    const { run, deployment, bundle, terms } = loaded
    const agreement = await agreementOf(world, run.id)
    const { version, values } =
      run.prepared.stateVersion === 0 ? { version: 0, values: {} } : await world.store.state(deployment.id, run.prepared.stateVersion)
    const input = {
      bundle,
      catalogue: world.catalogue,
      deployment: deployment.id,
      run: run.id,
      validityMs: terms.validityMs,
      targets: run.prepared.targets,
      agreement,
      trigger: run.input,
      state: { version, values },
    }
    return evaluateSigned(input, () => world.store.attestations(run.id), quorumOf(run.prepared.committee.members.length).q)
  })
