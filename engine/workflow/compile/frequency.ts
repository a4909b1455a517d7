import { autoWirePorts, type Brick, type InputPort, inputPorts, outputTypes, readSettings } from '../../../bricks/kit'
import { bypass } from '../graph/bypass'
import { expandGraph } from '../graph/custom/expand'
import type { Graph, PortRef, Wire } from '../graph/graph'
import { type Catalogue, findBrick } from './catalogue'
import { runOrder } from './order'

/** How often a call or message happens, as far as its graph guarantees it. */
export interface Frequency {
  /** `on_change` is once each time its conditions become true, and `per_value` once for each new `key`. With `governed`, its `governors` decide. */
  kind: 'every_run' | 'on_change' | 'once' | 'per_value' | 'governed'
  /** For `per_value`: the brick that remembers the values, their source, the path within them, and how many it remembers. */
  key?: { node: string; from: PortRef; path: string; capacity: number }
  /** The bricks before it that use earlier runs to decide whether it happens, such as Dedupe or Only once. */
  governors: readonly string[]
  /** Whether one of them is a brick such as Only once. */
  hasGuard: boolean
  /** Whether a Condition or a Switch decides on it. */
  hasCondition: boolean
  /** Whether anything may skip it in a run that succeeds. That includes a missing value and a Stop. */
  isConditional: boolean
  /** Whether its author must choose: every run finds the same work due, unless the workflow remembers that it is done. */
  needsChoice: boolean
}

/** A brick of the graph, with what comes before it. `config` is undefined while its settings are invalid. */
interface Step {
  id: string
  brick: Brick
  config: Record<string, unknown> | undefined
  before: ReadonlySet<Step>
  /** The steps before it without which it cannot run. */
  required: ReadonlySet<Step>
  governors: ReadonlySet<Step>
  /** The signals that can rule it out, as `node.port`, each with its brick. */
  conditions: ReadonlyMap<string, Step>
}

/**
 * Returns the frequency of each call and message, by its id in the expanded graph. Feed writes, uploads, replies to a caller and the steps
 * after a write have none. The graph may be incomplete.
 * @example frequenciesOf(graph, catalogue).get('pay')?.kind // 'once'
 */
export function frequenciesOf(graph: Graph, catalogue: Catalogue): ReadonlyMap<string, Frequency> {
  const running = bypass(expandGraph(graph).graph)
  const bricks = running.nodes.flatMap(({ brick, version }) => findBrick(catalogue, brick, version) ?? [])
  const steps = bricks.some(isCallOrMessageBrick) ? stepsOf(running, catalogue) : []
  const isRecurring = steps.some(repeatsWork)
  const canStop = steps.some(({ brick }) => brick.flow?.stopsRun)
  return new Map(
    steps.filter(isCallOrMessage).map((step) => {
      const before = [...step.before]
      const mayBeSkipped = before.some(
        ({ brick }) => (brick.kind === 'flow' && !brick.loop) || brick.flow?.hold || brick.source?.availability,
      )
      const isWorkOfItsOwn = step.brick.settle?.account !== undefined || before.some(({ brick }) => brick.state?.preventsRepeats)
      const key = keyOf(step, steps, running)
      const frequency: Frequency = {
        ...(key ? { kind: 'per_value', key } : { kind: kindOf(step, steps) }),
        governors: [...step.governors].map(({ id }) => id),
        hasGuard: [...step.governors].some(({ brick }) => brick.state?.writesOnce),
        hasCondition: step.conditions.size > 0,
        isConditional: canStop || mayBeSkipped,
        needsChoice: isRecurring && !isWorkOfItsOwn,
      }
      return [step.id, frequency]
    }),
  )
}

/** Whether a brick is a call or a message, wherever it is in a graph. */
export function isCallOrMessageBrick({ settle, effect }: Brick): boolean {
  if (settle) return !settle.feed && !settle.answers
  return effect !== undefined && !effect.answer && !effect.precedesSettlement
}

const isWrite = ({ brick }: Step): boolean => brick.kind === 'settle'
const isCallOrMessage = ({ brick, before }: Step): boolean => isCallOrMessageBrick(brick) && ![...before].some(isWrite)
const isRearmed = ({ brick, config }: Step): boolean => !config || brick.state?.rearmedState?.(config) !== undefined

/** A due time or a block brings no work of its own, unlike a message or an event. */
function repeatsWork({ brick: { trigger }, config }: Step): boolean {
  if (!trigger || !config) return false
  return trigger.next(config, 0) !== null || trigger.watch?.(config).kind === 'block'
}

function kindOf(step: Step, steps: readonly Step[]): Frequency['kind'] {
  if (step.governors.size === 0) return 'every_run'
  const guards = [...step.required].filter((guard) => guard.brick.state?.writesOnce && countedOutputsOf(guard, steps).includes(step))
  if (guards.some((guard) => !isRearmed(guard) || step.conditions.size === 0)) return 'once'
  const [guard] = guards
  if (!guard || step.governors.size > 1) return 'governed'
  // A condition behind the guard is not evaluated once the call is made, so it cannot re-arm it.
  const seesAllConditions = [...step.conditions.values()].every(({ before }) => !before.has(guard))
  const hasSameConditions = ({ conditions }: Step) =>
    conditions.size === step.conditions.size && [...conditions.keys()].every((signal) => step.conditions.has(signal))
  return seesAllConditions && countedOutputsOf(guard, steps).every(hasSameConditions) ? 'on_change' : 'governed'
}

