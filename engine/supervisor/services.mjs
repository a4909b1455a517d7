import { randomBytes } from 'node:crypto'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { assembleWeb } from '../../scripts/build/assemble-web.mjs'
import { placeWeb } from './base-path.mjs'
import { chainAnswers } from './chain/anvil.mjs'
import { startChain } from './chain/start-chain.mjs'
import { startChild, untilEnded, untilReady } from './child.mjs'
import { notePort } from './data-dir.mjs'
import { startPostgres } from './postgres/start-postgres.mjs'

/**
 * What the supervisor starts, and how it knows that it is ready. Each gets the context and gives a `Running`.
 * @typedef {object} Context
 * @property {import('./options.mjs').StartOptions} options
 * @property {(part: string) => Promise<number>} portFor
 * @property {(part: string, pid: number | undefined, mark?: string) => void} note which process a part runs in; undefined once it ended.
 *   One without a mark is not ended by the next start, but used
 * @property {(part: string, line: string) => void} echo hands on what a part says
 * @property {(part: string, line: string) => void} say tells what became of a part, and when
 * @property {import('./supervise.mjs').Start['provideDatabase']} provideDatabase
 * @property {Record<string, string | undefined>} env grows as parts get ready: addresses for those that come after
 * @typedef {import('./restart.mjs').Running} Running
 */

/** @param {Context} context @param {string} name @param {string[]} args @param {Record<string, string | undefined>} env @param {string} mark */
function startNode({ options, note, echo, say }, name, args, env, mark) {
  const log = path.join(options.home, 'logs', `${name}.log`)
  const tellers = { echo: (/** @type {string} */ line) => echo(name, line), say: (/** @type {string} */ line) => say(name, line) }
  const isStructured = name === 'engine' || name === 'web'
  const child = startChild({ name, file: process.execPath, args, env, cwd: options.root, log, isStructured, ...tellers })
  note(name, child.pid, mark)
  child.exited.then(() => note(name, undefined, mark))
  return child
}

/** @param {Context} context @returns {Promise<Running>} */
export async function startDatabase({ options, portFor, env, note }) {
  // Once others know its address it comes back at the same one.
  const port = env.DATABASE_URL === undefined ? await portFor('postgres') : Number(new URL(env.DATABASE_URL).port)
  const server = await startPostgres({ dir: path.join(options.home, 'postgres'), port, note: (pid) => note('database', pid) })
  note('database', server.pid)
  void server.exited.then(() => note('database', undefined))
  if (server.port !== port) notePort(options.home, 'postgres', server.port)
  env.DATABASE_URL = server.url
  return { ...server, detail: `Postgres on port ${server.port}${server.reused ? ', found running' : ''}` }
}

/** @param {string} home */
function workersPassword(home) {
  const file = path.join(home, 'workers-password')
  if (!existsSync(file)) writeFileSync(file, randomBytes(24).toString('hex'), { mode: 0o600 })
  return readFileSync(file, 'utf8').trim()
}

/** Brings the database up to date, and gives the workers their own way in. @param {Context} context */
export async function migrate({ options, env, say, provideDatabase }) {
  const { root, home, workersDatabaseUrl } = options
  const telling = setInterval(() => say('migrations', 'still at work: a database that holds many runs takes minutes'), 10_000)
  const { applied, workersUrl } = await provideDatabase(String(env.DATABASE_URL), {
    migrationsDir: path.join(root, 'prisma/migrations'),
    workersUrl: workersDatabaseUrl,
    workersPassword: workersDatabaseUrl === undefined ? workersPassword(home) : undefined,
  }).finally(() => clearInterval(telling))
  const own = workersDatabaseUrl ?? workersUrl
  env.WORKERS_DATABASE_URL = own ?? env.DATABASE_URL
  const changes = applied === 0 ? 'up to date' : `${applied} applied`
  return own === undefined ? `${changes}; workers share its user, which may not create another` : changes
}

/** @param {Context} context @returns {Promise<Running>} */
export async function startLocalChain({ options, portFor, note, say, env }) {
  const chain = await startChain({
    dir: path.join(options.home, 'chain'),
    port: await portFor('chain'),
    log: path.join(options.home, 'logs/chain.log'),
    note: (part, pid) => note(part, pid, 'anvil'),
    say: (line) => say('chain', line),
  })
  env.CHAIN_RPC_URL = chain.detail
  return chain
}

/** A chain that contracts stand on is waited for while it is away; one that never answered may be a wrong address. @param {string} url @param {string} home */
export async function checkChain(url, home) {
  // On a busy machine, or while this process copies the database’s programs, one question’s time may pass unasked.
  for (let tries = 0; tries < 5; tries++) if (await chainAnswers(url).catch(() => false)) return `yours, ${url}`
  if (existsSync(path.join(home, 'contracts.json'))) return `yours, ${url}, which does not answer yet`
  throw new Error(`No EVM chain answers at ${url}. Start it, correct CHAIN_RPC_URL, or unset it for the local chain.`)
}

