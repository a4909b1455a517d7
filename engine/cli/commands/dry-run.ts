import { parseArgs } from 'node:util'
import * as z from 'zod'
import { Fault } from '../../../bricks/kit'
import { noteKeyOfEntry } from '../../../bricks/kit/sources/entry-traits'
import { createHttp } from '../../adapters/http'
import { dryCommittee } from '../../analysis/dry-run/dry-committee'
import { type DryOptions, SOURCE_FAULTS, type SourceFaults } from '../../analysis/dry-run/dry-options'
import type { DryRunOutcome } from '../../analysis/dry-run/dry-outcome'
import { dryRun } from '../../analysis/dry-run/dry-run'
import { type LookBack, withPastTriggerInput } from '../../analysis/dry-run/look-back'
import { withPinsOf } from '../../analysis/dry-run/overrides'
import { sampleData } from '../../analysis/dry-run/sample/sample-data'
import { allowedAddresses, ssrfExemptionFor } from '../../host/start/allowed-addresses'
import type { Http } from '../../interfaces/http'
import type { TailResult } from '../../protocol/attest/evaluate-tail'
import { DEFAULT_COMMITTEE_SIZE } from '../../protocol/committee/default-terms'
import { replayExchanges } from '../../protocol/observe/exchanges'
import { exchangeSchema } from '../../protocol/observe/observation'
import { withSecrets } from '../../protocol/observe/secrets'
import type { DryRunResult } from '../../protocol/record/dry-run'
import { pastSchema } from '../../protocol/record/looked-back'
import { FAULT_KINDS, type FaultKind, type FaultPlan } from '../../simulator/faults'
import { defaultRosterSize } from '../../simulator/roster'
import type { Bundle } from '../../workflow/bundle/bundle'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import type { Catalogue } from '../../workflow/compile/resolve'
import { describeFileIssue } from '../../workflow/graph/describe-file-issue'
import type { Graph } from '../../workflow/graph/graph'
import { findReader } from '../../workflow/source/find-reader'
import { type Command, EXIT, onlyFile, UsageError, wholeNumber } from '../command'
import { compileGraph } from '../compile-graph'
import { entriesIn } from '../confirm/current-values'
import { loadWorkflow } from '../deploying/load-workflow'
import { secretsFromEnv } from '../env-secrets'
import { withConfiguredChains } from '../network-access'
import { agreementLines, type CompiledDryRun, outcomeLines, stepLines } from '../outcome/dry-run-lines'
import { readPlain } from '../read-graph'
import { quoteWord } from '../terminal/quote-word'
import { oneLine } from '../terminal/safe-console'
import { formatDiagnostic } from './compile'

const exchangeListSchema = z.array(exchangeSchema).transform((exchanges) => ({ exchanges, nowMs: undefined }))
const recordingSchema = z.looseObject({ nowMs: z.int().optional(), exchanges: z.array(exchangeSchema) })

