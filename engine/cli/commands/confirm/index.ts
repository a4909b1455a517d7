import path from 'node:path'
import { Fault, formatDuration, pairSetting } from '../../../../bricks/kit'
import { MAX_NAME_LENGTH, MAX_SOURCES } from '../../../../bricks/kit/sources/limits'
import { loadWholeCatalogue } from '../../../host/start/load-catalogue'
import { replayExchanges } from '../../../protocol/observe/exchanges'
import { withSources } from '../../../sdk/run/sources'
import { migrateGraph } from '../../../workflow/compile/migrate-graph'
import { isOutdated } from '../../../workflow/compile/migrate-nodes'
import type { Graph } from '../../../workflow/graph/graph'
import { type Command, UsageError, wholeNumber } from '../../command'
import { confirmContractAgain } from '../../confirm/address/confirm-again'
import { isAddress, readAddressChoices, readAddressSource } from '../../confirm/address/flags'
import { chooseInWorkflow, confirmEntry } from '../../confirm/confirm-entry'
import { confirmListInWorkflow } from '../../confirm/confirm-list'
import { confirmInWorkflow, isUrl } from '../../confirm/confirm-sources'
import { FEED_SOURCES } from '../../confirm/draw-feed'
import type { Network } from '../../confirm/fetch-response'
import { countSources, findSourcesBrick, joinSources } from '../../confirm/join-sources'
import { LIST_OPTIONS } from '../../confirm/list-flags'
import { readArguments, readSpread, refuseOtherFlags, type SourceArgument } from '../../confirm/read-arguments'
import { readDuration } from '../../confirm/read-duration'
import { loadWorkflow } from '../../deploying/load-workflow'
import { readFrom } from '../../read-graph'
import { readRecording } from '../dry-run'
import { finish } from './finish'
import { help } from './help'

const MODULE = /\.m?[jt]s$/

/** `phat confirm`: shows what a run would read from a source, and records it in a workflow. */
export const command: Command = {
  help,
  async run(args) {
    const [first, second] = readArguments(args).sources
    const isWorkflow = await isWorkflowFile(first.name)
    const isAdding = isWorkflow && second !== undefined
    const parsed = readArguments(args, isAdding)
    const { values, sources } = parsed
    const { out, write, reader: readerId, every, recipe, 'min-sources': min, 'http-replay': replayFile, rpc: rpcUrls } = values
    checkArguments(parsed, isWorkflow ? first.name : undefined, isAdding)
    const recording = replayFile === undefined ? undefined : await readRecording(replayFile)
    const nowMs = recording?.nowMs ?? Date.now()
    const network: Network = (built, work) =>
      recording
        ? work({ clock: { nowMs: () => nowMs }, httpOf: () => replayExchanges(recording.exchanges) })
        : withSources(built, { live: true, rpcUrls }, work)
    const target = write ? first.name : out
    const context = { network, nowMs }
    const graph = isWorkflow ? await loadGraph(first.name) : undefined
    const ofList = graph && !isAdding && (await confirmListInWorkflow(graph, readerId, first, context))
    if (ofList) return finish(ofList, { target, before: graph, json: values.json })
    const listFlag = Object.keys(LIST_OPTIONS).find((name) => name in values)
    if (listFlag) throw new UsageError(`--${listFlag} needs a workflow in which Safe calls pays a list. Pass a saved list with --response.`)
    const output = { target, json: values.json, hasRpc: rpcUrls !== undefined }
    if (graph && !isAdding) return finish(await confirmAgain(graph, readerId, first, context), { ...output, before: graph })

    for (const { name, flags } of sources) refuseOtherFlags(flags, isAddress(name) ? 'address' : 'URL')
    const addresses = sources.filter(({ name }) => isAddress(name)).map(readAddressSource)
    const joining = { addresses, urls: sources.filter(({ name }) => !isAddress(name)) }
    const probing = { ...context, catalogue: await loadWholeCatalogue() }
    const ofPrices = { ...(parsed.pair !== undefined && { pair: readPair(parsed.pair) }), ...(parsed.lowerOfBoth && { lowerOfBoth: true }) }
    if (graph) {
      const node = findSourcesBrick(graph, readerId, '--reader')
      if (ofPrices.pair && node.config.pair && ofPrices.pair !== node.config.pair)
        throw new UsageError(`“${node.id}” gives ${node.config.pair}. To change that, edit its pair in the workflow.`)
      const to = { graph, node: { ...node, config: { ...node.config, ...ofPrices } } }
      return finish(await joinSources(joining, to, probing), { ...output, before: graph })
    }
    const most = addresses.length > 0 ? MAX_SOURCES : sources.length
    const settings = {
      ...readSpread(values),
      ...ofPrices,
      ...(min !== undefined && { minSources: wholeNumber(min, '--min-sources', 1, most) }),
    }
    const feed = { everyMs: every === undefined ? undefined : readDuration(every, '--every'), recipe, name: values.name?.trim(), settings }
    const outcome = await joinSources(joining, { feed, isDrawn: out !== undefined, recipeOption: '--recipe' }, probing)
    const notes = outcome.graph ? [`It writes ${describeValue(outcome.graph)} to a feed ${describeSchedule(outcome.graph, every)}.`] : []
    return finish({ ...outcome, notes: [...notes, ...(outcome.notes ?? [])] }, output)
  },
}

