import { operatorCards, type WorkerCard } from '../../protocol/committee/committee'
import { operatorsOf } from '../../protocol/deploy/terms'
import type { RuntimeDeps } from '../deps'
import type { LoadedVersion } from '../runs/load'

/**
 * Returns the operators that founded a deployment, or an empty list if its founders are this installation’s registrars. A transferred
 * deployment may lack the version that named them, and then their addresses stand for their names.
 */
export async function foundingOperators(
  { store, registrars }: RuntimeDeps,
  { id, founders = [] }: LoadedVersion['deployment'],
): Promise<WorkerCard[]> {
  const named = (await store.versions(id)).flatMap(({ signedAct: { act } }) => ('terms' in act ? (operatorsOf(act.terms) ?? []) : []))
  if (registrars.some(({ address }) => founders.includes(address))) return []
  return operatorCards(founders.map((address) => named.findLast((one) => one.address === address) ?? { name: address, address }))
}
