import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import * as z from 'zod'
import { Fault, readPlainJson, textOfBytes } from '../../bricks/kit'
import { faultPlanSchema } from '../network/fault-plan'
import { FAULT_KINDS, type FaultPlan } from '../network/faults'
import { type FaultParts, faultPartsSchema } from '../network/worker-faults'
import { MIN_DETAIL_DAYS } from '../record/least-days'
import { usualBlockMs } from '../runtime/network/pace'
import type { RunLimits } from '../runtime/use-cases/run-gate'
import { defaultTimeouts, type Timeouts } from '../runtime/world'
import type { ChainId, ChainSettings, RetentionRule } from '../world'
import { allowedAddresses } from './allowed-addresses'

/** A chain that bricks may read: its CAIP-2 id and its nodes. */
export type ReadableChain = Pick<ChainSettings, 'id' | 'rpcUrls' | 'typedUrls'>

/** How an installation’s engine is set up. */
export interface EngineSettings {
  databaseUrl: string
  /** The workers’ own role; the same as `databaseUrl` where no role could be made. */
  workersUrl: string
  phatDir: string
  chains: ChainSettings[]
  /** Chains that workflows may read although nothing settles there. */
  readOnlyChains?: ReadableChain[]
  homeChain: ChainId
  demoMarket: boolean
  /** `host:port` that workers may reach although it is not public. */
  allow: string[]
  /** How many requests a second all workers here together may send to any one host, with twice as many at once. When absent each thread has a rate of its own. */
  requestsPerHost?: number
  /** How many runs a minute others than schedules may start; when absent, any number. */
  runLimits?: RunLimits
  /** How many runs may be under way, in all engines, before schedules hold others back. */
  runsAtOnce?: number
  /** How long a block of the simulated network takes; 12 s when absent. */
  networkBlockMs?: number
  faults: FaultPlan
  lagMs?: number
  /** Which part of all workers misbehaves, in percent; when absent the operator’s setting says it. */
  workerFaults?: FaultParts
  threads: number
  timeouts: Timeouts
  /** How long runs stay whole; when absent the operator’s setting says it. */
  retention?: RetentionRule
}

const address = z.templateLiteral(['0x', z.string().regex(/^[0-9a-fA-F]{40}$/)])

/** A chain as settings files spell it; wei as decimal strings. */
export const chainSettingsSchema = z.object({
  id: z.string().regex(/^eip155:\d+$/),
  name: z.string().min(1),
  rpcUrls: z.array(z.url()).min(1),
  blockTimeMs: z.int().min(1),
  finality: z.object({ tag: z.enum(['latest', 'safe', 'finalized']), confirmations: z.int().min(0), timeoutMs: z.int().min(1) }),
  fees: z.object({
    kind: z.enum(['eip1559', 'legacy']),
    multiplier: z.number().min(1),
    capWei: z.string().regex(/^\d+$/).transform(BigInt),
  }),
  gas: z.object({ estimateMultiplier: z.number().min(1), deliveryMultiplier: z.int().min(1).max(30_000).exactOptional() }),
  anchor: address,
  feedFactory: address,
  local: z.boolean(),
})

/** Where the contracts of the first chain are, as the set-up wrote it, and how it is used where that was found out by asking its node. */
export const contractsSchema = z.object({
  chainId: z.int(),
  anchor: address,
  feedFactory: address,
  local: z.boolean(),
  settings: chainSettingsSchema.pick({ blockTimeMs: true, finality: true, fees: true, gas: true }).exactOptional(),
  samples: z.object({ token: address, receiver: address }).exactOptional(),
})

/** The chain that the set-up deployed its contracts on: the local one, or the one that `CHAIN_RPC_URL` names. */
export function firstChain(
  rpcUrl: string,
  { chainId, anchor, feedFactory, local, samples, settings }: z.output<typeof contractsSchema>,
): ChainSettings {
  return {
    id: `eip155:${chainId}`,
    name: local ? 'Local chain' : `Chain ${chainId}`,
    rpcUrls: [rpcUrl],
    blockTimeMs: 1_000,
    finality: { tag: 'latest', confirmations: 1, timeoutMs: 60_000 },
    fees: { kind: 'eip1559', multiplier: 2, capWei: 500_000_000_000n },
    gas: { estimateMultiplier: 1.25 },
    ...settings,
    anchor,
    feedFactory,
    local,
    ...(samples ? { samples } : {}),
  }
}

