import path from 'node:path'
import { ArgumentError } from '../../host/supervisor/errors'
import { supervise } from '../../host/supervisor/supervise'
import { checkLogSettings } from '../../host/telemetry/log'
import { type Command, EXIT, UsageError } from '../command'

const help = `Usage: phat start [--port N] [--host ADDRESS] [--dev]

Runs the whole product: the web app, the database, the local chain and the engine with its workers. Ctrl-C stops it.

  --port N        the web app’s port (default: PORT, or 3000); 0 picks a free port
  --host ADDRESS  the address to listen on (default: HOST, or 127.0.0.1). Any address but loopback requires PHAT_ACCESS_TOKEN
  --dev           in a git clone, rebuild pages when their source changes

Environment:
  PHAT_DIR        the data folder (default: .phat)
  DATABASE_URL    your own Postgres instead of the embedded one
  CHAIN_RPC_URL   your own EVM chain instead of the local one
  ENGINE=external run everything except the engine, which runs elsewhere: see “phat pack-engine”

In a git clone, “npm start -- OPTIONS” does the same. Exit 1: a process cannot be started, or crashes too often.`

/** `phat start`: runs all services until it receives a stop signal. */
export const command: Command = {
  help,
  async run(argv) {
    // This code runs from `dist/`, inside the package’s folder.
    const root = path.resolve(import.meta.dirname, '..')
    checkLogSettings()
    try {
      await supervise(argv, process.env, root)
      return EXIT.ok
    } catch (error) {
      if (error instanceof ArgumentError) throw new UsageError(error.message)
      console.error(error instanceof Error && !process.env.PHAT_DEBUG ? `\n${error.message}\n` : error)
      process.exit(1)
    }
  },
}
