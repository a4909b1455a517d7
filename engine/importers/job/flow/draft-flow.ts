import type { Draft } from '../../draft'
import { cut } from '../data'
import type { Ledger } from '../ledger'
import { badJob, tooLarge } from '../refuse'
import { Board } from './board'
import type { Flow, FlowNode, Outcome } from './flow'
import type { Message } from './message'
import { topologicalSort } from './order'
import { refuse, UnsupportedFlow } from './refusal'
import { unknown } from './term'
import {
  chooseStartOption,
  describeTiming,
  haveSameOutputs,
  mergeStartOptions,
  placeTrigger,
  type StartOption,
  TRIGGER_TITLES,
} from './trigger'
import { Wiring } from './wiring'

export const MAX_NODES = 1000
const MAX_PATHS = 16
/** The limit on the characters of settings that are read. A node’s settings count once for each item that reaches it. */
export const MAX_SETTINGS_CHARACTERS = 300_000
const MAX_NOTES = 30
export const MAX_WIRES = 4000
/** Matches the settings of a node whose result may depend on the order of an object’s keys. */
const ENUMERATES_KEYS =
  /\.(?:keys|values|entries)\(|\bfor ?\((?:\w+ )?\w+ in |JSON\.stringify|toJsonString|\$string\(|"fieldToSplitOut"|"type":"split"/

/** The conversion result of a node. `became` describes the bricks that replace it, and is absent if it was not converted. */
interface NodeResult {
  became?: string | undefined
  why?: string
  /** The upstream node that was not converted. */
  blockedBy?: string
  differences: Set<string>
  bricks: number[]
  inputs: Message[][]
}

type NodeResultOf = (node: FlowNode) => NodeResult

/** Refuses a file with no nodes, or too many. */
export function checkCount(count: number): void {
  if (count > MAX_NODES) throw tooLarge(`The flow has more than ${MAX_NODES} nodes.`)
  if (count === 0) throw badJob('The flow has no nodes.', 'Select its nodes and export it again.')
}

/** Drafts a flow. A node gets bricks only for messages from converted nodes, so nothing runs downstream of an unconverted one. */
export function draftFlow(flow: Flow, ledger: Ledger): Draft {
  if (flow.nodes.reduce((sum, { wires }) => sum + wires.length, 0) > MAX_WIRES) throw tooLarge(`The flow has more than ${MAX_WIRES} wires.`)
  const byId = new Map(flow.nodes.map((node) => [node.id, node]))
  const duplicate = flow.nodes.find((node) => byId.get(node.id) !== node)
  if (duplicate)
    throw badJob(`Two nodes are named “${cut(duplicate.id, 80)}”, so their wires are ambiguous.`, 'Rename one, and export the flow again.')
  const nodeResults = new Map<FlowNode, NodeResult>()
  const resultOf: NodeResultOf = (node) => {
    const nodeResult = nodeResults.get(node) ?? { differences: new Set(), bricks: [], inputs: [] }
    nodeResults.set(node, nodeResult)
    return nodeResult
  }
  const board = new Board(ledger.catalogue)
  walk(flow, byId, findStartOption(flow, board, ledger, resultOf), board, ledger, resultOf)
  reportLostState(flow, resultOf)
  const ids = board.draw(ledger)
  let notes = 0
  for (const node of flow.nodes) {
    const { became, why, blockedBy, differences, bricks } = resultOf(node)
    const what = node.name === node.type ? node.type : `${node.name} (${node.type})`
    const nodes = bricks.flatMap((at) => ids[at] ?? [])
    if (node.note !== undefined) {
      const fits = node.note.length <= 3000 && ++notes <= MAX_NOTES
      if (fits) ledger.note(node.note)
      if (fits) ledger.converted(what, 'A note')
      else ledger.notConverted(what, 'This note is too long for the canvas.', node.note)
    } else if (became ?? node.idle) {
      ledger.converted(what, became ?? `No brick: ${node.idle}`, nodes)
      if (differences.size > 0) ledger.notConverted(`Part of ${what}`, [...differences].join(' '), node.original, nodes.at(-1))
    } else ledger.notConverted(what, why ?? whyUnreached(node, blockedBy), node.original)
  }
  return ledger.finish(flow.name)
}

/** Warns at each converted node that shares state with a node that was not converted. */
function reportLostState({ nodes }: Flow, resultOf: NodeResultOf): void {
  const sharing = nodes.filter(({ sharesState }) => sharesState)
  const lost = sharing.find((node) => !resultOf(node).became)
  if (!lost) return
  for (const node of sharing)
    resultOf(node).differences.add(
      `It shares static data with “${lost.name}”, which was not converted, so that node’s changes are missing.`,
    )
}

function whyUnreached({ convert, advice }: FlowNode, blockedBy: string | undefined): string {
  if (!convert) return advice ?? 'There is no equivalent brick.'
  return blockedBy === undefined
    ? 'It is not connected to the trigger.'
    : `It comes after “${blockedBy}”, which was not converted, and must not run without it.`
}

/** Runs `work` and returns the reason if it is unsupported, or undefined if it succeeds. */
function attempt(work: () => void): string | undefined {
  try {
    work()
    return undefined
  } catch (error) {
    if (error instanceof UnsupportedFlow) return error.message
    // Reading and writing code recurse as deep as the file nests it.
    if (error instanceof RangeError) return 'It is nested too deeply.'
    throw error
  }
}

function findStartOption({ nodes }: Flow, board: Board, ledger: Ledger, resultOf: NodeResultOf): StartOption | undefined {
  const found: StartOption[] = []
  for (const node of nodes) {
    const why = attempt(() => {
      const start = node.start?.()
      if (!start) return
      if (start.timings.length === 0 || start.timings.length > 50) refuse('Its schedule has no times, or more than 50.')
      const problem = start.timings.map(({ brick, ...config }) => board.problemOf(brick, config)).find(Boolean)
      if (problem) refuse(problem)
      found.push(...start.timings.map((timing) => ({ timing, start, nodes: [node] })))
    })
    if (why) resultOf(node).why = why
  }
  if (found.length > MAX_NODES) throw tooLarge(`The flow has more than ${MAX_NODES} schedules.`)
  const startOptions = mergeStartOptions(found)
  const chosen = chooseStartOption(startOptions, ledger)
  for (const startOption of startOptions)
    for (const nodeResult of startOption.nodes.map(resultOf)) {
      if (startOption === chosen) {
        Object.assign(nodeResult, { became: TRIGGER_TITLES[startOption.timing.brick], bricks: [0] })
        for (const difference of startOption.start.differences ?? []) nodeResult.differences.add(difference)
      } else if (chosen && startOption.timing.brick === 'manual' && haveSameOutputs(startOption, chosen))
        nodeResult.became = 'No brick: use “Run now”'
      else {
        nodeResult.why = `A workflow can have only one trigger. Import the file again and choose this one (${describeTiming(startOption.timing)}).`
        nodeResult.differences.add(nodeResult.why)
      }
    }
  return chosen
}

function walk(
  flow: Flow,
  byId: ReadonlyMap<string, FlowNode>,
  startOption: StartOption | undefined,
  board: Board,
  ledger: Ledger,
  resultOf: NodeResultOf,
): void {
  const timing = startOption?.timing ?? { brick: 'manual' }
  const { trigger, timeZone } = placeTrigger(timing, flow, board, ledger)
  let differences = new Set<string>()
  const differs = (difference: string) => void differences.add(difference)
  const wiring = new Wiring(
    board,
    trigger.port('run'),
    differs,
    flow.nodes.some(({ original }) => ENUMERATES_KEYS.test(JSON.stringify(original))),
  )
  const roots = startOption?.nodes.slice(0, 1) ?? entryNodesOf(flow)
  const first: Message = {
    data: startOption?.start.data(trigger, timeZone) ?? unknown('It uses a value from a node that is not in the file.'),
    fetched: [],
    earlier: new Map(),
  }
  if (!startOption) for (const node of roots) resultOf(node).inputs = [[first]]

  /** Converts a node atomically: its bricks are rolled back on failure. */
  const convertAtomically = (nodeResult: NodeResult, work: () => void) => {
    const size = board.size
    const statefulSteps = wiring.statefulSteps.length
    differences = nodeResult.differences
    const why = attempt(work)
    if (why) {
      wiring.keep(size)
      wiring.statefulSteps.length = statefulSteps
      Object.assign(nodeResult, { why, became: undefined })
    }
    for (let at = size; at < board.size; at++) nodeResult.bricks.push(at)
  }

  let read = 0
  const done = new Set<FlowNode>()
  const outcomesByNode = new Map<FlowNode, Outcome[]>()
  for (const node of topologicalSort([...roots, ...flow.nodes], byId)) {
    const nodeResult = resultOf(node)
    const { convert } = node
    let outcomes: Outcome[] = startOption && node === roots[0] ? [{ became: '', out: [first] }] : []
    if (convert && nodeResult.inputs.length > 0 && !(node.joins && nodeResult.blockedBy !== undefined))
      convertAtomically(nodeResult, () => {
        if (nodeResult.inputs.flat().length > MAX_PATHS) refuse(`More than ${MAX_PATHS} paths lead to it.`)
        const cost = JSON.stringify(node.original).length * nodeResult.inputs.flat().length
        if (read + cost > MAX_SETTINGS_CHARACTERS) refuse('The flow has too much code and text. Import it in parts.')
        read += cost
        const convertedOutcomes = convert({ node, ledger, board, wiring, trigger: timing.brick, timeZone, differs }, nodeResult.inputs)
        // The bricks are added on trial, so that an error is attributed to this node and not to one that depends on it.
        const size = board.size
        differences = new Set()
        for (const { draw } of convertedOutcomes) draw?.()
        wiring.keep(size)
        outcomes = convertedOutcomes
        nodeResult.became = convertedOutcomes[0]?.became
      })
    done.add(node)
    outcomesByNode.set(node, outcomes)
    for (const { output, to, input } of node.wires) {
      const next = byId.get(to)
      const messages = outcomes.flatMap(({ out, failed }) => (output === 'failed' ? failed : out?.[output]) ?? [])
      if (!next) nodeResult.differences.add('One of its wires leads to a node that is not in the file.')
      else if (!nodeResult.became && !node.idle && (nodeResult.why || nodeResult.blockedBy || !convert))
        resultOf(next).blockedBy ??= nodeResult.why || !convert ? node.name : (nodeResult.blockedBy ?? node.name)
      else if (!nodeResult.became && nodeResult.blockedBy) resultOf(next).blockedBy ??= nodeResult.blockedBy
      else if (messages.length === 0) {
        if (output === 'failed' && nodeResult.bricks.length > 0)
          nodeResult.differences.add(`A failure of this node does not continue to “${next.name}”.`)
      } else if (done.has(next)) {
        if (!next.loops)
          nodeResult.differences.add(`Its wire back to “${next.name}” is omitted, because a run executes each step only once.`)
      } else {
        const { inputs } = resultOf(next)
        const named = messages.slice(0, MAX_PATHS + 1 - (inputs[input]?.length ?? 0)).map((message) => ({
          ...message,
          batch: message.batch && `${message.batch} ${node.id}:${output}`,
          earlier: new Map(message.earlier).set(node.name, message),
        }))
        inputs[input] = [...(inputs[input] ?? []), ...named]
      }
    }
  }
  differences = new Set()
  const sizeProblem = attempt(() => wiring.finishStateful())
  if (sizeProblem) throw tooLarge(sizeProblem)
  for (const [node, outcomes] of outcomesByNode) {
    const own = board.named(node.name)
    if (own.length === 0) for (const { draw } of outcomes) convertAtomically(resultOf(node), () => draw?.())
    else if (outcomes.some(({ draw }) => draw)) resultOf(node).bricks.push(...own)
  }
}

/** Returns the entry nodes of a flow that was copied without any trigger. */
function entryNodesOf({ nodes }: Flow): FlowNode[] {
  const targets = new Set(nodes.flatMap(({ wires }) => wires.map(({ to }) => to)))
  const entryNodes = nodes.filter(({ id, note, idle, wires }) => !targets.has(id) && note === undefined && (!idle || wires.length > 0))
  return entryNodes.length === 1 && entryNodes.every(({ convert, idle }) => convert && !idle) ? entryNodes : []
}
