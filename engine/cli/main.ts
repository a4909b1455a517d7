import { Fault } from '../../bricks/kit/fault'
import packageJson from '../../package.json'
import { loadSavedEnv } from '../host/start/saved-env'
import { ApiError } from '../sdk/client/api-error'
import type { Command } from './command'
import { EXIT, UsageError } from './command'
import { withSafeConsole } from './terminal/safe-console'

/** Every command by name; each is loaded only when it is called. */
export const COMMANDS: Record<string, { summary: string; load: () => Promise<{ command: Command }> }> = {
  start: { summary: 'Run the whole product: web app, database, chain and engine', load: () => import('./commands/start') },
  init: { summary: 'Create a project with a workflow, its test, a consumer contract and a CI file', load: () => import('./commands/init') },
  draft: { summary: 'Draft a workflow from a sentence or from another product’s job', load: () => import('./commands/draft') },
  confirm: { summary: 'Show what a run would read from a source, and confirm it', load: () => import('./commands/confirm') },
  compile: { summary: 'Compile a workflow file into a bundle and print its id', load: () => import('./commands/compile') },
  upgrade: { summary: 'Give the bricks of a workflow file today’s versions', load: () => import('./commands/upgrade') },
  'dry-run': { summary: 'Run a workflow on a simulated committee, without writing to a chain', load: () => import('./commands/dry-run') },
  stress: { summary: 'Corrupt the responses of a dry run, and report which reach the chain', load: () => import('./commands/stress') },
  backtest: { summary: 'Compare deviation thresholds and heartbeats on past values', load: () => import('./commands/backtest') },
  verify: { summary: 'Replay a run’s evidence and compare every step', load: () => import('./commands/verify') },
  inspect: { summary: 'Show who can write and control a feed, from its chain alone', load: () => import('./commands/inspect') },
  deploy: { summary: 'Deploy a workflow file to an installation, or upgrade its deployment', load: () => import('./commands/deploy') },
  deployments: {
    summary: 'List and control deployments, their open items and their proposals',
    load: () => import('./commands/deployments'),
  },
  approve: { summary: 'Show what a proposal changes, and sign it as an approver', load: () => import('./commands/approve') },
  recover: {
    summary: 'Recover deployments from their operators’ nodes, after a loss or a restore',
    load: () => import('./commands/recover'),
  },
  runs: { summary: 'List, show or follow the runs of an installation', load: () => import('./commands/runs') },
  offences: { summary: 'List the workers that misbehaved in a run, with proofs', load: () => import('./commands/offences') },
  mcp: { summary: 'Serve tools for an assistant, over the Model Context Protocol', load: () => import('./commands/mcp') },
  brick: { summary: 'List the bricks, or run one by itself', load: () => import('./commands/brick') },
  eval: { summary: 'Evaluate a path or a formula over a file', load: () => import('./commands/eval') },
  network: { summary: 'Simulate the worker network, or compute a scenario', load: () => import('./commands/network') },
  setup: { summary: 'Create keys and deploy the contracts on a chain', load: () => import('./commands/setup') },
  'check-chain': {
    summary: 'Test a chain with real transactions, and print a report',
    load: () => import('./commands/check-chain'),
  },
  admin: { summary: 'Print a one-time admin sign-in link', load: () => import('./commands/admin') },
  funds: { summary: 'List the balances of the gas accounts, or withdraw from them', load: () => import('./commands/funds') },
  secrets: { summary: 'Set, list or remove your API keys, or rotate the key that encrypts them', load: () => import('./commands/secrets') },
  engine: { summary: 'Run the engine process (needs a database and a chain)', load: () => import('./commands/engine') },
  web: { summary: 'Run the web app alone (needs a migrated database)', load: () => import('./commands/web') },
  migrate: { summary: 'Apply pending database migrations, and exit', load: () => import('./commands/migrate') },
  operators: { summary: 'List, add or remove the operators whose nodes may connect', load: () => import('./commands/operators') },
  node: { summary: 'Run a committee member on your own machine, as an operator', load: () => import('./commands/node') },
  'pack-engine': {
    summary: 'Export the keys and settings for a remote engine to an encrypted file',
    load: () => import('./commands/pack-engine'),
  },
  backup: { summary: 'Back up the database, keys and local chain to one encrypted file', load: () => import('./commands/backup') },
  restore: { summary: 'Restore a backup or an engine pack into an empty data folder', load: () => import('./commands/restore') },
  failovers: { summary: 'List or dismiss the failovers of the database', load: () => import('./commands/failovers') },
}

