import { withInnerIds } from '@/app/_graph/instances'
import { type Brick, lacksRequiredSetting, readSettings } from '@/bricks/kit'
import { chainName } from '@/bricks/kit/chains/chain-names'
import { FAILURE_OUTPUTS } from '@/bricks/kit/definition/write-result'
import { bypass, type Catalogue, expandGraph, findBrick, type Graph, type GraphNode, quorumOf, type Wire } from '@/engine/core'
import { answerPhrase } from '../frequency/answers'
import type { Compiled } from '../state/compiled'
import { cardTexts } from '../texts/cards'
import { describeArguments, withOwnName, withValueNames } from './name-values'

const texts = cardTexts.sentences

/** A brick that runs, with the wires into it. */
interface Step {
  id: string
  brick: Brick
  phrase: string
  inputs: readonly Wire[]
}

/** What a branch does. `condition` is set if the sentence can start with it, because it governs all of `acts`. */
interface Branch {
  condition?: string
  acts: string
}

/**
 * The “In words” summary: one sentence for each worker’s steps, one for the agreement, and one for each branch after it. A branch names every
 * step and condition on the way to its write, effect or Stop. Bricks that lead to none of these are left out.
 */
export function summariseGraph(
  canvasGraph: Graph,
  catalogue: Catalogue,
  { views: outer, result, answers }: Pick<Compiled, 'views' | 'result' | 'answers'>,
  n: number,
  nameChain = chainName,
): string[] {
  const expansion = expandGraph(canvasGraph)
  const graph = bypass(expansion.graph)
  const views = canvasGraph.meta.definitions ? { ...result.nodes, ...outer } : outer
  // Only the first row of a table is described.
  const tables = [...expansion.instances.values()].filter(({ node, rows }) => !node.disabled && rows && rows.size > 1)
  const laterRows = withInnerIds(
    canvasGraph,
    tables.flatMap(({ nodes }) => nodes.slice(1).map(({ id }) => id)),
  )
  const unnamed = [...stepsOf(graph, catalogue).values()].filter(({ id }) => !laterRows.has(id))
  const steps = new Map(nameValues(unnamed, graph, catalogue, views).map((step) => [step.id, step]))
  const unusedDecisions = new Set(
    result.diagnostics.flatMap(({ code, node, inside }) => (code === 'unused_decision' ? [inside?.node ?? node] : [])),
  )
  const isSignal = ({ from }: Wire) => views[from.node]?.outputs[from.port] === 'signal'
  const hasManySignals = (id: string) => Object.values(views[id]?.outputs ?? {}).filter((type) => type === 'signal').length > 1
  const guards = new Set(graph.wires.filter(isSignal).map(({ from }) => from.node))

  /** The conditions that a step waits for, including those that the conditions themselves wait for. */
  function conditionOf({ inputs }: Step, seen = new Set<string>()): string {
    const own: string[] = []
    const earlier: string[] = []
    const signals = inputs.filter(isSignal)
    for (const wire of inputs) {
      const { node, port } = wire.from
      const source = steps.get(node)
      if (!source || source.brick.kind === 'trigger') continue
      const results =
        port === source.brick.settle?.outcomePort ? 'delivered” or “failed' : FAILURE_OUTPUTS.includes(port) ? 'failed' : 'delivered'
      if (source.brick.kind === 'settle') own.push(texts.on(results))
      else if (isCondition(source.phrase) || source.brick.state?.writesOnce) {
        if (isSignal(wire) && isCondition(source.phrase)) own.push(port === 'false' ? negate(source.phrase) : source.phrase)
        if (!seen.has(node)) earlier.push(conditionOf(source, seen.add(node)))
      } else if (isSignal(wire) && (signals.length > 1 || hasManySignals(node))) {
        // “Continue if it is new” already says when the next step runs.
        if (signals.length > 1 || port !== 'pass' || !source.phrase.startsWith('continue')) own.push(texts.on(port))
      }
    }
    // Only a brick that merges signals has more than one.
    const conditions = [...earlier, [...new Set(own)].join(' or ')].filter(Boolean)
    // An “unless” that comes first would seem to cover the conditions after it.
    return conditions.toSorted((a, b) => Number(a.startsWith('unless')) - Number(b.startsWith('unless'))).join(' and ')
  }

  function describe(step: Step): string[] {
    const { id, brick, phrase } = step
    if (phrase === '' || unusedDecisions.has(id) || (isCondition(phrase) && guards.has(id))) return []
    const action = isCondition(phrase) ? `check ${phrase}` : phrase
    const condition = conditionOf(step)
    if (condition === '') return [action]
    return [isOutput(brick) ? `${action}${isCondition(condition) ? ',' : ''} ${condition}` : `(${condition}) ${action}`]
  }

  /** Describes a branch, and how often its call happens. */
  function describeBranch(branch: readonly Step[]): Branch {
    const last = branch.at(-1)
    const call = branch.find(({ id }) => answers?.has(id))
    const answer = call && answers?.get(call.id)
    if (!call || !answer || call.phrase === '') return { acts: join(phrases(branch)) }
    // The answer already says what Only once or Dedupe does.
    const stated = answer.kind === 'governed' ? [] : answer.governors
    const others = branch.filter((step) => step !== call && !(stated.includes(step.id) && (answer.key || step.brick.state?.writesOnce)))
    const condition = conditionOf(call)
    const frequency = answerPhrase(answer, isCondition(condition))
    if (call === last && isCondition(condition) && phrases(others).length === 0) return { condition, acts: `${call.phrase}, ${frequency}` }
    const [before, after] = [others.filter((step) => branch.indexOf(step) < branch.indexOf(call)), branch.slice(branch.indexOf(call) + 1)]
    return { acts: join([...phrases(before), `${describe(call).join('')}, ${frequency}`, ...phrases(after)]) }
  }

  const all = [...steps.values()]
  const phrases = (some: readonly Step[]) => countRepeats(some.flatMap(describe))
  const isOrdinary = ({ brick }: Step) => brick.kind !== 'trigger' && brick.kind !== 'agree'
  const trigger = all.find(({ brick }) => brick.kind === 'trigger')?.phrase
  const head = phrases(all.filter((step) => isOrdinary(step) && !isOutput(step.brick) && views[step.id]?.part === 'head'))
  const agree = [...new Set(all.filter(({ brick }) => brick.kind === 'agree').flatMap(describe))]
  const tail = all.filter((step) => isOutput(step.brick) || (isOrdinary(step) && views[step.id]?.part === 'tail'))
  const described = branchesOf(tail)
    .map(describeBranch)
    .filter(({ acts }) => acts !== '')
  const branches = countRepeats(described.map(({ condition, acts }) => (condition ? `${capitalise(condition)}, they ${acts}` : acts)))
  const sentenceOf = (branch: string, at: number) => {
    if (startsWithCondition(branch)) return `${branch}.`
    return at === 0 ? texts.after(branch) : `They also ${branch}.`
  }
  const first = [trigger && `${capitalise(trigger)},`, texts.workers(n), texts.each(head.length > 0 ? join(head) : texts.checkTrigger)]
  return [
    ...(trigger || head.length > 0 ? [`${first.filter(Boolean).join(' ')}.`] : []),
    ...(agree.length > 0 ? [texts.together(join(agree), quorumOf(n).q, n)] : []),
    ...branches.map(sentenceOf),
    ...tables.flatMap(({ node, definition, nodes }) => (laterRows.has(node.id) ? [] : texts.repeats(definition.name, nodes.length - 1))),
  ].map((sentence) => sentence.replace(/\b(?:eip155:\d+|polkadot:[0-9a-f]{32})/g, nameChain))
}