/** `phat dry-run`: runs a graph on a committee without writing anything. */
export const command: Command = {
  help: `phat dry-run FILE [--committee N] [--seed S] [--fault lie=1,crash=1] [--source HOST=429]
             [--until NODE] [--past newest|HASH] [--no-pins] [--sample] [--http-replay FILE]
             [--rpc URL]… [--json]

Runs the workflow in FILE on simulated workers, and prints what it would write or send. Each worker makes its own requests. Nothing is written or sent.
Chains are read through CHAIN_RPC_URL, or else through the local chains of “phat start”. The files chains.json and nodes.json in PHAT_DIR add more RPC nodes.
To read a chain that was added in the app, list it in nodes.json, or pass --rpc.
The environment variable PHAT_SECRET_NAME gives the value of {secret:NAME}.

--committee    the number of workers, from 1 to 31 (default: ${DEFAULT_COMMITTEE_SIZE})
--seed         the random seed that selects the workers, and the wrong values that faulty workers report; the same seed repeats both
--fault        make a number of workers misbehave: crash, lag, lie, collude or equivocate
--source       make a source fail with 429, 451, html, slow or stale. A source is a host, a chain such as eip155:1, or a demo market such as market.demo.invalid/kraken.
               A pool, rate or feed in Sources is its chain and its address in lower case, as in eip155:1:0xabc….
               HOST=451:2 affects only two workers. Repeat the option for each source.
--until        stop after this brick, and run only the bricks that it depends on
--past         start a chain trigger with real data instead of a sample.
               “newest” takes the latest matching event, the current value or the latest block.
               A transaction hash takes that transaction’s event, even if the event is old or would not start a run.
               “newest” searches about 25,000 blocks. It searches 200 if the RPC node allows only 10 blocks per request.
--no-pins      ignore pinned outputs, and run those bricks too
--sample       use model-written sample responses instead of the network. They cover every template, and need no secrets.
--http-replay  use recorded responses: a JSON array of {request, reply|fault}, or {nowMs, exchanges}
--rpc          a node of an EVM chain, which is read instead of the configured ones; repeatable
--json         print each worker’s values, the agreement and the report. The field sourceErrors groups the failed requests by cause.

Exit 0: the workers agreed, or the run stopped at --until.
Exit 1: the workflow does not compile.
Exit 3: the run was refused, or it failed.`,
  async run(args) {
    const { values, positionals } = parseArgs({
      args,
      allowPositionals: true,
      options: {
        committee: { type: 'string', default: String(DEFAULT_COMMITTEE_SIZE) },
        seed: { type: 'string', default: 'phat' },
        fault: { type: 'string', multiple: true, default: [] },
        source: { type: 'string', multiple: true, default: [] },
        until: { type: 'string' },
        past: { type: 'string' },
        'no-pins': { type: 'boolean' },
        sample: { type: 'boolean', default: false },
        'http-replay': { type: 'string' },
        rpc: { type: 'string', multiple: true, default: [] },
        json: { type: 'boolean' },
      },
    })
    const n = wholeNumber(values.committee, '--committee', 1, 31)
    const faults = readFaults(values.fault, n)
    const past = readPast(values.past)
    const { sample, 'http-replay': replayFile } = values
    if (sample && (past || replayFile !== undefined))
      throw new UsageError(`--sample cannot be combined with ${past ? '--past' : '--http-replay'}, which uses real data.`)
    const file = onlyFile(positionals, 'workflow file')
    const parsed = await loadWorkflow(file)
    if (!parsed.ok) {
      if (values.json) console.log(JSON.stringify({ ok: false, diagnostics: parsed.diagnostics }))
      else for (const diagnostic of parsed.diagnostics) console.error(formatDiagnostic(diagnostic))
      return EXIT.different
    }
    const { graph, warnings = [] } = parsed
    const given = values['no-pins'] ? {} : withPinsOf(graph)
    const options = { sources: readSources(values.source, n), given, ...(values.until === undefined ? {} : { until: values.until }) }
    const { compiled, catalogue } = await compileGraph(graph)
    const bundle = compiled && makeBundle(compiled)
    let tail: TailResult | undefined
    const onOutcome = (reached: TailResult) => {
      tail = reached
    }
    const request = { n, seed: values.seed, faults, options, past, replayFile, rpcUrls: values.rpc, sample, bundle, catalogue, onOutcome }
    const dryRunOutcome = await executeDryRun(graph, request)
    const result = { ...dryRunOutcome, diagnostics: [...warnings, ...dryRunOutcome.diagnostics] }
    if (values.json) console.log(JSON.stringify(result))
    else if (bundle) {
      const replay = replayFile === undefined ? [] : ['--http-replay', replayFile]
      printResult({ result, tail, bundle, catalogue }, [
        ...(given.pins
          ? [`These bricks used their pinned outputs: ${Object.keys(given.pins).join(', ')}. Add --no-pins to run them.`]
          : []),
        ...readersToConfirm(graph, result).map(
          (options) => `Check the source with: phat confirm ${[file, ...options, ...replay].map(quoteWord).join(' ')}`,
        ),
      ])
    } else {
      console.log('Not started: the workflow has errors. Fix them, then run again.')
      printDiagnostics(result)
    }
    if (result.bundleId === undefined) return EXIT.different
    return result.ok || result.stoppedAt !== undefined ? EXIT.ok : EXIT.refused
  },
}

interface DryRunRequest {
  n: number
  seed: string
  faults: FaultPlan
  options: DryOptions
  past: LookBack['past'] | undefined
  replayFile: string | undefined
  rpcUrls: readonly string[]
  sample: boolean
  /** Undefined if the workflow does not compile. */
  bundle: Bundle | undefined
  catalogue: Catalogue
  onOutcome(tail: TailResult): void
}

async function executeDryRun(graph: Graph, request: DryRunRequest): Promise<DryRunOutcome> {
  const { n, seed, faults, options, past, replayFile, sample, bundle, catalogue, onOutcome } = request
  const committee = { members: dryCommittee(seed, n), rosterSize: defaultRosterSize, seed, faults }
  const input = { graph, catalogue, ...committee, ...options, onOutcome, allowedHosts: allowedAddresses(), tick: () => performance.now() }
  if (sample) return dryRun({ ...input, ...sampleData })
  const recording = replayFile === undefined ? undefined : await readRecording(replayFile)
  const clock = { nowMs: () => recording?.nowMs ?? Date.now() }
  const live: Http | undefined = recording
    ? undefined
    : await withConfiguredChains(
        createHttp({ clock, demoMarket: true, allow: ssrfExemptionFor(input.allowedHosts) }),
        clock,
        request.rpcUrls,
      )
  const secrets = bundle ? secretsFromEnv(bundle.content, catalogue) : []
  const signedIn = live && withSecrets(live, secrets, clock.nowMs)
  const httpOf = () => signedIn ?? replayExchanges(recording?.exchanges ?? [])
  return dryRun({
    ...input,
    ...(past && bundle ? { given: await withPastTriggerInput(options.given ?? {}, { graph, catalogue, http: httpOf(), past }) } : {}),
    httpOf,
    clock,
  })
}

