import type { Deployment, PublicStatus } from '@/app/_schemas'
import { operatorsOf } from '@/engine/core'

type Facts = Pick<Deployment, 'operators' | 'handovers'> & {
  committee: Pick<Deployment['committee'], 'n' | 'q'>
  substrateTargets: readonly { chain: string }[]
  /** The addresses of each version’s operators. A version with simulated workers has none. */
  signers: ReadonlyMap<number, readonly string[]>
  /** The version whose committee controls each Substrate account, or 0 before the account is open. */
  accounts: readonly { chain: string; version: number }[]
}

/** Returns the addresses of each version’s operators. */
export const signersByVersion = (versions: Deployment['versions']): Facts['signers'] =>
  new Map(versions.map(({ n, signed: { act } }) => [n, ('terms' in act && operatorsOf(act.terms)?.map(({ address }) => address)) || []]))

/** Describes the committee of the current terms, and whether the chains have it as their signer set yet. */
export function committeeOf(facts: Facts): PublicStatus['committee'] {
  const { committee, operators, handovers, substrateTargets, signers, accounts } = facts
  const { n, q } = committee
  if (!operators) return { kind: 'simulated', n, q }
  // Terms list operators in ascending order.
  const current = operators.map(({ address }) => address).join()
  const isPending =
    handovers.some(({ state }) => state === 'pending') ||
    accounts.some(
      ({ chain, version }) =>
        version > 0 && substrateTargets.some((target) => target.chain === chain) && signers.get(version)?.join() !== current,
    )
  const isHandoverPending = isPending || (handovers.some(({ state }) => state === 'unknown') ? null : false)
  return { kind: 'operators', n, q, operators: operators.map(({ name, address }) => ({ name, address })), isHandoverPending }
}
