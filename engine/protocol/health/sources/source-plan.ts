import { hostOf, type Json, truncate } from '../../../../bricks/kit'
import { noteKeyOf, spreadKeyOf } from '../../../../bricks/kit/sources/note-key'
import type { BundleContent, BundleStep } from '../../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../../workflow/compile/resolve'

/** One of the sources that a brick lists and queries together, such as an exchange of the Price oracle. */
export interface ListedSource {
  /** Its key in the notes of the brick’s trace. */
  id: string
  url: string
  /** Set for a contract. Its value may be used although it fails, as a rate’s limit is. */
  chain?: string | undefined
  name: string
  symbol: string | null
  /** Only the sources of one group can replace each other. */
  group: string | undefined
  /** Set if its group needs another number of sources than the step. */
  minSources?: number | undefined
  isConfirmed: boolean
  isUndated: boolean
  secrets: readonly string[]
  read: ((body: Json) => unknown) | undefined
}

/** A step that requests outside data before the agreement. */
export interface SourceStep {
  node: string
  /** Its hosts or chains. */
  name: string
  url: string | undefined
  /** Its errors may name the installation’s RPC nodes. */
  readsChain: boolean
  secrets: readonly string[]
  /** Whether it requests the same URL in every run, and no later brick checks the value’s age. */
  isUndated: boolean
  /** Empty if the step itself is the source. */
  listed: ListedSource[]
  /** How many of its own sources the step needs, if it can do without some. */
  minSources: number | undefined
  /** The step and the later steps that depend on no other source, in run order. They extract its value. */
  branch: string[]
  /** The confirmed readers in `branch`. */
  readers: string[]
  /** The first brick that can go on without its value, such as a Fallback, with its number of inputs and the step that takes their median. */
  join?: { node: string; port: string; inputs: number; minSources: number | undefined; median: string | undefined }
  /** Whether runs can succeed while it fails, so that nothing else reports the failure. */
  isRedundant: boolean
  /** Whether the trigger’s message chooses what is requested, so that an error may be the sender’s. */
  dependsOnMessage: boolean
  /** The first agree brick that its value reaches. */
  agreeNode: string | undefined
  /** Set if it reaches several agree bricks. The last number of `branch` may then belong to any of them. */
  feedsSeveralValues?: boolean
}

const TRIGGER_TIME_PORTS = ['scheduled', 'time']

/** Finds the steps of a bundle that request outside data, in run order. */
export function sourceStepsOf({ plan }: Pick<BundleContent, 'plan'>, catalogue: Catalogue): SourceStep[] {
  const found: SourceStep[] = []
  const origins = new Map<string, SourceStep[]>()
  const trigger = plan.steps.find(({ part }) => part === 'trigger')?.id
  const fromMessage = new Set<string>()
  for (const step of plan.steps) {
    if (step.part !== 'head' && step.part !== 'frontier') continue
    const wires = Object.entries(step.inputs).filter(([port]) => port !== 'run')
    if (wires.some(([, { node, port }]) => (node === trigger ? !TRIGGER_TIME_PORTS.includes(port) : fromMessage.has(node))))
      fromMessage.add(step.id)
    const own = step.part === 'head' ? describe(step, catalogue, fromMessage.has(step.id)) : undefined
    if (own) found.push(own)
    const inputs = wires.map(([port, { node }]) => ({ port, sources: origins.get(node) ?? [] }))
    const sources = own ? [own] : [...new Set(inputs.flatMap((input) => input.sources))]
    origins.set(step.id, sources)
    if (step.part === 'frontier') {
      for (const source of sources) {
        if (source.agreeNode === undefined) source.agreeNode = step.id
        else source.feedsSeveralValues = true
      }
    } else if (sources.length === 1 && step.kind !== 'flow') {
      sources[0]?.branch.push(step.id)
      if (step.config.confirmed !== undefined) sources[0]?.readers.push(step.id)
    }

    const brick = findBrick(catalogue, step.brick, step.version)
    if (brick?.flow?.checksAge) for (const source of sources) source.isUndated = false
    const redundancy = !own && brick?.source?.redundancy?.(step.config)
    if (!redundancy) continue
    const minSources = redundancy.minSources ?? minItemsAfter(step, plan.steps, catalogue)
    const median = plan.steps.find(({ inputs, config }) => inputs.value?.node === step.id && config.operation === 'median')?.id
    for (const source of sources) {
      // A brick with one input, such as On failure, has no other source to use, but still hides the failure.
      if (inputs.length === 1) source.isRedundant = true
      const [first, ...others] = inputs.filter((input) => input.sources.includes(source))
      if (!first || others.length === inputs.length - 1) continue
      source.join ??= { node: step.id, port: first.port, inputs: inputs.length, minSources, median }
      source.isRedundant = true
    }
  }
  return found
}

