import { quorumOf } from '../../deploy/quorum'

/** How long nodes and chains normally need to take up a new version. After that, whatever is missing counts as stuck. */
const REGISTERS_WITHIN_MS = 5 * 60_000

/** Whether a version’s operators are still being registered on its chains and given their copies, so that its owner need only wait. */
export function isRegistering(operators: readonly { isOnline: boolean }[], status: string, versionAgeMs: number): boolean {
  const online = operators.filter(({ isOnline }) => isOnline).length
  return status === 'running' && versionAgeMs < REGISTERS_WITHIN_MS && online >= quorumOf(operators.length).q
}
