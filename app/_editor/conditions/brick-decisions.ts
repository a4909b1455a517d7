import { autoWirePorts, type Brick, type InputPort, inputPorts, type OutputTypes, outputTypes } from '@/bricks/kit'
import { FAILURE_OUTPUTS } from '@/bricks/kit/definition/write-result'
import type { GraphNode } from '@/engine/core'

/** The branch on which a filter or a check lets its value through. A filter’s value and its main signal are the same branch. */
export const PASS = 'pass'

/** What a brick declares about the decisions that it takes, for one set of settings. */
export interface BrickDecisions {
  hasValidSettings: boolean
  inputs: Readonly<Record<string, InputPort>>
  outputs: OutputTypes
  /** Set if the brick decides by failing, as Bound does. */
  failsInstead: boolean
  /** Returns the branch that the brick must take for an output to have a value, or undefined if the output has one whenever the brick runs. */
  branchOf: (output: string) => string | undefined
}

const cache = new WeakMap<GraphNode['config'], { brick: Brick; decisions: BrickDecisions }>()

/** Reads a brick’s decisions from its traits. It needs no compilation, so it also works for an incomplete graph. */
export function decisionsOf(brick: Brick, settings: GraphNode['config']): BrickDecisions {
  const cached = cache.get(settings)
  if (cached?.brick === brick) return cached.decisions
  const decisions = readDecisions(brick, settings)
  cache.set(settings, { brick, decisions })
  return decisions
}

function readDecisions(brick: Brick, settings: GraphNode['config']): BrickDecisions {
  const { kind, flow = {} } = brick
  const parsed = brick.config.safeParse(settings)
  const config = parsed.success ? parsed.data : settings
  const { inputs, outputs } = portsOf(brick, config)
  const failsInstead = flow.checksAge === true || (flow.limitsValue === true && flow.passesValue?.(config) === true)
  const checksValue = failsInstead || flow.hold !== undefined || flow.awaitedInput !== undefined
  const { gate } = autoWirePorts(brick, outputs)
  function branchOf(output: string): string | undefined {
    // A trigger starts every run, and a transform such as Merge only passes signals on.
    if (kind === 'trigger') return undefined
    if (checksValue) return PASS
    if (kind === 'transform') return undefined
    if (kind === 'settle') return FAILURE_OUTPUTS.includes(output) ? 'failed' : 'delivered'
    if (flow.catchesFaults) return output === 'value' ? undefined : 'failed'
    if (flow.withheldOutputs && (output === gate || flow.withheldOutputs.includes(output))) return PASS
    // An unknown output of a flow brick is a branch whose setting is being edited.
    const type = Object.hasOwn(outputs, output) ? outputs[output] : undefined
    return type === 'signal' || (type === undefined && kind === 'flow') ? output : undefined
  }
  return { hasValidSettings: parsed.success, inputs, outputs, failsInstead, branchOf }
}

function portsOf(brick: Brick, config: unknown): { inputs: Record<string, InputPort>; outputs: OutputTypes } {
  return { inputs: orNoPorts(() => inputPorts(brick, config)), outputs: orNoPorts(() => outputTypes(brick, config, {})) }
}

function orNoPorts<Port>(read: () => Record<string, Port>): Record<string, Port> {
  try {
    return read()
  } catch {
    // These ports depend on settings or inputs that the brick does not have yet. The compiler reports that.
    return {}
  }
}
