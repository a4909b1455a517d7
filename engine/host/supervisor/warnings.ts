import path from 'node:path'
import { readJson } from './json-file'

export const TOKEN_UNSET =
  'This installation has members, and PHAT_ACCESS_TOKEN is not set. It does not start without one, because anyone who reached the app would be an admin. Set the earlier token or a new one; members keep their accounts:\n  export PHAT_ACCESS_TOKEN=$(openssl rand -hex 16); echo "$PHAT_ACCESS_TOKEN"'

/**
 * A warning if the keys in the data folder belong to another installation than the database does.
 * @param instance the id of the installation that owns the database, or null if none has claimed it
 */
export function keyMismatchWarning(home: string, instance: string | null): string | undefined {
  const keysInstance = readJson(path.join(home, 'keys.json')).instance
  if (keysInstance === undefined || instance === null || keysInstance === instance) return undefined
  return `those in ${home} belong to ${keysInstance}, but the database belongs to ${instance}. Put the engine’s keys.json and contracts.json there, or correct DATABASE_URL`
}