const isOutput = ({ kind }: Brick): boolean => kind === 'settle' || kind === 'effect'

/** Names what conditions test and what calls pass. If there are several agreed values, every step after the agreement names its own. */
function nameValues(steps: readonly Step[], graph: Graph, catalogue: Catalogue, views: Compiled['views']): Step[] {
  const agreements = new Set(steps.flatMap(({ id, brick }) => (brick.kind === 'agree' ? id : [])))
  const agreed = steps.flatMap(({ inputs }) => inputs.flatMap(({ from }) => (agreements.has(from.node) ? `${from.node}.${from.port}` : [])))
  const hasSeveral = new Set(agreed).size > 1
  function wordingOf({ id, brick, phrase, inputs }: Step): string {
    if (brick.kind === 'settle' && phrase.startsWith('call ')) {
      const parameters = Object.keys(views[id]?.inputs ?? {}).filter((port) => port !== 'run')
      const passed = describeArguments(id, parameters, graph, catalogue)
      return passed.length > 0 ? `${phrase} with ${join(passed)}` : phrase
    }
    const isPerWorker = !isOutput(brick) && views[id]?.part === 'head'
    if (isCondition(phrase) || (hasSeveral && !isPerWorker && brick.kind !== 'agree'))
      return withValueNames(phrase, inputs, graph, catalogue, hasSeveral)
    return isPerWorker ? withOwnName(phrase, graph.nodes.find((node) => node.id === id)?.name) : phrase
  }
  return steps.map((step) => ({ ...step, phrase: wordingOf(step) }))
}

