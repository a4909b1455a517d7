import type { Value } from '../../../bricks/kit'
import type { Agreement } from '../../protocol/agree/agreement'
import type { Attestation, ResolvedTarget } from '../../protocol/attest/attestation'
import type { DeploymentTerms, SignedRelease } from '../../protocol/deploy/act'
import type { Exchange, Observation } from '../../protocol/observe/observation'
import type { Hex } from '../../protocol/observe/witness'
import type { DeploymentAccount } from '../../protocol/polkadot/request'
import type { RunEnd } from '../../protocol/record/statuses'
import type { Bundle } from '../../workflow/bundle/bundle'

/** Settle step → where it writes. */
export type Targets = Readonly<Record<string, readonly ResolvedTarget[]>>

/** One member’s signed observation, with the responses that it received. */
export type RecordedObservation = Observation & { exchanges: readonly Exchange[] }

/** What is stored of a finished run, and the version that made it. */
export interface RecordedRun {
  id: Hex
  deployment: Hex
  dueMs: number
  end: RunEnd
  reason: string
  /** The trigger’s input. */
  input: Value
  bundle: Bundle
  terms: Pick<DeploymentTerms, 'committee' | 'validityMs'>
  termsNonce: number | undefined
  /** The latest time that a queued run’s reports could carry. */
  notAfterMs?: number | undefined
  releases?: readonly SignedRelease[] | undefined
  targets: Targets
  /** The deployment’s account on each Substrate chain. */
  accounts: Readonly<Record<string, DeploymentAccount>>
  state: { version: number; values: Record<string, Value> }
  observations: readonly RecordedObservation[]
  /** Null if the run ended without an agreement. */
  agreement: Pick<Agreement, 'set' | 'setHash' | 'values' | 'dueRows'> | null
  attestations: readonly Pick<Attestation, 'worker' | 'digest'>[]
  /** The reports that their receivers accepted. `deliveryGas` was the receiver’s limit, and `gasUsed` is that of the whole transaction. */
  deliveries: readonly { chain: string; receiver: Hex; payload: Hex; deliveryGas: number; gasUsed: number }[]
}

/** A version of a deployment. */
export interface Version {
  bundle: Bundle
  terms: Pick<DeploymentTerms, 'committee' | 'validityMs' | 'stateFrom' | 'carriesState'>
}
