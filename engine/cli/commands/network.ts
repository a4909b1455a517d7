import { parseArgs } from 'node:util'
import * as z from 'zod'
import { Fault } from '../../../bricks/kit'
import { defaultNetworkFaults, faultFileSchema } from '../../simulator/machine/faults/fault-file'
import { defaultNetworkSettings, Network, type NetworkSummary } from '../../simulator/machine/network'
import { DETECTION_RULES, type DetectionRule } from '../../simulator/machine/parts'
import { playScenario, type ScenarioRow, scenarioSchema } from '../../simulator/machine/scenario'
import { type Command, EXIT, onlyFile, UsageError, wholeNumber } from '../command'
import { readPlain } from '../read-graph'
import { readWorkerNumber, showWorker } from '../show-worker'

const MAX_WORKERS = 1_000_000
const MAX_BLOCKS = 10_000_000

/** `phat network`: simulates the worker network, or plays a scenario file. */
export const command: Command = {
  help: `phat network [--workers N] [--blocks N] [--seed S] [--rule published|ours] [--faults FILE] [--json]
phat network worker N [the same options]
phat network scenario FILE [--json]

Simulates the worker network, with a block every 12 seconds: rewards, slashing, stake pools and failing machines. No machine or money is real.
--workers  the number of workers, up to 1,000,000 (default: 23000)
--blocks   the number of blocks to simulate (default: 7200, one day)
--seed     the random seed; the same seed gives the same network and state hash
--rule     how dead machines are detected: by challenges, as published (default), or also by regional reports (ours)
--faults   the faults to inject: a JSON array such as [{"kind":"outage","region":"Europe","at":100,"lasts":300}]
           They replace the defaults: 1 % of machines crash per day, and 2 % respond two blocks late.
--json     print {stateHash, blocks, workers, online, totalV, paid, treasury, slashed, seconds, detectionBlocks: {mean, p99}},
           or {quote, asked, policy, verdict, …} for a worker. Amounts are in PHA, seconds is CPU time, and slashed is lost V.
worker     prints the final state of worker N, and prints and verifies its processor’s remote attestation (quote)
scenario   applies the published rules to the workers and events in FILE, and prints a row per event and then per worker
Exit 0: success. 1: the file is invalid, or the worker has no valid quote.`,
  async run(args) {
    const { values, positionals } = parseArgs({
      args,
      allowPositionals: true,
      options: {
        workers: { type: 'string' },
        blocks: { type: 'string' },
        seed: { type: 'string' },
        rule: { type: 'string' },
        faults: { type: 'string' },
        json: { type: 'boolean' },
      },
    })
    const json = values.json ?? false
    const [what, ...rest] = positionals
    try {
      if (what === undefined) return await simulate({ ...values, json })
      if (what === 'worker') {
        const worker = readWorkerNumber(rest)
        return showWorker((await runSimulation(values)).network, worker, json)
      }
      if (what !== 'scenario') throw new UsageError(`There is no “phat network ${what}”.`)
      const other = Object.keys(values).find((name) => name !== 'json')
      if (other !== undefined) throw new UsageError(`A scenario file contains all its settings, so --${other} is not allowed.`)
      const rows = playScenario(await readAs(scenarioSchema, onlyFile(rest, 'scenario file')))
      if (json) console.log(JSON.stringify(rows))
      else printRows(rows)
      return EXIT.ok
    } catch (error) {
      if (!(error instanceof Fault) || error.code !== 'bad_input') throw error
      if (json) console.log(JSON.stringify({ ok: false, fault: error }))
      else console.error(`${error.message}\n${error.remedy}`)
      return EXIT.different
    }
  },
}

interface NetworkOptions {
  workers?: string
  blocks?: string
  seed?: string
  rule?: string
  faults?: string
}

/** Simulates the network that the options describe. */
async function runSimulation({
  workers = '23000',
  blocks = '7200',
  seed = defaultNetworkSettings.seed,
  rule = 'published',
  faults,
}: NetworkOptions) {
  if (!isRule(rule)) throw new UsageError(`--rule takes ${DETECTION_RULES.join(' or ')}, not “${rule}”.`)
  const settings = {
    ...defaultNetworkSettings,
    seed,
    rule,
    workers: wholeNumber(workers, '--workers', 1, MAX_WORKERS),
    faults: faults === undefined ? defaultNetworkFaults : await readAs(faultFileSchema, faults),
  }
  const count = wholeNumber(blocks, '--blocks', 0, MAX_BLOCKS)
  const cpuAtStart = process.cpuUsage()
  const network = new Network(settings)
  network.run(count)
  const { user, system } = process.cpuUsage(cpuAtStart)
  return { network, seconds: (user + system) / 1e6 }
}

async function simulate({ json, ...asked }: NetworkOptions & { json: boolean }) {
  const { network, seconds } = await runSimulation(asked)
  const { detectionBlocks, ...summary } = network.summary()
  const result = { stateHash: network.stateHash(), ...summary, seconds, detectionBlocks }
  if (json) console.log(JSON.stringify(result))
  else printSummary(result)
  return EXIT.ok
}

const isRule = (text: string): text is DetectionRule => DETECTION_RULES.some((rule) => rule === text)

/** @throws {Fault} `bad_input`, which lists every invalid field. */
async function readAs<T>(schema: z.ZodType<T>, file: string): Promise<T> {
  const { data, error } = schema.safeParse(await readPlain(file))
  if (data !== undefined) return data
  throw new Fault('bad_input', `${file} is invalid:\n${z.prettifyError(error as z.ZodError)}`, {
    remedy: 'The manual describes the format: see “Simulator” for faults, and “Command line” for scenarios.',
  })
}

const formatInteger = (value: number) => Math.round(value).toLocaleString('en-US')

function printSummary(result: NetworkSummary & { stateHash: string; seconds: number }): void {
  const { mean, p99 } = result.detectionBlocks
  const detectionText = mean === null ? 'none detected' : `detected after ${mean.toFixed(1)} blocks on average, 99 % within ${p99}`
  const lines = {
    simulated: `${formatInteger(result.blocks)} blocks of ${formatInteger(result.workers)} workers in ${result.seconds.toFixed(2)} s`,
    online: formatInteger(result.online),
    'total V': `${formatInteger(result.totalV)} PHA`,
    paid: `${formatInteger(result.paid)} PHA, and ${formatInteger(result.treasury)} PHA to the treasury`,
    slashed: `${formatInteger(result.slashed)} PHA of V`,
    'dead machines': detectionText,
    'state hash': result.stateHash,
  }
  for (const [name, text] of Object.entries(lines)) console.log(`${name.padEnd(14)} ${text}`)
}

function printRows(rows: readonly ScenarioRow[]): void {
  const columns = ['block', 'type', 'worker', 'V', 'Pt', 'payout', 'treasury', 'state'] as const
  const texts = [columns, ...rows.map((row) => columns.map((name) => String(row[name])))]
  const widths = columns.map((_, at) => texts.reduce((widest, row) => Math.max(widest, row[at]?.length ?? 0), 0))
  for (const row of texts)
    console.log(
      row
        .map((text, at) => text.padEnd(widths[at] ?? 0))
        .join('  ')
        .trimEnd(),
    )
}
