import type { SettleAccount } from '../../../bricks/kit'
import type { PortRef } from '../graph/graph'
import { accountOf, type Content } from './accounts'
import { type Catalogue, findBrick } from './catalogue'
import { passedInputs, type WiredBrick } from './passed-inputs'

/** Returns the inputs of a write that its ids are made of. */
export const idInputsOf = ({ input, round }: NonNullable<SettleAccount['ids']>): string[] =>
  round?.input === undefined ? [input] : [input, round.input]

/** Returns a step with its brick, or undefined if the version lacks the step, or this release the brick. */
export function wiredBrickAt({ plan }: Pick<Content, 'plan'>, catalogue: Catalogue, node: string): Required<WiredBrick> | undefined {
  const step = plan.steps.find(({ id }) => id === node)
  const brick = step && findBrick(catalogue, step.brick, step.version)
  return brick && { brick, config: step.config, from: step.inputs }
}

/** Returns the inputs of which an output is one, as it is, because the brick only agrees on it, chooses it or holds it back. */
export function forwardedInputs(wired: Required<WiredBrick>, port: string): PortRef[] {
  const { brick, config } = wired
  const isFromState = brick.stateful && brick.state?.accumulatingOutputs?.includes(port) !== false
  const mayConvert = brick.kind === 'transform' && !brick.flow?.checksAge && !brick.source?.redundancy?.(config)
  return isFromState || mayConvert || brick.loop ? [] : passedInputs(wired, port)
}

/** Whether state can decide if a write is made: through any wire that leads to it, or through a brick that stops the run. */
function dependsOnState(content: Content, catalogue: Catalogue, node: string): boolean {
  const stops = content.plan.steps.filter(({ brick, version }) => findBrick(catalogue, brick, version)?.flow?.stopsRun)
  const reached = new Set([node, ...stops.map(({ id }) => id)])
  for (const id of reached) {
    const wired = wiredBrickAt(content, catalogue, id)
    if (!wired || wired.brick.stateful) return true
    for (const input of Object.values(wired.from)) reached.add(input.node)
  }
  return false
}

/**
 * Whether a write’s ids come unchanged from a source, a message, a form or a constant. The same work then has the same id whatever the
 * database has forgotten. That is not known of an id that any brick computes, or that comes from state, a time or a whole response.
 *
 * Nor is it known if state guards the write, as Only once does: the work may then come again under another id. Dedupe is no exception,
 * because it takes some values as equal that are different ids on chain.
 */
export function hasCopiedIds(content: Content, catalogue: Catalogue, node: string): boolean {
  // Branches that join again would otherwise be followed once for each path.
  const seen = new Set<string>()

  /** `isPart` is set once a later brick has selected a part of the value. */
  function isCopied(ref: PortRef | undefined, isPart: boolean): boolean {
    const wired = ref && wiredBrickAt(content, catalogue, ref.node)
    if (!ref || !wired) return false
    const key = `${ref.node}.${ref.port}.${isPart}`
    if (seen.has(key)) return true
    seen.add(key)
    const { brick, config, from } = wired
    if (brick.kind === 'trigger' || brick.kind === 'observe') {
      const origin = new Map(Object.entries(brick.data?.origins?.(config) ?? {})).get(ref.port) ?? 'field'
      return origin === 'field' || (origin === 'whole' && isPart)
    }
    const forwarded = forwardedInputs(wired, ref.port)
    if (forwarded.length > 0) return forwarded.every((input) => isCopied(input, isPart))
    if (brick.kind !== 'transform' || !brick.data?.settingRoles?.(config)) return false
    const selectsPart = !brick.data.keepsWhole?.(config)
    return Object.entries(from).every(([name, input]) => name === 'run' || isCopied(input, isPart || selectsPart))
  }

  const ids = accountOf(content, catalogue, node)?.ids
  const write = wiredBrickAt(content, catalogue, node)
  if (!ids || !write || dependsOnState(content, catalogue, node)) return false
  return idInputsOf(ids).every((input) => isCopied(write.from[input], input === ids.input && ids.field !== undefined))
}
