import path from 'node:path'
import { openKeptJson, readJson } from './kept-json.mjs'

/** Variables that say where an installation’s data and keys are. */
const VITAL = ['DATABASE_URL', 'CHAIN_RPC_URL', 'PHAT_SECRETS_KEY', 'PHAT_RELAYER_KEY', 'PHAT_RELAYER_SIGNER', 'PHAT_RELAYER_ADDRESS']

const fileIn = (/** @type {string} */ home) => path.join(home, 'started-with.json')

/** Writes down which of them are set, never to what: a backup from another shell, or from cron, must not silently lack them. */
export const noteVariables = (home, env) => openKeptJson(fileIn(home)).write({ variables: VITAL.filter((name) => env[name]) })

/** Those that the last start had, and `env` has not. */
export const missingVariables = (home, env) => (readJson(fileIn(home)).variables ?? []).filter((name) => !env[name])
