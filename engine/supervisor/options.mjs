import path from 'node:path'
import { parseArgs } from 'node:util'
import { Misuse, Refusal } from './errors.mjs'

/**
 * @typedef {object} StartOptions
 * @property {string} root the clone, or the installed package
 * @property {string} home where data is kept: PHAT_DIR, else .phat
 * @property {boolean} dev
 * @property {string} host
 * @property {number} port 0 for any free one
 * @property {string} basePath what the web app is served under, such as `/phat`; empty at the root
 * @property {string | undefined} databaseUrl the user's own Postgres
 * @property {string | undefined} workersDatabaseUrl
 * @property {string | undefined} chainRpcUrl the user's own chain
 * @property {boolean} engine false: web only
 */

const LOOPBACK = new Set(['127.0.0.1', 'localhost', '::1'])
const SHORTEST_TOKEN = 16
const LONGEST_PATH = 100
const MAKE_TOKEN = 'export PHAT_ACCESS_TOKEN=$(openssl rand -hex 16); echo "$PHAT_ACCESS_TOKEN"'

/** @param {string} text @param {typeof Refusal} Wrong */
function readPort(text, Wrong) {
  const port = Number(text)
  if (/^\d+$/.test(text) && port <= 65_535) return port
  throw new Wrong(`"${text}" is not a port. Give a number from 0 to 65535, as in: npx phat start --port 3001`)
}

/** Only what means the same in an address, a script and a pattern: it is written into all three. @param {string} text @throws {Refusal} */
function readBasePath(text) {
  const base = text.replace(/\/$/, '')
  if (!/^(\/[A-Za-z0-9][\w-]*)*$/.test(base) || base.length > LONGEST_PATH)
    throw new Refusal(
      `BASE_PATH is "${text}". Give a path such as /phat or /tools/phat: after each slash a letter or digit, then also - and _, at most ${LONGEST_PATH} characters in all.`,
    )
  return base
}

/** @param {string[]} argv */
function readArguments(argv) {
  const options = /** @type {const} */ ({
    port: { type: 'string' },
    host: { type: 'string' },
    dev: { type: 'boolean' },
  })
  try {
    return parseArgs({ args: argv, options }).values
  } catch (error) {
    throw new Misuse(error instanceof Error ? error.message : String(error))
  }
}

/** @param {string} host @param {string} token @throws {Refusal} */
function checkToken(host, token) {
  if (token.length >= SHORTEST_TOKEN) return
  if (!LOOPBACK.has(host))
    throw new Refusal(
      `On ${host} others can reach the app, so it needs an access token of at least ${SHORTEST_TOKEN} characters. Make one, and start again:\n  ${MAKE_TOKEN}`,
    )
  // A proxy may let others in here, too.
  if (token !== '')
    console.warn(`PHAT_ACCESS_TOKEN is short enough to be guessed. Take one of at least ${SHORTEST_TOKEN} characters:\n  ${MAKE_TOKEN}`)
}

/**
 * What to start, from arguments and environment; the argument wins.
 * @param {string[]} argv @param {Record<string, string | undefined>} env @param {string} root
 * @returns {StartOptions} @throws {Refusal} {Misuse} where an argument is wrong
 */
export function readOptions(argv, env, root) {
  const args = readArguments(argv)
  const host = args.host ?? (env.HOST || '127.0.0.1')
  checkToken(host, env.PHAT_ACCESS_TOKEN ?? '')
  const engine = env.ENGINE || 'local'
  if (engine !== 'local' && engine !== 'external')
    throw new Refusal(`ENGINE is "${engine}". Leave it unset, or set it to "external" for the web app alone.`)
  return {
    root,
    home: path.resolve(env.PHAT_DIR || '.phat'),
    dev: args.dev ?? false,
    host,
    port: args.port === undefined ? readPort(env.PORT || '3000', Refusal) : readPort(args.port, Misuse),
    basePath: readBasePath(env.BASE_PATH ?? ''),
    databaseUrl: env.DATABASE_URL || undefined,
    workersDatabaseUrl: env.WORKERS_DATABASE_URL || undefined,
    chainRpcUrl: env.CHAIN_RPC_URL || undefined,
    engine: engine === 'local',
  }
}
