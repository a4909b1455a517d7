import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'

export const USER = 'phat'
export const DATABASE = 'phat'

/** The address of a database in the embedded Postgres. @param {string} password @param {number} port @param {string} database */
export const addressOf = (password, port, database) => `postgresql://${USER}:${password}@127.0.0.1:${port}/${database}`

/** The address of the installation’s database that `dir` keeps; undefined where there is none. @param {string} dir @param {number} port */
export function findPostgres(dir, port) {
  const file = path.join(dir, 'password')
  return existsSync(file) ? addressOf(readFileSync(file, 'utf8').trim(), port, DATABASE) : undefined
}
