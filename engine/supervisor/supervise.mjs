import { existsSync } from 'node:fs'
import path from 'node:path'
import { performance } from 'node:perf_hooks'
import { buildIfChanged } from '../../scripts/build/web.mjs'
import { chainAnswers } from './chain/anvil.mjs'
import { prepareHome, rememberPorts, rememberProcesses, restoringIn, takeLock } from './data-dir.mjs'
import { whyNoRoom } from './disk-space.mjs'
import { Refusal } from './errors.mjs'
import { partsBesideWeb, watchElsewhere } from './external-engine.mjs'
import { openOutput } from './log-format.mjs'
import { readOptions } from './options.mjs'
import { freePort, whyNotFree } from './ports.mjs'
import { endNow, stopGroup } from './processes.mjs'
import { noteVariables } from './required-variables.mjs'
import { insist, keepUp } from './restart.mjs'
import * as parts from './services.mjs'
import { TOKEN_UNSET } from './warnings.mjs'

/** @param {number} since */
const seconds = (since) => `${((performance.now() - since) / 1000).toFixed(1)} s`

const clock = () => new Date().toTimeString().slice(0, 8)

const { say, echo, announce, fail } = openOutput(process.env)

/** @param {number} wanted @param {string} host @returns {Promise<number>} @throws {Refusal} */
async function choosePort(wanted, host) {
  if (wanted === 0) return freePort()
  const why = await whyNotFree(wanted, host)
  if (why === undefined) return wanted
  if (why === 'EADDRNOTAVAIL' || why === 'ENOTFOUND')
    throw new Refusal(`This machine has no address ${host}. Set HOST to one it has, or leave it unset.`)
  const reason = why === 'EADDRINUSE' ? 'is in use by another program' : `cannot be opened (${why})`
  throw new Refusal(`Port ${wanted} ${reason}. Free it, or choose another one: npx phat start --port ${wanted < 1024 ? 3000 : wanted + 1}`)
}

/**
 * Starts every part, says what is ready, and keeps them up until it is told to stop.
 * @param {import('./supervise.mjs').Start} given
 */
