import { familyOf } from '../../../../bricks/kit/chains/chain-id'
import { OUTCOME_SLOT } from '../../../protocol/attest/attestation'
import type { Operator } from '../../../protocol/deploy/act'
import { ALREADY_ANSWERED, ALREADY_PAID, WRITTEN_BEFORE_RESTORE } from '../../../protocol/record/evidence'
import { operatorsIn } from '../../../protocol/record/evidence-members'
import type { Replay } from './replay'

/** Who signed a verified run, and what its evidence does not prove. */
export interface SignerSummary {
  /**
   * Empty for simulated workers. `signed`: the file has the operator’s signature over the outcome and over every report. `observed`: it has
   * the operator’s observation, but not all those signatures. `missing`: it has neither.
   */
  operators: (Operator & { state: 'signed' | 'observed' | 'missing' })[]
  /** Sentences that say what the file does not prove. */
  limits: string[]
}

const SIMULATED =
  'The workers are simulated: one installation holds all their keys. The file does not prove that independent parties agreed.'
const UNSIGNED_KEYS = 'No signature in the file covers the workers’ addresses, so anyone could have made it with keys of their own.'
const signerSetCaveat = (members: 'operators' | 'workers') =>
  `The file does not prove that these ${members} are the deployment’s current signer set on a chain. To check that, run “phat verify” with --rpc.`
/** The limits that a comparison with the chain removes. */
export const SIGNER_SET_LIMITS = [UNSIGNED_KEYS, signerSetCaveat('operators'), signerSetCaveat('workers')]
const proxyCaveat = (members: 'operators' | 'workers') =>
  `The file does not prove that these ${members} control the deployment’s account on a Substrate chain, that the account owns the collection, or that a report was delivered. To check that, read the account’s proxies and the collection from the chain.`
const LIMITS = { evm: signerSetCaveat, substrate: proxyCaveat }
const RESTORED =
  'A report of this file was not sent. The installation states that the run had written that feed before a restore, with a report that the file does not contain.'
const ANSWERED = 'The answer in this file was not delivered. The installation states that another transaction had answered the request.'
const PAID = 'The Safe’s calls in this file were not made. The installation states that the ids of all their items had been used before.'
const UNSENT = {
  [WRITTEN_BEFORE_RESTORE]: RESTORED,
  [ALREADY_ANSWERED]: ANSWERED,
  [ALREADY_PAID]: PAID,
  run_id_reused: 'A call in this file was not made. The installation states that an earlier run with the same id had made an equal call.',
  call_differs:
    'A call in this file was not made. The installation states that a call with other values had been delivered under this run’s id.',
  call_unverified:
    'A call in this file may not have been made. The installation states that it could not read the values that were delivered under this run’s id.',
}
const NAMES = 'The owner chose the names. Compare each address with the one that its operator has published.'
const OMITTED = 'The installation chooses what the file includes, so a missing signature does not prove that an operator failed.'

/** Summarises evidence whose signatures are all known to be valid. */
export function summarizeSigners({ evidence, tail }: Replay, quoteLimits: readonly string[]): SignerSummary {
  const namedOperators = operatorsIn(evidence)
  const families = new Set(Object.values(evidence.targets).flatMap((targets) => targets.map(({ chain }) => familyOf(chain))))
  const unsent = Object.entries(UNSENT).flatMap(([status, limit]) =>
    evidence.settlements.some((one) => one.status === status) ? limit : [],
  )
  const chainLimits = [...[...families].map((family) => LIMITS[family](namedOperators ? 'operators' : 'workers')), ...unsent]
  if (!namedOperators) return { operators: [], limits: [SIMULATED, UNSIGNED_KEYS, ...chainLimits] }
  // Only a replay shows that a signature over an outcome belongs to this run.
  const slots = [...(tail ? [OUTCOME_SLOT] : []), ...evidence.reports.map(({ slot }) => slot)]
  const operators = namedOperators.map(({ name, address }): SignerSummary['operators'][number] => {
    const hasSigned =
      slots.length > 0 && slots.every((slot) => evidence.attestations.some((one) => one.worker === address && one.slot === slot))
    const hasObserved = evidence.observations.some(({ observation }) => observation.body.worker === address)
    return { name, address, state: hasSigned ? 'signed' : hasObserved ? 'observed' : 'missing' }
  })
  const isComplete = operators.every(({ state }) => state === 'signed')
  return { operators, limits: [...quoteLimits, ...chainLimits, NAMES, ...(isComplete ? [] : [OMITTED])] }
}
