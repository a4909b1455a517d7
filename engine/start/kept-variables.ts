import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { Fault } from '../../bricks/kit/fault'

/** Variables that belong to an installation, on whatever machine it runs. */
export const TRAVELLING = [
  ...['CHAIN_RPC_URL', 'PHAT_SECRETS_KEY', 'PHAT_RELAYER_KEY', 'PHAT_RELAYER_SIGNER', 'PHAT_RELAYER_ADDRESS'],
  ...['PHAT_KEEP_DETAILS', 'PHAT_ALLOW_HOSTS', 'PHAT_WORKER_FAULTS'],
]
export const OF_DATABASE = ['DATABASE_URL', 'WORKERS_DATABASE_URL']

export const variablesFile = (phatDir: string): string => path.join(phatDir, 'variables.json')

/** Those of `names` that are set. */
export const pickVariables = (from: Record<string, unknown>, names: readonly string[]): Record<string, string> =>
  Object.fromEntries(names.flatMap((name) => (from[name] ? [[name, String(from[name])]] : [])))

/** Sets what a restore brought into the data folder, where it is unset. @throws {Fault} `settings_invalid`. */
export function addKeptVariables(env: Record<string, string | undefined>): void {
  const file = variablesFile(path.resolve(env.PHAT_DIR || '.phat'))
  if (!existsSync(file)) return
  try {
    const kept = JSON.parse(readFileSync(file, 'utf8'))
    // The workers’ way into one database is none into another.
    const isSame = !env.DATABASE_URL || env.DATABASE_URL === kept.DATABASE_URL
    for (const [name, value] of Object.entries(pickVariables(kept, [...TRAVELLING, ...(isSame ? OF_DATABASE : [])]))) env[name] ||= value
  } catch {
    // What the parser says may quote a key.
    throw new Fault('settings_invalid', `${file} cannot be read.`, {
      remedy: 'Run this as the file’s owner, and write it as {"CHAIN_RPC_URL": "https://node.example.com"}.',
    })
  }
}
