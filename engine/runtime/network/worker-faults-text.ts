import { type WorkerFaults, workerFaultsSchema } from '../../network/worker-faults'
import type { SealedWorkerFaults, SecretVault } from '../../world'

const claimOf = (text: string): string => `phat.worker-faults/1\n${text}`

/** Closes the operator’s setting with a code, so that workers take it from nobody else. Undefined without a key. */
export function sealWorkerFaults(faults: WorkerFaults, vault: Pick<SecretVault, 'authenticate'>): SealedWorkerFaults | undefined {
  const text = JSON.stringify(faults)
  const [code] = vault.authenticate(claimOf(text))
  return code === undefined ? undefined : { text, code }
}

/** The setting as it was closed; null when somebody else wrote it. */
export const openWorkerFaults = ({ text, code }: SealedWorkerFaults, vault: Pick<SecretVault, 'authenticate'>): WorkerFaults | null =>
  vault.authenticate(claimOf(text)).includes(code) ? workerFaultsSchema.parse(JSON.parse(text)) : null
