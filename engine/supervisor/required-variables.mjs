import { existsSync } from 'node:fs'
import path from 'node:path'
import { openKeptJson, readJson } from './json-file.mjs'

/** Variables that say where an installation’s data and keys are. */
const VITAL = ['DATABASE_URL', 'CHAIN_RPC_URL', 'PHAT_SECRETS_KEY', 'PHAT_RELAYER_KEY', 'PHAT_RELAYER_SIGNER', 'PHAT_RELAYER_ADDRESS']

const fileIn = (/** @type {string} */ home) => path.join(home, 'started-with.json')

function note(home, who, env) {
  const kept = openKeptJson(fileIn(home))
  kept.write({ ...kept.read(), [who]: VITAL.filter((name) => env[name]) })
}

/** Writes down which of them are set, never to what: a backup from another shell, or from cron, must not silently lack them. */
export const noteVariables = (home, env) => note(home, 'variables', env)

/** The same for an engine, which is also given the addresses of the folder’s own database and chain: a backup finds those by itself. */
export function noteEngineVariables(home, env) {
  const unlessOwn = (part, address) => (existsSync(path.join(home, part)) ? undefined : address)
  note(home, 'engine', {
    ...env,
    DATABASE_URL: unlessOwn('postgres', env.DATABASE_URL),
    CHAIN_RPC_URL: unlessOwn('chain', env.CHAIN_RPC_URL),
  })
}

/** Those that the last start or engine had, and `env` has not. */
export function missingVariables(home, env) {
  const { variables = [], engine = [] } = readJson(fileIn(home))
  return VITAL.filter((name) => !env[name] && [...variables, ...engine].includes(name))
}
