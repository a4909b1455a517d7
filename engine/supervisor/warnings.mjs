import path from 'node:path'
import { readJson } from './json-file.mjs'

export const TOKEN_UNSET =
  'This installation has members, and PHAT_ACCESS_TOKEN is unset. Start it with one: without, nobody signs in, and whoever reaches the app may do everything.'

/** What to say when a folder’s keys are not those of the database. @param {string} home @param {string | null} instance whose the database is */
export function foreignKeys(home, instance) {
  const own = readJson(path.join(home, 'keys.json')).instance
  if (own === undefined || instance === null || own === instance) return undefined
  return `those in ${home} are of ${own}, and the database is of ${instance}. Put the engine’s keys.json and contracts.json there, or correct DATABASE_URL`
}