/** What a settings file says that people write. @throws {Fault} `settings_invalid`. */
function settingsIn(file: string): unknown {
  try {
    const { value, losses } = readPlainJson(textOfBytes(readFileSync(file)))
    for (const { message, remedy } of losses) console.error(`${file}: ${message} ${remedy}`)
    return value
  } catch (cause) {
    const { message, remedy } = Fault.from(cause)
    throw new Fault('settings_invalid', `${file}: ${message}`, { remedy, cause })
  }
}

/** Further chains of the installation, from `chains.json` beside its keys. */
function readChains(phatDir: string): ChainSettings[] {
  const file = path.join(phatDir, 'chains.json')
  if (!existsSync(file)) return []
  const parsed = z.array(chainSettingsSchema).safeParse(settingsIn(file))
  if (parsed.success) return parsed.data
  const [issue] = parsed.error.issues
  throw new Fault('settings_invalid', `${file}: ${issue?.path.join('.')}: ${issue?.message}`, {
    remedy: 'Correct the file and start again.',
  })
}

const readOnlySchema = z.record(z.string().regex(/^eip155:\d+$/), z.array(z.url({ protocol: /^https?$/ })).min(1))

/** Chains to read only, from `nodes.json` beside the keys: `{"eip155:1": ["https://…"]}`. @throws {Fault} `settings_invalid`. */
function readOnlyChains(phatDir: string): ReadableChain[] {
  const file = path.join(phatDir, 'nodes.json')
  if (!existsSync(file)) return []
  const settings = settingsIn(file)
  try {
    return Object.entries(readOnlySchema.parse(settings)).map(([id, rpcUrls]) => ({ id, rpcUrls }))
  } catch (cause) {
    throw new Fault('settings_invalid', `${file} does not name chains and their nodes.`, {
      remedy: 'Write it as {"eip155:1": ["https://node.example.com"]}.',
      cause,
    })
  }
}

/** Every chain that the bricks of an installation may read. */
export const readableChains = ({
  chains,
  readOnlyChains: others = [],
}: Pick<EngineSettings, 'chains' | 'readOnlyChains'>): ReadableChain[] => [
  ...chains,
  ...others.filter(({ id }) => !chains.some((chain) => chain.id === id)),
]

/** What a command without a database may read: the chains of `PHAT_DIR`, the set-up’s one at `rpcUrl`. @throws {Fault} `settings_invalid`. */
export function chainsIn(phatDir: string, rpcUrl: string | undefined): ReadableChain[] {
  return readableChains({ chains: [...firstIn(phatDir, rpcUrl), ...readChains(phatDir)], readOnlyChains: readOnlyChains(phatDir) })
}

function firstIn(phatDir: string, rpcUrl: string | undefined): ChainSettings[] {
  const file = path.join(phatDir, 'contracts.json')
  return rpcUrl && existsSync(file) ? [firstChain(rpcUrl, contractsSchema.parse(JSON.parse(readFileSync(file, 'utf8'))))] : []
}

/** The address of a chain’s node. @throws {Fault} `settings_invalid` for one that no request can go to. */
function chainUrl(text: string | undefined): string | undefined {
  if (!text || /^https?:$/.test(URL.canParse(text) ? new URL(text).protocol : '')) return text
  // It is not repeated: a key may be part of it.
  throw new Fault('settings_invalid', 'CHAIN_RPC_URL is no HTTP address.', {
    remedy: 'Write it with http:// or https:// in front, such as http://127.0.0.1:8545.',
  })
}

/** Members that are to misbehave. @throws {Fault} `settings_invalid`. */
function faultsIn(text: string): FaultPlan {
  try {
    return faultPlanSchema.parse(JSON.parse(text))
  } catch (cause) {
    throw new Fault('settings_invalid', `PHAT_FAULTS is “${text}”.`, {
      remedy: `Write it as {"lie":1}; the kinds are ${FAULT_KINDS.join(', ')}.`,
      cause,
    })
  }
}

/** Workers that are to misbehave. @throws {Fault} `settings_invalid`. */
function workerFaultsIn(text: string): FaultParts {
  try {
    return faultPartsSchema.parse(JSON.parse(text))
  } catch (cause) {
    throw new Fault('settings_invalid', `PHAT_WORKER_FAULTS is “${text}”.`, {
      remedy: `Write it as {"lie":5}, in percent of all workers, 100 at most; the kinds are ${FAULT_KINDS.join(', ')}.`,
      cause,
    })
  }
}

