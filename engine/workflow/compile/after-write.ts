import { FAILURE_OUTPUTS } from '../../../bricks/kit/definition/write-result'
import type { Diagnostic } from '../graph/diagnostic'
import type { Graph, PortRef } from '../graph/graph'
import { type Catalogue, findBrick } from './catalogue'
import type { ResolvedNode } from './resolve'

/** The bricks of a graph that wait for the result of a write. */
export interface AfterWrites {
  /** Maps a brick’s id to the id of the write that it waits for. */
  of: ReadonlyMap<string, string>
  /** The bricks that cannot follow a write, and those after them. Further errors about their place would only repeat that one. */
  refused: ReadonlySet<string>
  diagnostics: Diagnostic[]
}

/**
 * Finds the bricks that depend on a write’s result outputs. They run after the committee has signed, so only pure bricks and effects may be
 * among them. Nodes come in run order. Codes: `write_after_write`, `not_after_write`, `after_two_writes`, `both_results`,
 * `join_after_write`, `revert_not_caught`.
 */
export function findAfterWrites(nodes: readonly ResolvedNode[]): AfterWrites {
  const writes = new Set(nodes.flatMap(({ node, brick }) => (brick.settle?.resultOutputs ? node.id : [])))
  const outcomePorts = new Map(nodes.map(({ node, brick }) => [node.id, brick.settle?.outcomePort]))
  const resultsOf = ({ node, port }: PortRef) =>
    port === outcomePorts.get(node) ? [] : [FAILURE_OUTPUTS.includes(port) ? 'failed' : 'delivered']
  const isFailureWired = (write: string) =>
    nodes.some(({ from }) => Object.values(from).some((ref) => ref.node === write && resultsOf(ref)[0] !== 'delivered'))
  const of = new Map<string, string>()
  const refused = new Set<string>()
  /** For each brick, the results without which it does not run. */
  const results = new Map<string, string[]>()
  const diagnostics: Diagnostic[] = []
  for (const one of writes.size > 0 ? nodes : []) {
    const { node, brick, from, inputs } = one
    const sources = Object.entries(from).map(([port, ref]) => ({
      port,
      id: ref.node,
      needs: writes.has(ref.node) ? resultsOf(ref) : (results.get(ref.node) ?? []),
      write: writes.has(ref.node) ? ref.node : of.get(ref.node),
    }))
    const first = sources.find(({ write }) => write !== undefined)
    if (!first?.write) continue
    of.set(node.id, first.write)
    const other = sources.find(({ write = first.write }) => write !== first.write)
    const needs = [...new Set(sources.flatMap(({ port, needs }) => (inputs[port]?.absent === 'omit' ? [] : needs)))]
    results.set(node.id, needs)
    const error = other
      ? {
          code: 'after_two_writes',
          message: `${brick.title} waits for both ${first.write} and ${other.write}, but a step can follow only one write. Give each write its own step, or make both calls in one Safe calls brick.`,
        }
      : (whyRefused(one, first.write) ??
        (needs.length > 1 && {
          code: 'both_results',
          message: `${brick.title} would never run, because it needs ${first.write} to be both delivered and failed. “Reason” goes with “Failed”, and the other outputs with “Delivered”. Use one step for each result, or join them with a Merge.`,
        }))
    const isRepeat = sources.some(({ id }) => refused.has(id))
    if (error || isRepeat) refused.add(node.id)
    if (isRepeat) continue
    if (error) {
      const { port } = other ?? first
      const fix = { kind: 'remove-wire', title: 'Remove the wire', to: { node: node.id, port } } as const
      diagnostics.push({ severity: 'error', node: node.id, port, ...error, fix })
      continue
    }
    // Behind other bricks it catches their faults, which is all that its author expects if the write’s failure has a branch too.
    if (brick.flow?.catchesFaults && (writes.has(first.id) || !isFailureWired(first.write)))
      diagnostics.push({
        severity: 'warning',
        code: 'revert_not_caught',
        node: node.id,
        port: first.port,
        message: `${brick.title} does not fire if the call of ${first.write} reverts. Wire that write’s own output “Failed” or “Reason” instead.`,
      })
    const joined = sources.filter(({ port }) => inputs[port]?.absent === 'omit')
    const early = joined.some(({ write }) => write) && joined.find(({ write }) => !write)
    if (early)
      diagnostics.push({
        severity: 'warning',
        code: 'join_after_write',
        node: node.id,
        port: early.port,
        message: `${brick.title} waits for the result of ${first.write}, so it ignores ${early.id} in runs in which that write is not due. Give that branch its own steps.`,
      })
  }
  return { of, refused, diagnostics }
}

function whyRefused({ brick, config }: ResolvedNode, write: string): Pick<Diagnostic, 'code' | 'message'> | undefined {
  const { kind, title } = brick
  if (kind === 'settle')
    return {
      code: 'write_after_write',
      message: `${title} cannot wait for ${write}, because the committee signs all writes of a run at once. To make calls in order, all or nothing, list them in one Safe calls brick.`,
    }
  const refuse = (what: string, remedy: string) => ({
    code: 'not_after_write',
    message: `${title} cannot follow ${write}, because ${what} before the committee signs the write. ${remedy}`,
  })
  const moveIt = 'Move it before the write.'
  if (kind === 'observe') return refuse('sources are read', `${moveIt} To send a request afterwards, use HTTP send.`)
  if (kind === 'agree') return refuse('workers agree', 'Remove it: the result of a write needs no agreement.')
  if (kind === 'state' || brick.stateful || brick.state?.reads === 'settled') return refuse('state is decided', moveIt)
  if (brick.flow?.stopsRun) return refuse('a run can only be stopped', 'Use a Condition to skip the later steps.')
  if (config && brick.effect?.precedesSettlement?.(config))
    return {
      code: 'not_after_write',
      message: `${title} is set to upload before the run’s writes, so it cannot also wait for ${write}. Change that setting, or remove the wire.`,
    }
  return undefined
}

/**
 * Reports enabled bricks that no longer wait for their write, because it or a brick in between is disabled. A disabled brick passes one
 * input on, so they would announce a call that may never be made. Code: `after_disabled_write`.
 */
export function checkDisabledWrites({ nodes, wires }: Graph, catalogue: Catalogue, waiting: AfterWrites['of']): Diagnostic[] {
  const disabled = new Set(nodes.flatMap((node) => (node.disabled ? node.id : [])))
  return (disabled.size > 0 ? nodes : []).flatMap(({ id, brick, version }) => {
    const outputs = findBrick(catalogue, brick, version)?.settle?.resultOutputs ?? {}
    /** Maps each brick that the write’s result reaches through disabled ones to the brick before it. */
    const reached = new Map<string, string>()
    for (const { from, to } of wires) if (from.node === id && Object.hasOwn(outputs, from.port)) reached.set(to.node, id)
    for (const node of reached.keys())
      if (disabled.has(node)) for (const { from, to } of wires) if (from.node === node) reached.set(to.node, node)
    return [...reached].flatMap(([node, before]): Diagnostic[] => {
      const cause = disabled.has(id) ? id : before
      if (disabled.has(node) || !disabled.has(cause) || waiting.get(node) === id) return []
      const message =
        cause === id
          ? `This brick waits for the result of ${id}, which is disabled. Enable that write, or disable this brick too.`
          : `This brick no longer waits for the result of ${id}, because ${cause} is disabled. Enable it, or connect this brick to ${id}.`
      const fix = { kind: 'enable-node', title: `Enable ${cause}`, node: cause } as const
      return [{ severity: 'error', code: 'after_disabled_write', node, message, fix }]
    })
  })
}
