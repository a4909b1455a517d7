import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { Fault } from '../../../bricks/kit/fault'

/** The installation’s variables that locate its chain and keys. Their values may be secret. */
export const KEY_VARIABLES = ['CHAIN_RPC_URL', 'PHAT_SECRETS_KEY', 'PHAT_RELAYER_KEY', 'PHAT_RELAYER_SIGNER', 'PHAT_RELAYER_ADDRESS']
/** The installation’s variables that hold no secret. Each start writes their values to the data folder. */
export const SETTING_VARIABLES = [
  ...['PHAT_KEEP_DETAILS', 'PHAT_ALLOW_HOSTS', 'PHAT_WORKER_FAULTS', 'PHAT_POOL', 'PHAT_IGNORE_BODY_ERRORS'],
  ...['PHAT_HOST_RATE', 'PHAT_DEPLOYMENT_RUNS', 'PHAT_OWNER_RUNS', 'PHAT_MAX_BACKLOG', 'PHAT_RUNS_AT_ONCE', 'PHAT_NETWORK_BLOCK_MS'],
]
/** The environment variables that belong to the installation rather than the machine, and so move with a backup. */
export const INSTALLATION_VARIABLES = [...KEY_VARIABLES, ...SETTING_VARIABLES]
/** The environment variables that point to the database. */
export const DATABASE_VARIABLES = ['DATABASE_URL', 'WORKERS_DATABASE_URL']

export const variablesFile = (phatDir: string): string => path.join(phatDir, 'variables.json')

/** Returns the variables in `names` that are set and not empty. */
export const pickVariables = (from: Record<string, unknown>, names: readonly string[]): Record<string, string> =>
  Object.fromEntries(names.flatMap((name) => (from[name] ? [[name, String(from[name])]] : [])))

/** Fills unset variables in `env` from `variables.json`, which a restore writes to the data folder. @throws {Fault} `settings_invalid`. */
export function loadSavedEnv(env: Record<string, string | undefined>): void {
  const file = variablesFile(path.resolve(env.PHAT_DIR || '.phat'))
  if (!existsSync(file)) return
  try {
    const saved = JSON.parse(readFileSync(file, 'utf8'))
    // The saved WORKERS_DATABASE_URL is valid only for the saved database, so skip it if DATABASE_URL points to another one.
    const isSameDatabase = !env.DATABASE_URL || env.DATABASE_URL === saved.DATABASE_URL
    for (const [name, value] of Object.entries(
      pickVariables(saved, [...INSTALLATION_VARIABLES, ...(isSameDatabase ? DATABASE_VARIABLES : [])]),
    ))
      env[name] ||= value
  } catch {
    // Drop the original error, because a JSON parse error may quote a secret from the file.
    throw new Fault('settings_invalid', `${file} cannot be read.`, {
      remedy: 'Run this as the file’s owner, and write it as {"CHAIN_RPC_URL": "https://node.example.com"}.',
    })
  }
}
