import { type Brick, type HttpRequest, isPrice, type PortValues } from '../../../bricks/kit'
import type { StepTrace } from './evaluate'
import type { PreparedStep, Program, Source } from './program'

/** The hooks and overrides of a dry run. A deployed run has none. */
export interface Staging {
  /** Transforms the program before it runs. */
  stage(program: Program): Program
  /** Values that overridden inputs read instead of their wires. */
  known: ReadonlyMap<string, PortValues>
  /** Called when a step ends. */
  onStep?(node: string, trace: StepTrace): void
  /** Called before a step sends a request. */
  onRequest?(node: string, request: HttpRequest): void
}

/** Values that replace steps’ inputs or outputs. The caller has validated them. */
export interface StepOverrides {
  /** Step → its outputs. The step is not run. */
  outputs: ReadonlyMap<string, PortValues>
  /** Step → the values that replace its wired inputs. */
  inputs: ReadonlyMap<string, PortValues>
  /** Step → the values that replace some of its outputs once it has run. A price keeps all but its amount. */
  tried?: ReadonlyMap<string, PortValues>
  /** The steps to run, which must include all their dependencies. The default is all steps. */
  only?: ReadonlySet<string>
}

// This key cannot collide with a step, because ids have no slash.
const overrideIdOf = (step: string): string => `given/${step}`

/** Returns the overridden inputs, as the `known` values that a program from {@link withOverrides} reads. */
export const knownInputs = ({ inputs }: Pick<StepOverrides, 'inputs'>): Map<string, PortValues> =>
  new Map([...inputs].map(([step, values]) => [overrideIdOf(step), values]))

/** Returns a program with some outputs and inputs overridden. The result is an ordinary program, so the evaluator needs no special case. */
export function withOverrides(program: Program, { outputs, inputs, tried, only }: StepOverrides): Program {
  const steps = only ? program.filter(({ step }) => only.has(step.id)) : program
  const indexes = new Map(steps.map(({ step }, index) => [step.id, index]))
  const dependents: number[][] = steps.map(() => [])
  return steps.map((prepared, index): PreparedStep => {
    const given = outputs.get(prepared.step.id)
    const edited = inputs.get(prepared.step.id) ?? {}
    const wired = prepared.sources.flatMap((source): Source[] =>
      Object.hasOwn(edited, source.port)
        ? []
        : [{ ...source, from: source.from < 0 ? -1 : (indexes.get(source.node) ?? -1), omit: source.omit || given !== undefined }],
    )
    const overridden = Object.keys(edited).map(
      (port): Source => ({ port, node: overrideIdOf(prepared.step.id), nodePort: port, from: -1, omit: false }),
    )
    const waitsFor = new Set(wired.flatMap(({ from }) => (from < 0 ? [] : [from])))
    for (const from of waitsFor) dependents[from]?.push(index)
    const brick = given && prepared.brick ? withFixedOutputs(prepared.brick, given) : prepared.brick
    const replacements = tried?.get(prepared.step.id)
    return {
      ...prepared,
      brick: brick && replacements ? withReplacedOutputs(brick, replacements) : brick,
      sources: [...wired, ...overridden],
      dependents: dependents[index] ?? [],
      waits: waitsFor.size,
      // If a loop’s opening step is overridden, its value is the only item.
      loop: prepared.step.loop === undefined || outputs.has(prepared.step.loop) ? undefined : indexes.get(prepared.step.loop),
    }
  })
}

/** The brick still runs, so that it is skipped or fails as it would be, and its other outputs, such as a timestamp, are current. */
function withReplacedOutputs(brick: Brick, replacements: PortValues): Brick {
  function replace(outputs: PortValues): PortValues {
    const replaced = { ...outputs }
    for (const [port, value] of Object.entries(replacements)) {
      const real = outputs[port]
      if (real !== undefined) replaced[port] = isPrice(real) && typeof value === 'string' ? { ...real, amount: value } : value
    }
    return replaced
  }
  return {
    ...brick,
    execute(context) {
      const outputs = brick.execute?.(context) ?? {}
      return outputs instanceof Promise ? outputs.then(replace) : replace(outputs)
    },
  }
}

function withFixedOutputs({ loop, ...brick }: Brick, outputs: PortValues): Brick {
  return { ...brick, ...(loop?.end === 'closes' ? { loop } : {}), needs: [], execute: () => outputs }
}
