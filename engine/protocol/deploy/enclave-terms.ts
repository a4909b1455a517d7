import { Fault } from '../../../bricks/kit'
import type { DeploymentTerms } from './act'
import type { EnclavePolicy } from './enclave-policy'
import { operatorsOf } from './terms'

/** Checks that an enclave policy fits the other terms. @throws {Fault} `act_unfit`. */
export function checkEnclaveTerms(terms: DeploymentTerms): void {
  if (!terms.enclave) return
  if (!operatorsOf(terms))
    throw new Fault('act_unfit', 'Simulated workers cannot meet an enclave policy.', { remedy: 'Name operators with --operator.' })
  const [chain] = Object.entries(terms.chains ?? {}).find(([, { controller }]) => BigInt(controller) === 0n) ?? []
  if (chain !== undefined)
    throw new Fault('act_unfit', `Nodes in enclaves can lose their keys in an update, so the deployment needs a controller on ${chain}.`, {
      remedy: `Add --controller ${chain}=ADDRESS.`,
    })
}

/** Returns each part of an enclave policy by its name, for lists of changes. */
export function enclaveEntries({ enclave }: Pick<DeploymentTerms, 'enclave'>): Record<string, string> {
  if (!enclave) return {}
  return Object.fromEntries([
    ['enclaves', `required, with the key provider ${enclave.keyProvider.name}`],
    [`enclave key provider ${enclave.keyProvider.id}`, 'allowed'],
    ...enclave.programs.map((program) => [`enclave program ${program}`, 'allowed']),
    ...enclave.systems.map((system) => [`enclave system ${system}`, 'allowed']),
  ])
}

/** Splits hex into lines that fit a wallet’s window. */
const wrap = (hex: string): string[] => [hex.slice(0, 34), ...(hex.slice(34).match(/.{1,32}/g) ?? [])]

/** The lines of the signed text that show an enclave policy in full. Members rebuild them, so they must never change. */
export function enclaveLines(policy: EnclavePolicy | undefined): string[] {
  if (!policy) return []
  return [
    'Nodes must run in Intel TDX (experimental)',
    ...policy.programs.flatMap((program) => ['Allowed program:', ...wrap(program)]),
    ...policy.systems.flatMap((system) => ['Allowed system:', ...wrap(system)]),
    `Key provider: ${policy.keyProvider.name}`,
    ...wrap(policy.keyProvider.id),
  ]
}