/** Without a thread no worker would answer, and every run be refused. @throws {Fault} `settings_invalid`. */
function threadsIn(text: string): number {
  if (/^[1-9]\d{0,2}$/.test(text)) return Number(text)
  throw new Fault('settings_invalid', `PHAT_THREADS is “${text}”.`, { remedy: 'Set it to a number of threads, such as 2.' })
}

function hostRate(text: string): number {
  const rate = Number(text)
  if (rate > 0 && Number.isFinite(rate)) return rate
  throw new Fault('settings_invalid', `PHAT_HOST_RATE is “${text}”.`, { remedy: 'Set it to requests a second, such as 20.' })
}

/** Such as `30 days`, `1000 runs`, both with a comma between, or `all`. @throws {Fault} `settings_invalid`. */
function keepDetails(text: string): RetentionRule {
  const [, days, runs] = /^(?:([1-9]\d{0,3}) days?)?(?:, )?(?:([1-9]\d{0,8}) runs?)?$/.exec(text) ?? []
  const limit = (count: string | undefined) => (count === undefined ? null : Number(count))
  if (text === 'all' || ((days ?? runs) !== undefined && Number(days ?? MIN_DETAIL_DAYS) >= MIN_DETAIL_DAYS))
    return { days: limit(days), runs: limit(runs) }
  throw new Fault('settings_invalid', `PHAT_KEEP_DETAILS is “${text}”.`, {
    remedy: `Write it as “30 days” (at least ${MIN_DETAIL_DAYS}), “1000 runs”, “30 days, 1000 runs”, or “all”.`,
  })
}

/** A whole number above 0. @throws {Fault} `settings_invalid`. */
function countIn(env: NodeJS.ProcessEnv, name: string, unset: number, unit = 'runs a minute'): number {
  const text = env[name]
  if (!text) return unset
  if (/^[1-9]\d{0,8}$/.test(text)) return Number(text)
  throw new Fault('settings_invalid', `${name} is “${text}”.`, { remedy: `Set it to a number of ${unit}, such as ${unset}.` })
}

/** Reads the settings from the environment; an empty variable is an unset one. @throws {Fault} `settings_invalid`. */
export function settingsFromEnv(env: NodeJS.ProcessEnv = process.env): EngineSettings {
  const databaseUrl = env.DATABASE_URL
  if (!databaseUrl)
    throw new Fault('settings_invalid', 'DATABASE_URL is not set.', { remedy: 'Start with npx phat start, or name a Postgres database.' })
  // Next.js would pack everything that this might name.
  const phatDir = path.resolve(/* turbopackIgnore: true */ env.PHAT_DIR || '.phat')
  const chains = [...firstIn(phatDir, chainUrl(env.CHAIN_RPC_URL)), ...readChains(phatDir)]
  const [home] = chains
  if (!home) {
    throw new Fault('settings_invalid', 'No chain is set up.', {
      remedy: 'Start with npx phat start, or set CHAIN_RPC_URL and run phat setup.',
    })
  }
  return {
    databaseUrl,
    workersUrl: env.WORKERS_DATABASE_URL || databaseUrl,
    phatDir,
    chains,
    readOnlyChains: readOnlyChains(phatDir),
    homeChain: home.id,
    demoMarket: chains.some(({ local: isLocal }) => isLocal),
    allow: allowedAddresses(env),
    requestsPerHost: env.PHAT_HOST_RATE ? hostRate(env.PHAT_HOST_RATE) : 100,
    runLimits: { perDeployment: countIn(env, 'PHAT_DEPLOYMENT_RUNS', 600), perOwner: countIn(env, 'PHAT_OWNER_RUNS', 1_200) },
    runsAtOnce: countIn(env, 'PHAT_RUNS_AT_ONCE', 500, 'runs'),
    networkBlockMs: countIn(env, 'PHAT_NETWORK_BLOCK_MS', usualBlockMs, 'milliseconds'),
    faults: env.PHAT_FAULTS ? faultsIn(env.PHAT_FAULTS) : {},
    ...(env.PHAT_WORKER_FAULTS ? { workerFaults: workerFaultsIn(env.PHAT_WORKER_FAULTS) } : {}),
    threads: env.PHAT_THREADS ? threadsIn(env.PHAT_THREADS) : 2,
    timeouts: defaultTimeouts,
    ...(env.PHAT_KEEP_DETAILS ? { retention: keepDetails(env.PHAT_KEEP_DETAILS) } : {}),
  }
}
