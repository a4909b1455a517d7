import type { Hex } from '../../../bricks/kit/chains/hex'
import { operatorCards, quorumOf, type WorkerCard } from '../committee/committee'
import type { Operator } from '../deploy/act'
import type { Evidence } from './evidence'

/** Returns the named operators that ran a run, or undefined if simulated workers did. */
export const operatorsIn = ({ committee }: Pick<Evidence, 'committee'>): Operator[] | undefined =>
  'policy' in committee ? undefined : committee.members

/** Returns a run’s committee in the form that the engine uses. */
export const cardsIn = ({ committee }: Pick<Evidence, 'committee'>): WorkerCard[] =>
  'policy' in committee ? committee.members : operatorCards(committee.members)

/** Returns how messages refer to a member: an operator by name and address, a simulated worker by address. */
export function labelIn(evidence: Pick<Evidence, 'committee'>, address: string): string {
  const operator = operatorsIn(evidence)?.find((one) => one.address === address)
  return operator ? `${operator.name} (${address})` : address
}

/** Returns the observations that a run’s agreement rests on, or all of them if it has none. */
export const agreedObservationsIn = ({ observations, agreement }: Evidence): Evidence['observations'] =>
  observations.filter(({ observation }) => agreement?.members.includes(observation.body.worker) ?? true)

/** Whether a quorum has attested a slot. The caller has verified the attestations. */
export function isSignedByQuorum({ committee, attestations }: Evidence, slot: number): boolean {
  const signers = new Set(attestations.flatMap((one) => (one.slot === slot ? one.worker : [])))
  return signers.size >= quorumOf(committee.members.length).q
}

/** Returns the addresses that observed or signed in a run, in ascending order. */
export function participantsOf({ observations, attestations }: Pick<Evidence, 'observations' | 'attestations'>): Hex[] {
  return [
    ...new Set([...observations.map(({ observation }) => observation.body.worker), ...attestations.map(({ worker }) => worker)]),
  ].sort()
}