/** Returns the length that a later brick requires of the list that `join` gives. */
function minItemsAfter(join: BundleStep, steps: readonly BundleStep[], catalogue: Catalogue): number | undefined {
  return steps
    .filter(({ inputs }) => Object.values(inputs).some(({ node }) => node === join.id))
    .map(({ brick, version, config }) => config[findBrick(catalogue, brick, version)?.data?.listUse?.(config).minimum?.path ?? ''])
    .find((minimum) => typeof minimum === 'number')
}

function describe(step: BundleStep, catalogue: Catalogue, dependsOnMessage: boolean): SourceStep | undefined {
  const { id: node, config } = step
  const brick = findBrick(catalogue, step.brick, step.version)
  const { hosts = [], chainsRead = [], secrets = [] } = brick?.permissions?.(config) ?? {}
  if (hosts.length + chainsRead.length === 0) return undefined
  const endpoints = brick?.source?.endpoints?.(config) ?? []
  const listed = endpoints
    .filter(({ id, url }, index) => endpoints.findIndex((other) => other.id === id && other.url === url) === index)
    .flatMap(({ id, url, chain, title, symbol = null, group, minSources, isConfirmed = false, isUndated = false, secrets = [], read }) =>
      id === undefined
        ? []
        : [
            {
              id: noteKeyOf({ id, group }),
              url,
              chain,
              name: title ?? hostOf(url),
              symbol,
              group,
              minSources,
              isConfirmed,
              isUndated,
              secrets,
              read,
            },
          ],
    )
  const minSources = brick?.source?.redundancy?.(config)?.minSources
  return {
    node,
    name: [...new Set([...hosts, ...chainsRead])].join(', '),
    url: endpoints[0]?.url,
    readsChain: chainsRead.length > 0,
    secrets,
    isUndated: endpoints.length > 0 && !dependsOnMessage,
    listed,
    minSources,
    branch: [],
    readers: [],
    isRedundant: listed.length > 1 || config.onFailure === 'value',
    dependsOnMessage,
    agreeNode: undefined,
  }
}

/** A single source: a step, or one entry in a step’s list. */
export interface PlannedSource {
  /** Identifies the source in every version that has it, and is the subject of its alert. */
  subject: string
  name: string
  step: SourceStep
  index: number
  entry: ListedSource | undefined
  /** Whether runs would not notice if it stopped updating. */
  isUndated?: boolean
  /** The sources that can replace each other share a pool. Absent if they cannot be counted. */
  pool: { id: string; total: number; needed: number | undefined } | undefined
}

/** Whether a source’s errors may name the installation’s RPC nodes. */
export const readsChain = ({ step, entry }: PlannedSource): boolean => (entry ? entry.chain !== undefined : step.readsChain)

/** Lists the single sources of some steps. */
export function listSources(steps: readonly SourceStep[]): PlannedSource[] {
  return steps.flatMap((step) =>
    (step.listed.length > 0 ? step.listed : [undefined]).map((entry, index) => ({
      subject: truncate(`${step.node} ${entry?.id ?? step.url ?? step.name}`, 300),
      name: entry?.group ? `${entry.name} ${entry.group}` : (entry?.name ?? step.name),
      step,
      index,
      entry,
      isUndated: (entry ?? step).isUndated,
      pool: poolOf(step, entry, steps),
    })),
  )
}

/** Returns the spread of a listed source’s group. It is followed like a source, so sources that are apart share one alert. */
export const spreadOf = ({ step, index, entry }: PlannedSource): PlannedSource => ({
  subject: `${step.node} ${spreadKeyOf(entry?.group)}`,
  name: entry?.group ? `The sources of ${entry.group}` : 'The sources',
  step,
  index,
  entry: undefined,
  pool: undefined,
})

/** Adds the spread of each group to a list of sources. */
export function withSpreads(sources: readonly PlannedSource[]): PlannedSource[] {
  const spreads = sources.filter(({ entry }) => entry).map(spreadOf)
  return [...sources, ...new Map(spreads.map((spread) => [spread.subject, spread])).values()]
}

function poolOf({ node, listed, minSources, join }: SourceStep, entry: ListedSource | undefined, steps: readonly SourceStep[]) {
  const total = listed.filter(({ group }) => group === entry?.group).length
  if (total > 1) return { id: `${node} ${entry?.group ?? ''}`, total, needed: entry?.minSources ?? minSources }
  if (!join) return undefined
  const joined = steps.filter((step) => step.join?.node === join.node)
  const ports = new Set(joined.flatMap((step) => (step.listed.length > 1 ? [] : [step.join?.port])))
  const hasOnePerInput = joined.length === join.inputs && ports.size === join.inputs
  return hasOnePerInput ? { id: join.node, total: join.inputs, needed: join.minSources } : undefined
}