export async function supervise({ argv, env, root, provideDatabase, databaseTrouble, occupantsOf, hasMembers }) {
  const began = performance.now()
  const options = readOptions(argv, env, root)
  // An installed package has no sources, and comes built.
  const isClone = existsSync(path.join(root, 'next.config.ts'))
  if (options.dev && !isClone)
    throw new Refusal('--dev rebuilds pages as their sources change, and an installed package has none. Leave it out.')
  prepareHome(options.home, isClone ? [root, path.join(root, '.next'), path.join(root, 'dist')] : [])
  // Before the lock: a signal that nobody listens to would leave it.
  for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'])) process.on(signal, onSignal)
  const lock = takeLock(options.home)
  const processes = rememberProcesses(options.home)
  /** @type {Map<string, number>} */
  const pids = new Map()
  /** @type {ReturnType<typeof keepUp>[]} in the order of their start */
  const kept = []
  let stopping = false
  let stoppingSince = 0

  /** @param {number} code @param {unknown} [reason] */
  async function stop(code, reason) {
    if (stopping) return
    stopping = true
    stoppingSince = performance.now()
    if (reason !== undefined) fail(reason instanceof Error && !env.PHAT_DEBUG ? reason.message : String(reason))
    for (const once of ['setup', 'build']) if (pids.has(once)) await stopGroup(pids.get(once))
    for (const part of kept.toReversed()) {
      const since = performance.now()
      // Whatever becomes of one, the others are not left running.
      const trouble = await part.stop().then(
        () => undefined,
        (error) => error,
      )
      say(part.name, trouble === undefined ? `stopped in ${seconds(since)}` : `could not be stopped: ${trouble.message}`)
    }
    process.exit(code)
  }

  /** @param {NodeJS.Signals} signal */
  function onSignal(signal) {
    if (!stopping) return void stop(0)
    // One Ctrl-C may arrive twice: from the terminal, and handed on by npm. Who closes the terminal is in no hurry.
    if (signal !== 'SIGHUP' && performance.now() - stoppingSince >= 1_000) process.exit(130)
  }
  // Whatever still runs then ends at once, and goes on at the next start. Told so, Postgres takes its own lock file away.
  process.on('exit', () => {
    endNow([...pids].map(([part, pid]) => [pid, part === 'database' ? 'SIGQUIT' : 'SIGKILL']))
    processes.forget([...pids.keys()])
    lock.release()
  })
  // A defect here ends all that it started, too.
  process.on('uncaughtException', (error) => void stop(1, error))
  // A closed terminal or pipe takes no more lines; the parts run on until told otherwise.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {})

  /** @type {parts.Context} */
  const context = {
    options,
    provideDatabase,
    env: { PHAT_DIR: options.home, DATABASE_URL: options.databaseUrl, CHAIN_RPC_URL: options.chainRpcUrl },
    portFor: rememberPorts(options.home),
    echo,
    say: (part, line) => say(part, `${clock()} ${line}`),
    note(part, pid, mark) {
      if (pid === undefined) pids.delete(part)
      else pids.set(part, pid)
      if (mark !== undefined) processes.note(part, pid, mark)
    },
  }

  /** Does one thing and says what came of it. @param {string} name @param {() => Promise<string | undefined | void>} work */
  async function step(name, work) {
    if (stopping) throw new Error(`${name} is not started any more.`)
    const since = performance.now()
    const detail = await insist(work, (message) => say(name, message))
    if (!stopping) say(name, `ready in ${seconds(since)}${detail ? ` · ${detail}` : ''}`)
  }

  /** What keeps a part from working that no start of it can mend. @param {string} name @returns {Promise<string | undefined>} */
  async function inTheWay(name) {
    const noRoom = await whyNoRoom(options.home)
    if (noRoom !== undefined || name === 'database' || name === 'chain') return noRoom
    const { DATABASE_URL: database, CHAIN_RPC_URL: chain } = context.env
    const trouble = database === undefined ? undefined : await databaseTrouble(database)
    if (trouble !== undefined) return `${trouble.problem} ${trouble.remedy}`
    const isDown = chain !== undefined && !(await chainAnswers(chain).catch(() => false))
    return isDown ? 'The chain does not answer.' : undefined
  }

  /** @param {string} name @param {() => Promise<import('./restart.mjs').Running>} start */
  const keep = (name, start) =>
    step(name, async () => {
      const part = keepUp({
        name,
        start,
        pidOf: () => pids.get(name),
        say: (message) => say(name, `${clock()} ${message}`),
        giveUp: (reason) => void stop(1, reason),
        inTheWay: () => inTheWay(name),
      })
      kept.push(part)
      return (await part.ready).detail
    })

  const occupants = () => occupantsOf(String(context.env.DATABASE_URL))

  async function startAll() {
    if (existsSync(restoringIn(options.home)))
      throw new Refusal(`A restore into ${options.home} was cut short. Run it again: npx phat restore FILE`)
    const left = await processes.endLeftovers()
    if (left.length > 0) say('cleaned up', `left by a start that was killed: ${left.join(', ')}`)
    const port = await choosePort(options.port, options.host)
    if (options.engine) await parts.placeEngine(context)

    const database = (async () => {
      if (options.databaseUrl === undefined) await keep('database', () => parts.startDatabase(context))
      await step('migrations', () => parts.migrate(context))
      if (!env.PHAT_ACCESS_TOKEN && (await hasMembers(String(context.env.DATABASE_URL)))) say('accounts', TOKEN_UNSET)
    })()
    const here = options.engine
      ? { setUp: true, localChain: true }
      : database.then(occupants).then(({ instance }) => partsBesideWeb(options.home, instance))
    const chain = (async () => {
      const { chainRpcUrl: url } = options
      if (url !== undefined) await step('chain', () => parts.checkChain(url, options.home))
      else if ((await here).localChain) await keep('chain', () => parts.startLocalChain(context))
    })()
    const build = (async () => {
      if (options.dev || !isClone) return
      const say = (/** @type {string} */ line) => context.say('build', line)
      await step('build', async () =>
        (await buildIfChanged(root, () => parts.buildWeb(context), { say })) ? undefined : 'nothing changed',
      )
    })()
    const engine = (async () => {
      await Promise.all([database, chain])
      if ((await here).setUp && context.env.CHAIN_RPC_URL !== undefined) await step('contracts', () => parts.setUp(context))
      if (options.engine) await keep('engine', () => parts.startEngine(context))
    })()
    const web = (async () => {
      await Promise.all([database, chain, build])
      await keep('web', () => parts.startWeb(context, port))
    })()
    await Promise.all([database, here, chain, build, engine, web])
    noteVariables(options.home, env)
    const lack = options.engine ? undefined : await watchElsewhere(context, occupants)
    if (stopping) return

    const address = `http://${parts.probeHost(options.host)}:${port}${options.basePath}`
    lock.announce(address)
    announce(`Open ${address}   (${lack ?? `everything ready in ${seconds(began)}`}; Ctrl-C stops it)`)
  }

  try {
    await startAll()
  } catch (error) {
    await stop(1, error)
  }
}
