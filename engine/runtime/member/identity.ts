import type { Hex } from 'viem'
import type { Signer } from '../../interfaces'
import { isOperator, type WorkerCard } from '../../protocol/committee/committee'
import type { MemberDeps, SimulatedDeps } from './deps'
import { refuse } from './refuse'

/** Returns the id of the installation whose acts this member accepts. */
export const instanceOf = (deps: MemberDeps): string => ('node' in deps ? deps.node.instance : deps.vault.instance)

/** Returns the name under which a member keeps what it knows of a deployment. Simulated workers share one, because their committees change daily. */
export const holderOf = (deps: { journal: unknown; node?: { signer: { address: Hex } } }): Hex => deps.node?.signer.address ?? '0x'

/**
 * Returns the key of the member that a task names. The journal is keyed by address, so a task that paired this key with another address
 * could make it sign twice. @throws {Fault} `task_refused`.
 */
export function signerFor(worker: Pick<WorkerCard, 'index' | 'address'>, deps: MemberDeps): Signer {
  const signer = 'node' in deps ? deps.node.signer : isOperator(worker) ? undefined : deps.vault.worker(worker.index)
  if (signer?.address === worker.address) return signer
  throw refuse(`The task is for ${worker.address}, which is not this worker’s address.`)
}

/** Narrows the dependencies to those of simulated workers, which alone can verify a draw. @throws {Fault} `task_refused`. */
export function requireSimulated(deps: MemberDeps): SimulatedDeps {
  if ('node' in deps) throw refuse('A node accepts nothing that simulated workers were drawn for or have signed.')
  return deps
}