/** @throws {Fault} `no_file`. @throws {UsageError} when the file holds no recording. */
export async function readRecording(file: string) {
  let value: unknown
  try {
    value = await readPlain(file)
  } catch (error) {
    const { code, message, remedy } = Fault.from(error)
    throw code === 'no_file' ? error : new UsageError(`${message} ${remedy}`)
  }
  const schema = Array.isArray(value) ? exchangeListSchema : recordingSchema
  const { data, error } = schema.safeParse(value)
  if (data) return data
  const [issue] = error.issues
  throw new UsageError(`${file} is not a valid recording. ${issue ? describeFileIssue(issue, schema, value, 'the file') : ''}`)
}

export function readPast(text: string | undefined): DryRunRequest['past'] {
  const { success, data } = pastSchema.optional().safeParse(text)
  if (success) return data
  throw new UsageError(`--past takes “newest” or a transaction hash (0x and 64 hex digits), not “${text}”.`)
}

function readFaults(texts: readonly string[], n: number): FaultPlan {
  const plan: FaultPlan = {}
  for (const part of texts.flatMap((text) => text.split(','))) {
    const [kind = '', count = ''] = part.split('=')
    if (!FAULT_KINDS.includes(kind as FaultKind)) throw new UsageError(`--fault takes ${FAULT_KINDS.join(', ')}, not “${kind}”.`)
    plan[kind as FaultKind] = wholeNumber(count, `--fault ${kind}`, 0, n)
  }
  return plan
}

/** Parses `HOST=FAULT` or `HOST=FAULT:WORKERS`. A host may include a port, so the text is split at the last “=”. */
export function readSources(texts: readonly string[], n: number): SourceFaults {
  const read = texts.map((text): [string, SourceFaults[string]] => {
    const [, source = '', kind = '', count] = /^(.+)=([a-z0-9]+)(?::(\d+))?$/.exec(text) ?? []
    const fault = SOURCE_FAULTS.find((known) => known === kind)
    if (!fault)
      throw new UsageError(`--source takes HOST=FAULT or HOST=FAULT:WORKERS, FAULT one of ${SOURCE_FAULTS.join(', ')}; not “${text}”.`)
    return [source, count === undefined ? { fault } : { fault, workers: wholeNumber(count, `--source ${source}`, 0, n) }]
  })
  return Object.fromEntries(read)
}

/** Prints the outcome first, then the diagnostics, the agreement and the steps. */
function printResult(run: CompiledDryRun, notes: readonly string[]): void {
  console.log([...outcomeLines(run), ...notes].map(oneLine).join('\n'))
  printDiagnostics(run.result)
  for (const lines of [agreementLines(run), stepLines(run), [`Bundle: ${run.bundle.id}`]])
    if (lines.length > 0) console.log(['', ...lines].map(oneLine).join('\n'))
}

function printDiagnostics({ diagnostics }: DryRunResult): void {
  for (const diagnostic of diagnostics) console.error(formatDiagnostic(diagnostic as Parameters<typeof formatDiagnostic>[0]))
}

const NEEDS_CONFIRMING = ['source_changed', 'value_empty', 'out_of_bounds', 'source_deviates', 'rate_above_limit', 'pool_too_thin']

/** Returns the options of `phat confirm` for each reader or listed source that refused or doubted its response. */
export function readersToConfirm(graph: Graph, { steps, diagnostics }: DryRunResult): string[][] {
  const isDoubted = (id: string) => diagnostics.some(({ node, code }) => node === id && code === 'doubtful_input')
  const hasRefused = (id: string) => Object.hasOwn(steps, id) && steps[id]?.state === 'fault'
  return graph.nodes.flatMap(({ id, brick, config }) => {
    if (brick !== 'sources') return (isDoubted(id) || hasRefused(id)) && findReader(graph, id) ? [['--reader', id]] : []
    const entries = entriesIn(config).filter((entry) => entry !== undefined)
    return entries
      .filter((entry) => entry.kind !== 'market' && NEEDS_CONFIRMING.includes(steps[id]?.notes?.[noteKeyOfEntry(entry, entries)] ?? ''))
      .map(({ name }) => ['--reader', id, '--source', name])
  })
}