/** The sections of the help, with the most common commands first. */
export const GROUPS: Record<string, string[]> = {
  'Get started': ['init', 'start'],
  'For workflow authors': ['dry-run', 'compile', 'upgrade', 'stress', 'backtest', 'draft', 'confirm', 'brick', 'eval', 'mcp'],
  'For deployment owners': ['deploy', 'deployments', 'approve', 'runs', 'secrets', 'recover'],
  'For auditors and researchers': ['inspect', 'verify', 'offences', 'network'],
  'For node operators': ['node'],
  'For admins of an installation': [
    'admin',
    'backup',
    'restore',
    'failovers',
    'funds',
    'operators',
    'setup',
    'check-chain',
    'migrate',
    'engine',
    'web',
    'pack-engine',
  ],
}

/** The commands that work on an installation, and load the variables saved in its data folder. */
const INSTALLATION_COMMANDS = [
  'start',
  'setup',
  'check-chain',
  'admin',
  'funds',
  'operators',
  'engine',
  'web',
  'migrate',
  'pack-engine',
  'backup',
  'failovers',
]

function usage(): string {
  const width = Math.max(...Object.keys(COMMANDS).map((name) => name.length))
  const lines = Object.entries(GROUPS).flatMap(([title, names]) => [
    `${title}:`,
    ...names.map((name) => `  ${name.padEnd(width)}  ${COMMANDS[name]?.summary}`),
    '',
  ])
  return [
    'Usage: phat <command> [options]',
    '',
    ...lines,
    '“phat <command> --help” explains one command. “phat --version” prints the version.',
  ].join('\n')
}

/** Runs one command line and gives its exit code: 0 ok, 1 diagnostics or a difference, 2 usage, 3 refused, 4 only proposed. */
export const main = (argv: readonly string[]): Promise<number> => withSafeConsole(() => runCommand(argv))

async function runCommand(argv: readonly string[]): Promise<number> {
  const [name, ...rest] = argv
  if (name === undefined || name === '--help' || name === '-h' || name === 'help') {
    console.log(usage())
    return name === undefined ? EXIT.usage : EXIT.ok
  }
  if (name === '--version') {
    console.log(packageJson.version)
    return EXIT.ok
  }
  const entry = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined
  if (!entry) {
    console.error(`There is no command “${name}”.\n\n${usage()}`)
    return EXIT.usage
  }
  const { command } = await entry.load()
  if (rest.includes('--help') || rest.includes('-h')) {
    console.log(command.help)
    return EXIT.ok
  }
  try {
    if (INSTALLATION_COMMANDS.includes(name)) loadSavedEnv(process.env)
    // The HTTP client is loaded only if it is needed, because most commands start faster without it.
    if (process.env.PHAT_PROXY_URL) (await import('../adapters/http/proxy-fetch')).applyProxyToFetch()
    return await command.run(rest)
  } catch (error) {
    return explain(error, command, rest.includes('--json'))
  }
}

const faultOf = ({ code, message, remedy, retry }: ApiError): Fault => new Fault(code, message, { remedy, retry })

function explain(error: unknown, command: Command, json: boolean): number {
  if (error instanceof UsageError || (error instanceof TypeError && 'code' in error && String(error.code).startsWith('ERR_PARSE_ARGS'))) {
    console.error(`${error.message}\n\n${command.help}`)
    return EXIT.usage
  }
  const fault = error instanceof ApiError ? faultOf(error) : Fault.from(error)
  if (json) console.log(JSON.stringify({ ok: false, fault }))
  else console.error(`${fault.message}\n${fault.remedy}`)
  if (fault.code === 'internal' && error instanceof Error && process.env.PHAT_DEBUG) console.error(error.stack)
  return EXIT.refused
}