/** Returns the value for which a step happens once, if a brick such as Dedupe is its only governor, and the last brick that can skip it. */
function keyOf(step: Step, steps: readonly Step[], { wires }: Graph): Frequency['key'] {
  const [filter, ...others] = step.governors
  const stored = filter?.config && filter.brick.state?.storedKeys?.(filter.config)
  if (!filter || !stored || others.length > 0 || !step.required.has(filter)) return undefined
  const { id, brick, config } = filter
  const outputsIfNew = [autoWirePorts(brick, outputTypes(brick, config, {})).gate, ...(brick.flow?.withheldOutputs ?? [])]
  const path = [step, ...step.before]
  const followsNewValues = wires.every(
    ({ from, to }) => from.node !== id || outputsIfNew.includes(from.port) || !path.some((one) => one.id === to.node),
  )
  // A value counts as seen even if a brick behind or beside the filter skips the step.
  const maySkip = ({ brick: { flow } }: Step) => flow?.hold !== undefined || flow?.awaitedInput !== undefined
  const isLast =
    [...step.conditions.keys()].every((signal) => filter.conditions.has(signal)) &&
    path.filter(maySkip).every((one) => filter.before.has(one))
  const from = wires.find(({ to }) => to.node === id && to.port === stored.input)?.from
  const isReliable = followsNewValues && isLast && countedOutputsOf(filter, steps).includes(step)
  return from && isReliable ? { node: id, from, path: stored.format, capacity: stored.capacity } : undefined
}

/** Returns the writes or messages that a brick such as Only once reliably counts. A message is sent even if a write of its run fails. */
function countedOutputsOf(guard: Step, steps: readonly Step[]): Step[] {
  const behind = steps.filter(({ before }) => before.has(guard))
  if (behind.some(isWrite)) return behind.filter(isWrite)
  const countsMessages = guard.brick.state?.writesOnce || !steps.some(isWrite)
  return countsMessages ? behind.filter(({ brick }) => brick.kind === 'effect') : []
}

function stepsOf(graph: Graph, catalogue: Catalogue): Step[] {
  const nodes = new Map(graph.nodes.map((node) => [node.id, node]))
  const wiresInto = new Map<string, Wire[]>(graph.nodes.map(({ id }) => [id, []]))
  for (const wire of graph.wires) wiresInto.get(wire.to.node)?.push(wire)
  const steps = new Map<string, Step>()
  for (const id of runOrder(graph).order) {
    const node = nodes.get(id)
    const brick = node && findBrick(catalogue, node.brick, node.version)
    if (!brick) continue
    const config = readSettings(brick, node.config).data
    const ports = portsOrNone<InputPort>(() => inputPorts(brick, config))
    const sources = (wiresInto.get(id) ?? []).flatMap(({ from, to }) => {
      const source = steps.get(from.node)
      return source ? [{ ...throughOutput(source, from.port), isJoined: ports[to.port]?.absent === 'omit' }] : []
    })
    const needed = sources.filter(({ isJoined }) => !isJoined)
    // A single optional input, such as a reset, does not restrict a brick that also has required inputs.
    const optional = sources.filter(({ isJoined }) => isJoined)
    const joined = optional.length > 1 || needed.length === 0 ? optional : []
    const inAllBranches = [...(joined[0]?.required ?? [])].filter((step) => joined.every(({ required }) => required.has(step)))
    const conditional = joined.every(({ conditions }) => conditions.size > 0) ? [...needed, ...joined] : needed
    steps.set(id, {
      id,
      brick,
      config,
      before: new Set(sources.flatMap(({ before }) => [...before])),
      required: new Set([...needed.flatMap(({ required }) => [...required]), ...inAllBranches]),
      governors: new Set([...needed, ...joined].flatMap(({ governors }) => [...governors])),
      conditions: new Map(conditional.flatMap(({ conditions }) => [...conditions])),
    })
  }
  return [...steps.values()]
}

/** Returns what a brick inherits from a wire that starts at this output. */
function throughOutput(source: Step, port: string): Pick<Step, 'before' | 'required' | 'governors' | 'conditions'> {
  const { id, brick, config, before, required, governors, conditions } = source
  const isSignal = () => portsOrNone(() => outputTypes(brick, config, {}))[port] === 'signal'
  const governs = brick.stateful && !brick.flow?.hold && (brick.flow?.withheldOutputs?.includes(port) || isSignal())
  return {
    before: new Set([...before, source]),
    required: new Set([...required, source]),
    governors: governs ? new Set([...governors, source]) : governors,
    conditions: brick.flow?.condition ? new Map([...conditions, [`${id}.${port}`, source]]) : conditions,
  }
}

function portsOrNone<Port>(read: () => Record<string, Port>): Record<string, Port> {
  try {
    return read()
  } catch {
    // The compiler reports the settings from which a brick cannot derive its ports.
    return {}
  }
}
