import type { Brick } from '../../../bricks/kit'
import { type Catalogue, findBrick } from './catalogue'
import type { Step } from './plan'

/** A graph’s node or a bundle’s step. `config` is undefined if its settings are invalid. */
interface Wired {
  id: string
  brick: Brick
  config: Record<string, unknown> | undefined
  from: Step['inputs']
}

/** How a brick depends on an unverified value, which a single worker can choose. */
interface Taint {
  /** The title of the agree brick that the value comes from. */
  origin: string
  /** Whether the value passed a branch, and so decides whether the brick runs. */
  decides: boolean
}

/** An input of a write that must not depend on an unverified value, but does. `port` is absent if a Stop decides the write. */
interface Misuse {
  node: string
  port?: string
  message: string
}

/** Pairs a bundle’s steps with their bricks. */
export const wiredStepsOf = (steps: readonly Pick<Step, 'id' | 'brick' | 'version' | 'config' | 'inputs'>[], catalogue: Catalogue) =>
  steps.flatMap(({ id, brick: name, version, config, inputs }): Wired[] => {
    const brick = findBrick(catalogue, name, version)
    return brick ? [{ id, brick, config, from: inputs }] : []
  })

const isBranch = ({ kind, loop, flow }: Brick): boolean => (kind === 'flow' && !loop) || (flow?.withheldOutputs ?? flow?.hold) !== undefined

/**
 * Taint analysis: returns the bricks that depend on an unverified value. Every wire passes the taint on and no brick removes it, which also
 * covers scripts, loops and state. It iterates to a fixed point, because a member cannot trust the order of a bundle’s steps.
 */
export function traceUnverified(nodes: readonly Wired[]): Map<string, Taint> {
  const taints = new Map<string, Taint>()
  for (const { id, brick } of nodes) if (brick.agreement?.isUnverified) taints.set(id, { origin: brick.title, decides: false })
  for (let hasChanged = taints.size > 0; hasChanged; ) {
    hasChanged = false
    for (const { id, brick, from } of nodes)
      for (const [port, { node }] of Object.entries(from)) {
        const [source, known] = [taints.get(node), taints.get(id)]
        if (!source) continue
        const decides = source.decides || port === 'run' || isBranch(brick)
        if (known && (known.decides || !decides)) continue
        taints.set(id, { origin: source.origin, decides })
        hasChanged = true
      }
  }
  return taints
}

/** Lists the inputs of writes that an unverified value reaches although their brick does not allow it. The compiler and members refuse them. */
export function findUnverifiedMisuses(nodes: readonly Wired[]): Misuse[] {
  const taints = traceUnverified(nodes)
  if (taints.size === 0) return []
  const [stop] = nodes.flatMap(({ id, brick }) => (brick.flow?.stopsRun ? (taints.get(id) ?? []) : []))
  return nodes.flatMap(({ id, brick: { settle, title }, config, from }) => {
    if (!settle || !config) return []
    const allowed = settle.unverifiedInputs?.(config) ?? []
    const mayDecide = allowed.includes('run')
    const decision = ({ origin }: Taint, through: string) =>
      `A single worker can choose the value of ${origin}, which decides through ${through} whether ${title} runs. Branch on a value from another Agree brick, such as Median or Identical.`
    const misuses = Object.entries(from).flatMap(([port, { node }]): Misuse[] => {
      const taint = taints.get(node)
      if (!taint) return []
      if (port !== 'run' && !allowed.includes(port)) {
        const message = `A single worker can choose the value of ${taint.origin}, so it must not reach “${port}” of ${title}. Use another Agree brick, such as Median or Identical, or pass the value as bytes or a string to a function that verifies it, not to one that executes or trusts it.`
        return [{ node: id, port, message }]
      }
      return (port === 'run' || taint.decides) && !mayDecide ? [{ node: id, port, message: decision(taint, `“${port}”`) }] : []
    })
    return stop && !mayDecide && misuses.length === 0 ? [{ node: id, message: decision(stop, 'a brick that stops the run') }] : misuses
  })
}