/** The steps that the summary covers, by id, in run order. */
function stepsOf(graph: Graph, catalogue: Catalogue): ReadonlyMap<string, Step> {
  const nodes = new Map(graph.nodes.map((node) => [node.id, node]))
  const inputsOf = new Map<string, Wire[]>(graph.nodes.map(({ id }) => [id, []]))
  for (const wire of graph.wires) inputsOf.get(wire.to.node)?.push(wire)
  const steps = new Map<string, Step>()
  for (const id of runOrderOf(graph, catalogue)) {
    const node = nodes.get(id)
    const brick = node && findBrick(catalogue, node.brick, node.version)
    const inputs = inputsOf.get(id) ?? []
    if (brick) steps.set(id, { id, brick, inputs, phrase: cachedPhraseOf(brick, node.config, inputs) ?? '' })
  }
  return steps
}

/**
 * One branch for each step that no other step follows: that step and all steps before it, in run order. The steps after one write share a
 * branch, because the summary would otherwise read as if that write happened twice.
 */
function branchesOf(steps: readonly Step[]): Step[][] {
  const followed = new Set(steps.flatMap(({ inputs }) => inputs.map(({ from }) => from.node)))
  const branches = new Map<string, ReadonlySet<string>>()
  for (const last of steps.filter(({ id }) => !followed.has(id))) {
    const needed = new Set([last.id])
    for (const { id, inputs } of steps.toReversed()) if (needed.has(id)) for (const { from } of inputs) needed.add(from.node)
    const { id: key } = steps.find(({ id, brick }) => needed.has(id) && brick.kind === 'settle') ?? last
    branches.set(key, new Set([...(branches.get(key) ?? []), ...needed]))
  }
  return [...branches.values()].map((ids) => steps.filter(({ id }) => ids.has(id)))
}

function countRepeats(phrases: readonly string[]): string[] {
  const counts = new Map<string, number>()
  for (const phrase of phrases) counts.set(phrase, (counts.get(phrase) ?? 0) + 1)
  return [...counts].map(([phrase, count]) => (count === 1 ? phrase : `${phrase} (${count === 2 ? 'twice' : `${count} times`})`))
}