/** Who hears that a part takes long. @param {Context} context @param {string} part */
const tell = ({ say }, part) => ({ say: (/** @type {string} */ line) => say(part, line) })

/** Runs a program to its end. @param {Context} context @param {import('./child.mjs').Child} child @param {string} remedy */
async function toItsEnd(context, child, remedy) {
  const how = await untilEnded(child, tell(context, child.name))
  if (how !== 'exit code 0') throw new Error(`${child.name} failed (${how}). ${remedy} Its log: ${child.log}`)
}

/** Creates keys and deploys the contracts where they are missing; says where the anchor is. @param {Context} context */
export async function setUp(context) {
  /** @type {string | undefined} */
  let anchor
  const echo = (/** @type {string} */ part, /** @type {string} */ line) => {
    // One line of JSON is its result; everything else is for the reader.
    if (line.startsWith('{')) anchor = JSON.parse(line).anchor
    else context.echo(part, line)
  }
  // An engine elsewhere may bring keys of its own: the database becomes that of the first one.
  const env = { ...process.env, ...context.env, ...(context.options.engine ? {} : { DATABASE_URL: '' }) }
  const child = startNode({ ...context, echo }, 'setup', ['phat.mjs', 'setup', '--first'], env, 'phat.mjs')
  await toItsEnd(context, child, 'What it says is above.')
  return anchor === undefined ? undefined : `anchor ${anchor}`
}

/** Chooses where the engine will answer, so that the web app may start before it. @param {Context} context */
export async function placeEngine({ env, portFor }) {
  const { ENGINE_HOST: host, ENGINE_PORT: port } = process.env
  // Alone, the port may be meant for a second engine on this machine.
  env.ENGINE_PORT = host && port && port !== '0' ? port : String(await portFor('engine'))
  env.ENGINE_URL = `http://${probeHost(host || '127.0.0.1')}:${env.ENGINE_PORT}`
}

/** @param {string} url */
const succeeds = async (url) => (await fetch(url, { signal: AbortSignal.timeout(10_000) })).ok

/** @param {Context} context @returns {Promise<Running>} */
export async function startEngine(context) {
  const { env } = context
  const child = startNode(context, 'engine', ['phat.mjs', 'engine'], { ...process.env, NODE_ENV: 'production', ...env }, 'phat.mjs')
  await untilReady(child, () => succeeds(`${env.ENGINE_URL}/health`), tell(context, 'engine'))
  return Object.assign(child, { detail: `port ${env.ENGINE_PORT}` })
}

const NEXT = 'node_modules/next/dist/bin/next'
// Of a clone; an installed package has no `.env` files.
const ENV_FILES = './scripts/load-env-files.mjs'

/** @param {Context} context */
export async function buildWeb(context) {
  const env = { ...process.env, NODE_ENV: 'production', NEXT_TELEMETRY_DISABLED: '1' }
  const child = startNode({ ...context, echo: () => {} }, 'build', [NEXT, 'build'], env, 'next')
  await toItsEnd(context, child, 'The sources do not build.')
  assembleWeb(context.options.root)
}

/** @param {Context} context @param {number} port @returns {Promise<Running>} */
export async function startWeb(context, port) {
  const { options, env } = context
  // The web app signs nothing.
  const { WORKERS_DATABASE_URL: _, PHAT_RELAYER_KEY: _key, PHAT_RELAYER_SIGNER: _signer, ...webEnv } = { ...process.env, ...env }
  const extra = {
    // A proxy or program keeps a connection for a minute or so: whoever closes it first must not be the server, or the next request is lost.
    KEEP_ALIVE_TIMEOUT: webEnv.KEEP_ALIVE_TIMEOUT ?? '75000',
    NEXT_TELEMETRY_DISABLED: '1',
    NODE_ENV: options.dev ? 'development' : 'production',
    HOSTNAME: options.host,
    PORT: String(port),
    BASE_PATH: options.basePath,
  }
  const before = existsSync(path.join(options.root, ENV_FILES)) ? ['--import', ENV_FILES] : []
  const server = () => placeWeb(path.join(options.root, 'dist/web'), path.join(options.home, 'web'), options.basePath)
  const args = options.dev
    ? [NEXT, 'dev', '--hostname', options.host, '--port', String(port)]
    : ['--title=next-server', ...before, await server()]
  // The web server renames its process, to this and its version.
  const child = startNode(context, 'web', args, { ...webEnv, ...extra }, options.dev ? 'next' : 'next-server')
  const probe = `http://${probeHost(options.host)}:${port}${options.basePath}/api/v1/health`
  // Any answer will do: it may ask for the token, or say that another part is down.
  await untilReady(child, async () => (await fetch(probe, { signal: AbortSignal.timeout(10_000) })).status > 0, tell(context, 'web'))
  return child
}

/** The host under which this machine itself reaches what listens on `host`. @param {string} host */
export function probeHost(host) {
  if (host === '0.0.0.0') return '127.0.0.1'
  if (host === '::') return '[::1]'
  return host.includes(':') ? `[${host}]` : host
}
