import type { Nodes, Workers } from '../../interfaces'
import { publicKeyOf } from '../../protocol/polkadot/accounts'
import { attestAsMember } from './attest'
import type { NodeDeps, SimulatedDeps } from './deps'
import { observeAsMember } from './observe'
import { performAsMember } from './perform'
import { attestOutcomeAsMember } from './recovery/attest-outcome'
import { serveHome } from './recovery/home'
import { recallAsNode } from './recovery/recall'
import { signVersionAsNode } from './recovery/sign-version'
import { signExtrinsicAsMember } from './sign-extrinsic'
import { acceptAsOperator, signHandoverAsMember } from './sign-handover'
import { signSetAsMember } from './sign-set'

/** Creates the in-process implementation of `Workers`. Each call acts as the simulated worker that its task names. */
export function createMembers(deps: SimulatedDeps): Omit<Workers, 'stop'> {
  return {
    addresses: async (indexes) => indexes.map((index) => deps.vault.worker(index).address),
    publicKeys: async (indexes) => indexes.map((index) => publicKeyOf(deps.vault.worker(index))),
    observe: (task) => observeAsMember(task, deps),
    attest: (task, agreement) => attestAsMember(task, agreement, deps),
    attestOutcome: (task, agreement) => attestOutcomeAsMember(task, agreement, deps),
    perform: (task, effect) => performAsMember(task, effect, deps),
    signExtrinsic: (task) => signExtrinsicAsMember(task, deps),
    signSet: (task) => signSetAsMember(task, deps),
    signHandover: (task) => signHandoverAsMember(task, deps),
  }
}

/** Creates the member that an operator’s node runs. It refuses a task for any other address, or from outside the deployment’s home. */
export function createNodeMember(deps: NodeDeps): Nodes {
  return {
    observe: (task) => serveHome(task, deps, () => observeAsMember(task, deps)),
    attest: (task, agreement) => serveHome(task, deps, () => attestAsMember(task, agreement, deps)),
    attestOutcome: (task, agreement) => serveHome(task, deps, () => attestOutcomeAsMember(task, agreement, deps), true),
    signExtrinsic: (task) => serveHome(task, deps, () => signExtrinsicAsMember(task, deps)),
    signVersion: (task) => serveHome(task, deps, () => signVersionAsNode(task, deps)),
    accept: (task) => serveHome(task, deps, () => acceptAsOperator(task, deps)),
    signHandover: (task) => serveHome(task, deps, () => signHandoverAsMember(task, deps)),
    recall: (task) => recallAsNode(task, deps),
  }
}
