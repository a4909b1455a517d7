import type { Brick } from '../brick'
import type { PortValues } from '../types/values'
import { withPlainNumbers } from './plain-numbers'

/** Returns the inputs with every number in plain digits, for a brick that writes them as text or JSON. */
export const plainInputsOf = (inputs: PortValues): PortValues =>
  Object.fromEntries(Object.entries(inputs).map(([port, value]) => [port, withPlainNumbers(value)]))

function withPlainContext<Context extends { inputs: PortValues }>(context: Context): Context {
  const inputs = plainInputsOf(context.inputs)
  // A run’s context has getters, which spreading it would lose.
  return new Proxy(context, { get: (target, key) => (key === 'inputs' ? inputs : Reflect.get(target, key)) })
}

/** Returns a brick that writes every number of its inputs in plain digits. It must not pass an input on to an output. */
export function withPlainInputs<Defined extends Brick>(brick: Defined): Defined {
  const { effect }: Brick = brick
  const answer = effect?.answer
  const plain: Pick<Brick, 'execute' | 'effect'> = {
    execute: (context) => brick.execute?.(withPlainContext(context)) ?? {},
    ...(effect && {
      effect: {
        ...effect,
        perform: (context) => effect.perform(withPlainContext(context)),
        describe: (context) => effect.describe(withPlainContext(context)),
        ...(answer && { answer: { ...answer, of: (config, inputs) => answer.of(config, plainInputsOf(inputs)) } }),
      },
    }),
  }
  return { ...brick, ...plain }
}