/** Reviews the reader or the entry of a workflow that the options name. @throws {Fault | UsageError} */
async function confirmAgain(graph: Graph, id: string | undefined, source: SourceArgument, context: { network: Network; nowMs: number }) {
  const chosen = chooseInWorkflow(graph, id, source.entryName)
  if (!('isContract' in chosen)) {
    refuseOtherFlags(source.flags, 'URL')
    if (source.flags.some(({ name }) => name === 'pair')) throw new UsageError('--pair needs a new source. Edit the pair in the workflow.')
    return 'entry' in chosen ? confirmEntry(graph, chosen, source, context) : confirmInWorkflow(graph, chosen, source, context)
  }
  const flags = source.flags.filter(({ name }) => name !== 'range' || !source.proposesRange)
  refuseOtherFlags(flags, 'address')
  const given = { choices: readAddressChoices(flags), proposesLimits: source.proposesRange }
  return confirmContractAgain(graph, chosen, given, { ...context, catalogue: await loadWholeCatalogue() })
}

function readPair(written: string): string {
  const pair = pairSetting().safeParse(written.replace(/\s/g, '').toUpperCase()).data
  if (pair === undefined) throw new UsageError(`--pair takes two symbols such as ETH/USD, not “${written}”.`)
  return pair
}

function describeValue(graph: Graph): string {
  const { count, min, isMixed } = countSources(graph, FEED_SOURCES)
  if (isMixed) return `the lower of the rate and the market price, for which ${min} must answer and agree,`
  return count > 1 ? `the median of the sources, of which ${min} must answer and agree,` : 'the value'
}

function describeSchedule({ nodes }: Graph, typed: string | undefined): string {
  const [interval, deviation] = ['interval', 'deviation'].map((id) => nodes.find(({ brick }) => brick === id)?.config)
  const shorten = (ms: unknown) => formatDuration(Number(ms)).replace(/\s/g, '').replace('min', 'm')
  const every = typed ?? shorten(interval?.everyMs)
  if (!deviation) return `every ${every}`
  return `when it moves by ${deviation.percent}\u00a0%, and at least every ${shorten(deviation.heartbeatMs)}. It runs every ${every}`
}

type Arguments = ReturnType<typeof readArguments>

/** Standard input can be read only once, and so is always a response. */
const isWorkflowFile = async (name: string): Promise<boolean> =>
  !isUrl(name) &&
  !isAddress(name) &&
  name !== '-' &&
  (MODULE.test(name) || (await readFrom(name, (text) => /format["”]?\s*:\s*["“]phat\.graph\//.test(text))))

function checkArguments({ values: all, sources }: Arguments, workflow: string | undefined, isAdding: boolean): void {
  const { out, write, reader, every, 'min-sources': min, 'http-replay': replay, ...values } = all
  const isWorkflow = workflow !== undefined
  const inputs = [replay, workflow, ...sources.flatMap(({ name, responseFile }) => [name, responseFile])]
  const hasFile = !sources.every(({ name }) => isUrl(name) || isAddress(name))
  const problems: [unknown, string][] = [
    [isAdding && hasFile, 'Specify one workflow file. Only URLs and addresses may follow it.'],
    [!isWorkflow && (write || reader !== undefined), '--write and --reader need a workflow file.'],
    [replay !== undefined && values.rpc, '--rpc cannot be combined with --http-replay.'],
    [
      isWorkflow && (values.name ?? values['max-spread'] ?? values['max-spread-abs']) !== undefined,
      '--name, --max-spread and --max-spread-abs need a new feed. In a workflow, change the settings of its bricks.',
    ],
    [
      [values.name, ...sources.map(({ entryName }) => entryName)].some(
        (name) => name !== undefined && (!name.trim() || name.length > MAX_NAME_LENGTH),
      ),
      `--name and --source take 1 to ${MAX_NAME_LENGTH} characters.`,
    ],
    [write && out !== undefined, '--write cannot be combined with --out.'],
    [write && MODULE.test(workflow ?? ''), '--write cannot edit a module. Copy the reader’s settings from --json, or use --out.'],
    [(isWorkflow || out === undefined) && (every ?? min) !== undefined, '--every and --min-sources need a new feed with --out.'],
    [isWorkflow && values.recipe, '--recipe needs a new feed. In a workflow, change the settings of its bricks.'],
    [!isWorkflow && out !== undefined && hasFile, 'A feed needs a URL. Specify it as URL --response FILE.'],
    [out !== undefined && inputs.some((name) => name && path.resolve(name) === path.resolve(out)), '--out would overwrite an input file.'],
    [out !== undefined && MODULE.test(out), '--out writes JSON. Choose a name that ends in .json.'],
  ]
  const [, problem] = problems.find(([applies]) => applies) ?? []
  if (problem) throw new UsageError(problem)
}

async function loadGraph(file: string): Promise<Graph> {
  const parsed = await loadWorkflow(file)
  if (parsed.ok) {
    const catalogue = await loadWholeCatalogue()
    const graph = migrateGraph(parsed.graph, catalogue)
    // Confirming writes today’s settings, which a brick of an earlier version would read with another meaning.
    const outdated = graph.nodes.find((node) => isOutdated(node, catalogue) && !node.disabled)
    if (!outdated) return graph
    throw new Fault('brick_changed', `${file}: “${outdated.id}” has an earlier version.`, {
      remedy: 'Run “phat upgrade” on the file first.',
    })
  }
  const [first] = parsed.diagnostics
  throw new Fault(first?.code ?? 'bad_graph', `${file}: ${first?.message}`, { remedy: '“phat compile” lists the file’s errors.' })
}
