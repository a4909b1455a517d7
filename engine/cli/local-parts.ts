import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import * as z from 'zod'
import { findEmbeddedDatabaseUrl } from '../supervisor/postgres/connection-url'

const port = z.int().min(1).max(65_535).optional()
const portsSchema = z.object({ chain: port, postgres: port })

/** The environment, with the addresses of the database and the chain that `phat start` runs for the data folder where it names none. */
export function withLocalParts(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const phatDir = path.resolve(env.PHAT_DIR || '.phat')
  const file = path.join(phatDir, 'ports.json')
  const { chain, postgres } = (existsSync(file) && portsSchema.safeParse(JSON.parse(readFileSync(file, 'utf8'))).data) || {}
  return {
    ...env,
    CHAIN_RPC_URL: env.CHAIN_RPC_URL || (chain === undefined ? undefined : `http://127.0.0.1:${chain}`),
    // Only who needs the database reads its password.
    get DATABASE_URL() {
      return env.DATABASE_URL || (postgres === undefined ? undefined : findEmbeddedDatabaseUrl(path.join(phatDir, 'postgres'), postgres))
    },
  }
}
