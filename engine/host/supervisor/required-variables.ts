import { existsSync } from 'node:fs'
import path from 'node:path'
import { KEY_VARIABLES, pickVariables, SETTING_VARIABLES } from '../start/saved-env'
import { openJsonFile, readJson } from './json-file'
import type { Env } from './options'

/** The environment variables that locate an installation's data and keys. */
const TRACKED = ['DATABASE_URL', ...KEY_VARIABLES]

const fileIn = (home: string) => path.join(home, 'started-with.json')

function record(home: string, key: 'variables' | 'engine', env: Env): void {
  const file = openJsonFile(fileIn(home))
  file.write({ ...file.read(), [key]: TRACKED.filter((name) => env[name]), [`${key}Settings`]: pickVariables(env, SETTING_VARIABLES) })
}

/**
 * Records the settings, and the names (never the values) of the tracked variables that are set. A backup that runs from another shell or
 * from cron can then take the former, and detect that it lacks one of the latter.
 */
export const recordVariables = (home: string, env: Env) => record(home, 'variables', env)

/** Records the same for an engine process. The URLs of the embedded database and the local chain are skipped: a backup finds those itself. */
export function recordEngineVariables(home: string, env: Env): void {
  const ifExternal = (service: string, url: string | undefined) => (existsSync(path.join(home, service)) ? undefined : url)
  record(home, 'engine', {
    ...env,
    DATABASE_URL: ifExternal('postgres', env.DATABASE_URL),
    CHAIN_RPC_URL: ifExternal('chain', env.CHAIN_RPC_URL),
  })
}

/** The settings of the last `phat start` and `phat engine`; the engine’s take precedence. Undefined if no start has recorded any. */
export function recordedSettings(home: string): Record<string, string> | undefined {
  const { variablesSettings, engineSettings } = readJson(fileIn(home))
  if (!variablesSettings && !engineSettings) return undefined
  return pickVariables(Object.assign({}, variablesSettings, engineSettings), SETTING_VARIABLES)
}

/** The tracked variables that were set for the last `phat start` or `phat engine`, but are not set in `env`. */
export function missingVariables(home: string, env: Env): string[] {
  const { variables, engine } = readJson(fileIn(home))
  const recorded = [variables, engine].flat()
  return TRACKED.filter((name) => !env[name] && recorded.includes(name))
}
