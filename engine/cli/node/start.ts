import path from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { Fault } from '../../../bricks/kit'
import { systemClock } from '../../adapters/clock/system-clock'
import { limitIdleConnections } from '../../adapters/http/proxy-fetch'
import { openActivity } from '../../host/node/activity'
import { openNodeChains } from '../../host/node/chains'
import { startNodeDatabase } from '../../host/node/database'
import { describeTemporaryJournal, type NodeFolder, openFolder } from '../../host/node/folder'
import { lockFolder } from '../../host/node/lock'
import { readPolicy } from '../../host/node/policy'
import { createRedact } from '../../host/node/redact'
import { runNode } from '../../host/node/run-node'
import { readSecrets } from '../../host/node/secrets'
import { type NodeSettings, readSettings, requireInstallation, saveSettings, withFlags, withStartOptions } from '../../host/node/settings'
import { stopForwardingLog } from '../../host/telemetry/forward-log'
import { checkLogSettings, log, warn } from '../../host/telemetry/log'
import type { ProbeServer } from '../../host/telemetry/probe-server'
import { EXIT, UsageError } from '../command'
import { awaitShutdown } from '../terminal/await-shutdown'
import { stopSignal } from '../terminal/stop-signal'
import { CONNECTION_OPTIONS, migrationsDir, parseNodeArgs, readConnection } from './options'

const OPTIONS = { ...CONNECTION_OPTIONS, monitor: { type: 'string' }, enclave: { type: 'string' }, config: { type: 'string' } } as const

/** `phat node start`: runs until it is told to stop. */
export async function start(args: string[]): Promise<number> {
  const { values, dir } = parseNodeArgs(args, OPTIONS)
  // The title replaces the arguments in the process list, where every user could read the API keys in `--rpc`.
  process.title = 'phat node start'
  // On a machine with much memory, V8 by default lets the heap grow to four times its live size before collecting garbage.
  setFlagsFromString('--heap-growing-percent=70')
  checkLogSettings()
  limitIdleConnections()
  const enclave = await loadEnclave(values)
  const folder = enclave ? enclave.provideFolder(dir) : openFolder(dir)
  const lock = lockFolder(folder, 'start')
  let monitor: ProbeServer | undefined
  let redact = createRedact({})
  try {
    const settings = enclave
      ? await enclave.applyEnclaveConfig(folder, enclave.config, process.env)
      : withStartOptions(withFlags(readSettings(folder), readConnection(values)), values.monitor, process.env)
    redact = createRedact(settings.rpc)
    // The operator has no shell, so the log is the only place that shows the address, which an admin must add.
    if (enclave) log('notice', `The node ${folder.signer.address} starts in an enclave. That is experimental.`)
    const claim = await enclave?.requestClaim(enclave.socket, folder)
    const at = requireInstallation(settings)
    const { owners } = readPolicy(folder.paths.policy)
    readSecrets(folder.paths.secrets)
    const chains = openNodeChains(settings.rpc, { dataDir: folder.paths.dir })
    if (values.rpc ?? values['rpc-file']) await chains.checkChainIds()
    // Opening the activity file clears the previous process’s connection, for which this one would count as ready while it starts.
    openActivity(folder.paths.activity)
    if (settings.monitor) monitor = await (await import('../../host/node/monitor')).openMonitor(folder, settings.monitor, systemClock)
    saveSettings(folder, settings)
    const stopped = stopSignal()
    const database = await startNodeDatabase(folder, migrationsDir, systemClock.nowMs)
    try {
      lock.announce(database.port)
      log('notice', `The node ${folder.signer.address} is running, and connects to ${at}.`)
      if (monitor) log('notice', `It serves /healthz, /readyz and /metrics at ${monitor.url}.`)
      if (settings.allowedHosts)
        log('notice', `Workflows may reach ${settings.allowedHosts.join(', ')}. An empty PHAT_ALLOW_HOSTS revokes that.`)
      if (owners.length === 0)
        warn(`Its policy admits no owner yet. ${enclave ? 'Add owners to its configuration.' : 'Run: phat node allow OWNER'}`)
      warnAboutSetup(folder, settings, at)
      const node = await runNode({ folder, settings, database, chains, clock: systemClock, enclave: claim })
      const hasCrashed = await Promise.race([stopped.then(() => false), database.exited.then(() => true)])
      if (!hasCrashed) log('notice', 'The node is stopping. Signal it again to exit immediately; its journal is safe either way.')
      if (!(await awaitShutdown(systemClock, node.stop()))) warn('The node stops without waiting any longer for its tasks.')
      if (hasCrashed)
        throw new Fault('node_journal_down', 'The node’s database has stopped.', {
          remedy: `Read ${path.join(folder.paths.postgres, 'postgres.log')}, and start the node again.`,
        })
    } finally {
      await database.stop()
    }
  } catch (error) {
    // The command’s own error output does not reach an enclave’s operator.
    const { message, remedy } = Fault.from(error)
    if (enclave) log('error', redact(`The node has stopped: ${message} ${remedy}`))
    throw error
  } finally {
    monitor?.close()
    lock.release()
    await stopForwardingLog()
  }
  // Idle connections of libraries would hold the process for a while.
  process.exit(EXIT.ok)
}

/** The socket has no default, so that a node contacts only the agent that its measured command names. @throws {UsageError} */
async function loadEnclave(values: {
  enclave?: string
  config?: string
  at?: string
  rpc?: string[]
  'rpc-file'?: string
  monitor?: string
}) {
  const { enclave: socket, config } = values
  if (socket === undefined && config === undefined) return undefined
  if (!socket || !config) throw new UsageError('--enclave SOCKET and --config FILE are only used together.')
  if ((values.at ?? values.rpc ?? values['rpc-file'] ?? values.monitor) !== undefined)
    throw new UsageError(
      'A node in an enclave takes its URLs from --config and opens no port. Remove --at, --rpc, --rpc-file and --monitor.',
    )
  return { socket, config, ...(await import('../../host/node/enclave')) }
}

function warnAboutSetup(folder: NodeFolder, { rpc }: NodeSettings, at: string): void {
  const { protocol, hostname } = new URL(at)
  if (Object.keys(rpc).length === 0) warn('It has no chain, so it refuses workflows that use one. Add --rpc eip155:N=URL.')
  if (protocol === 'http:' && !['localhost', '127.0.0.1', '[::1]'].includes(hostname))
    warn('The installation’s URL is not HTTPS, so others on the network can read and block the node’s traffic.')
  const temporaryJournal = describeTemporaryJournal(folder)
  if (temporaryJournal) warn(temporaryJournal)
}
