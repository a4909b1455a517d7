import type { Diagnostic, Fix } from '../graph/diagnostic'
import type { PortRef } from '../graph/graph'
import { type Catalogue, findBrick } from './catalogue'
import type { Step } from './plan'
import type { ResolvedNode } from './resolve'

/** How many items of a loop do I/O concurrently. */
export const ITEMS_AT_ONCE = 8

/** The loop membership of a graph’s bricks. */
export interface Loops {
  /** Maps a brick’s id to the id of the opening brick of the loop that it runs in or closes. */
  of: ReadonlyMap<string, string>
  /** Maps the id of a brick that opens a loop to the loop’s maximum number of items. */
  mostItems: ReadonlyMap<string, number>
  diagnostics: Diagnostic[]
}

/** The kinds of brick that execute once per run, and so cannot be inside a loop. */
const ONCE_PER_RUN_KINDS = new Set(['agree', 'settle', 'effect', 'state'])

/**
 * Finds which bricks run for each item of a list: all that a value of the loop reaches, up to the brick that closes it. Nodes come in run order.
 * Codes: `loop_not_collected`, `loop_in_loop`, `loops_mixed`, `loop_missing`.
 */
export function findLoops(nodes: readonly ResolvedNode[]): Loops {
  const of = new Map<string, string>()
  const mostItems = new Map<string, number>()
  const diagnostics: Diagnostic[] = []
  const byId = new Map(nodes.map((one) => [one.node.id, one]))
  // Whether all settings are valid. A brick with invalid settings hides the paths through it.
  const areAllConfigsValid = nodes.every(({ config }) => config !== undefined)
  /** Returns the loop that a brick’s outputs belong to. */
  const loopOfOutputs = (id: string) => (mostItems.has(id) ? id : byId.get(id)?.brick.loop?.end === 'closes' ? undefined : of.get(id))
  for (const { node, brick, config, from, inputTypes } of nodes) {
    const report = (code: string, message: string, more: Partial<Diagnostic> = {}) =>
      diagnostics.push({ severity: 'error', code, node: node.id, message, ...more })
    const inside = Object.entries(from).flatMap(([port, ref]) => {
      const loop = loopOfOutputs(ref.node)
      return loop === undefined ? [] : [{ port, loop }]
    })
    const [first] = inside
    const other = inside.find(({ loop }) => loop !== first?.loop)
    const collect = (port: string): Partial<Diagnostic> => ({
      port,
      ...(inputTypes[port]?.kind === 'signal' ? {} : { fix: collectBefore({ node: node.id, port }) }),
    })
    if (other) {
      const message = 'This brick receives values from two loops, whose items cannot be paired. End one of the loops with a Collect first.'
      report('loops_mixed', message, collect(other.port))
      continue
    }
    if (brick.loop?.end === 'opens') {
      mostItems.set(node.id, config ? brick.loop.mostItems(config) : 1)
      if (first) report('loop_in_loop', 'Loops cannot be nested. End the outer loop with a Collect first.', collect(first.port))
      continue
    }
    if (brick.loop?.end === 'closes') {
      if (!first && areAllConfigsValid && Object.values(from).some((ref) => byId.has(ref.node)))
        report(
          'loop_missing',
          'This brick is not inside a loop, so there are no items to collect. Connect it to a brick that comes after a Loop.',
        )
    } else if (first && runsOnce(brick))
      report(
        'loop_not_collected',
        `${brick.title} runs once, but receives a value for each item of a loop. Add a Collect before it, and reduce the list to one value.`,
        collect(first.port),
      )
    if (first) of.set(node.id, first.loop)
  }
  return { of, mostItems, diagnostics }
}

const collectBefore = (to: PortRef): Fix => ({ kind: 'insert', title: 'Insert Collect', brick: 'collect', on: { to } })

const runsOnce = ({ kind, stateful, state, flow }: ResolvedNode['brick']): boolean =>
  ONCE_PER_RUN_KINDS.has(kind) || stateful === true || state?.reads === 'settled' || flow?.stopsRun === true

/** Returns the max number of times that a step executes in one run. In a loop, that is once per item. */
export function mostRunsOf(
  { loop }: { loop?: string | undefined },
  steps: readonly Pick<Step, 'id' | 'brick' | 'version' | 'config'>[],
  catalogue: Catalogue,
): number {
  const opens = loop === undefined ? undefined : steps.find(({ id }) => id === loop)
  const end = opens && findBrick(catalogue, opens.brick, opens.version)?.loop
  return opens && end?.end === 'opens' ? end.mostItems(opens.config) : 1
}

/** Offers to insert a Collect brick where a port expects a list but gets one value per item of a loop. */
export function offerCollect(diagnostics: readonly Diagnostic[], nodes: readonly ResolvedNode[], { of, mostItems }: Loops): Diagnostic[] {
  if (mostItems.size === 0) return [...diagnostics]
  const byId = new Map(nodes.map((one) => [one.node.id, one]))
  return diagnostics.map((one): Diagnostic => {
    if (one.code !== 'type_mismatch' || one.node === undefined || one.port === undefined) return one
    const to = byId.get(one.node)
    const source = to?.from[one.port]?.node
    const isInside = source !== undefined && (mostItems.has(source) || (of.has(source) && byId.get(source)?.brick.loop === undefined))
    if (!isInside || !to?.inputs[one.port]?.accepts.some((type) => type.startsWith('list<'))) return one
    const { choices: _, ...rest } = one
    return {
      ...rest,
      message: 'This port takes a list, but receives a value for each item of a loop. Insert a Collect to turn the values into a list.',
      fix: collectBefore({ node: one.node, port: one.port }),
    }
  })
}
