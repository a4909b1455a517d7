import { Fault, formatType, withoutOption } from '../../../bricks/kit'
import type { BundleContent } from '../../workflow/bundle/bundle'
import type { Compiled, Step } from '../../workflow/compile/plan'
import { type Catalogue, findBrick, typeOf } from '../../workflow/compile/resolve'
import type { PortRef } from '../../workflow/graph/graph'

const USE_A_NUMBER = 'Backtest a workflow whose Agree brick outputs a decimal or a price.'
const COMBINE_FIRST = 'Combine the values before one Agree brick, and backtest with a history of the result.'
const USE_A_SCHEDULE = 'Use the same pair in both, or backtest a copy with a Cron or Interval trigger.'

const unsupported = (message: string, remedy: string): Fault => new Fault('backtest_unsupported', message, { remedy })

export const portName = ({ node, port }: PortRef): string => `${node}.${port}`

/**
 * Decides whether a workflow can be backtested. It returns the ids of the writes and effects that one history can drive, or the fault that
 * says why there is none. Every place that offers a backtest asks this, so it imports nothing that runs a workflow.
 */
export function findReplayable({ plan: { steps }, types }: Pick<BundleContent | Compiled, 'plan' | 'types'>, catalogue: Catalogue) {
  const trigger = steps.find(({ part }) => part === 'trigger')
  const brick = trigger && findBrick(catalogue, trigger.brick, trigger.version)
  const spec = brick?.trigger
  if (!trigger || !spec || !(spec.backtest || (!spec.wake && spec.next(trigger.config, 0) !== null)))
    return unsupported(
      `A history of values does not tell when the ${brick?.title} trigger would have started a run.`,
      'Use a Cron, Interval, Price move or State threshold trigger.',
    )
  const watchedType = spec.backtest?.type(trigger.config)

  // The agreed values that each step needs, directly or through other steps.
  const agreed = new Set(steps.filter(({ part }) => part === 'frontier').map(({ id }) => id))
  const needs = new Map<string, Map<string, PortRef>>()
  const sourcesOf = ({ id }: Pick<Step, 'id'>) => [...(needs.get(id)?.values() ?? [])]
  for (const { id, inputs } of steps) {
    const refs = Object.values(inputs).flatMap((ref) => (agreed.has(ref.node) ? [ref] : sourcesOf({ id: ref.node })))
    needs.set(id, new Map(refs.map((ref) => [portName(ref), ref])))
  }
  const typeAt = (ref: PortRef) => withoutOption(typeOf(types[portName(ref)] ?? 'json')) ?? typeOf('json')

  function faultOf(output: Pick<Step, 'id'>): Fault | undefined {
    const [source, ...others] = sourcesOf(output)
    if (!source) return watchedType ? undefined : unsupported(`${output.id} does not depend on an agreed number.`, USE_A_NUMBER)
    if (others.length > 0) {
      const names = [source, ...others].map(portName).join(', ')
      return unsupported(`${output.id} needs several agreed values (${names}), and a history has one.`, COMBINE_FIRST)
    }
    const type = typeAt(source)
    if (type.kind !== 'decimal' && type.kind !== 'price')
      return unsupported(`${portName(source)} is of type ${formatType(type)}, and a history has numbers.`, USE_A_NUMBER)
    if (watchedType !== undefined && (type.kind !== 'price' || formatType(type) !== watchedType))
      return unsupported(`The trigger and ${source.node} may read different values, and a history has one.`, USE_A_SCHEDULE)
    return undefined
  }
  const outputs = ['settle', 'effect'].flatMap((wanted) => steps.filter(({ kind }) => kind === wanted))
  const outputIds = outputs.filter((step) => !faultOf(step)).map(({ id }) => id)
  if (outputIds.length > 0) return { outputIds, watchedType, sourcesOf, typeAt }
  return (
    (outputs[0] && faultOf(outputs[0])) ??
    unsupported('The workflow neither writes nor sends anything.', 'Add a Feed write or a Notify brick.')
  )
}

/** Says why a workflow cannot be backtested, or returns undefined if it can. */
export function explainNoBacktest(compiled: Pick<BundleContent | Compiled, 'plan' | 'types'>, catalogue: Catalogue): string | undefined {
  const found = findReplayable(compiled, catalogue)
  return found instanceof Fault ? found.message : undefined
}