/** The bricks that lead from the trigger to a write, an effect or a Stop, in topological order. Without a write or effect, all that run. */
function runOrderOf({ nodes, wires }: Graph, catalogue: Catalogue): string[] {
  const brickOf = ({ brick, version }: GraphNode) => findBrick(catalogue, brick, version)
  const kindOf = (node: GraphNode) => brickOf(node)?.kind
  const inDegree = new Map(nodes.map(({ id }) => [id, 0]))
  const successors = new Map<string, string[]>(nodes.map(({ id }) => [id, []]))
  for (const { from, to } of wires) {
    inDegree.set(to.node, (inDegree.get(to.node) ?? 0) + 1)
    successors.get(from.node)?.push(to.node)
  }
  const reachable = new Set(nodes.flatMap((node) => (kindOf(node) === 'trigger' ? [node.id] : [])))
  const inOrder = new Set(
    nodes
      .filter(({ id }) => inDegree.get(id) === 0)
      .sort((a, b) => a.position.x - b.position.x)
      .map(({ id }) => id),
  )
  // Iterating over a set also visits the items that are added during the loop.
  for (const id of inOrder)
    for (const next of successors.get(id) ?? []) {
      if (reachable.has(id)) reachable.add(next)
      const remainingInputs = (inDegree.get(next) ?? 0) - 1
      inDegree.set(next, remainingInputs)
      if (remainingInputs === 0) inOrder.add(next)
    }
  const runOrder = [...inOrder].filter((id) => reachable.has(id))
  const leadsToOutput = new Set(nodes.flatMap((node) => (['settle', 'effect'].includes(kindOf(node) ?? '') ? [node.id] : [])))
  if (leadsToOutput.size === 0) return runOrder
  for (const node of nodes) if (brickOf(node)?.flow?.stopsRun) leadsToOutput.add(node.id)
  for (const id of runOrder.toReversed()) if (successors.get(id)?.some((next) => leadsToOutput.has(next))) leadsToOutput.add(id)
  return runOrder.filter((id) => leadsToOutput.has(id))
}

/** Caches each brick’s phrase, because the summary is rebuilt whenever a brick moves. */
const phraseCache = new WeakMap<GraphNode['config'], { brick: Brick; wired: string; phrase: string | undefined }>()

function cachedPhraseOf(brick: Brick, settings: GraphNode['config'], inputs: readonly Wire[]): string | undefined {
  const ports = brick.kind === 'flow' ? inputs.map(({ to }) => to.port) : []
  const wired = ports.join()
  const cached = phraseCache.get(settings)
  if (cached?.brick === brick && cached.wired === wired) return cached.phrase
  const config = brick.summaryPhrase && !lacksRequiredSetting(brick, settings) ? readSettings(brick, settings).data : undefined
  // A wire replaces the setting of the same name, such as the value that a condition compares with.
  const replaced = ports
    .filter((port) => typeof config?.[port] === 'string' || config?.[port] === null)
    .map((port) => [port, `its “${port}” input`])
  const phrase = config && phraseOf(() => brick.summaryPhrase?.({ ...config, ...Object.fromEntries(replaced) }))
  phraseCache.set(settings, { brick, wired, phrase })
  return phrase
}

function phraseOf(describeBrick: () => string | undefined): string | undefined {
  try {
    return describeBrick()
  } catch {
    // Settings that the brick cannot put in words are reported by the compiler.
    return undefined
  }
}

/** True for a phrase that is only a condition. “If it failed, take another branch” is a step. */
const isCondition = (phrase: string): boolean => /^(if|when|unless)\b/.test(phrase) && !phrase.includes(', ')
const startsWithCondition = (sentence: string): boolean => /^(If|When|Unless)\b/.test(sentence)
const negate = (condition: string): string => condition.replace(/^\w+/, 'unless')
const capitalise = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)
const join = (phrases: readonly string[]): string =>
  phrases.length < 2 ? (phrases[0] ?? '') : `${phrases.slice(0, -1).join(', ')} and ${phrases.at(-1)}`
