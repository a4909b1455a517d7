import { canonicalJson, plainValues } from '../../../bricks/kit'
import { rewordFault } from '../../protocol/evaluate/reword-fault'
import type { StepTrace } from '../../protocol/evaluate/trace'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import { ownEntryOf } from '../../workflow/graph/of-node'
import { excerpt } from '../dry-run/excerpt'
import type { StepMatches } from './match-steps'
import type { Execution } from './reproduce'
import type { DifferentRun, StepDifference } from './result'

/** A step’s result. `key` is compared, and `text` is the step’s own explanation if it has one. */
interface StepResult {
  key: string
  text: string
}

const constant = (text: string): StepResult => ({ key: text, text })
const NOT_REACHED = constant('Not reached')

function resultOfTrace(trace: StepTrace | undefined): StepResult {
  if (!trace) return NOT_REACHED
  if (trace.state === 'skipped') return constant('Skipped')
  if (trace.fault) return { key: trace.fault.code, text: `Failed: ${rewordFault(trace.fault.message)}` }
  const key = canonicalJson(trace.items?.map(({ outputs }) => plainValues(outputs)) ?? plainValues(trace.outputs))
  return { key, text: trace.reason ?? (key === '{}' ? 'Ran' : key) }
}

/** Returns one result for each member in the head, and a single one after it. */
function resultsOf({ id, part }: BundleStep, { heads, agreement, tail }: Execution): StepResult[] {
  if (part === 'tail') return [resultOfTrace(tail && ownEntryOf(tail.traces, id))]
  if (part !== 'frontier') return heads.map((traces) => resultOfTrace(ownEntryOf(traces, id)))
  const values = agreement && ownEntryOf(agreement.values, id)
  return [constant(values ? canonicalJson(plainValues(values)) : 'No agreement')]
}

/** Finds the first step in run order that is new or has another result, or else a removed step, or else the step of a changed action. */
export function firstDifference(
  { before, after }: Record<'before' | 'after', Execution>,
  endings: Pick<DifferentRun, 'before' | 'after'>,
  matches: StepMatches,
  catalogue: Catalogue,
): StepDifference | null {
  const differenceAt = ({ id, brick, version }: BundleStep, old: string | undefined, next: string | undefined): StepDifference => ({
    node: id,
    title: findBrick(catalogue, brick, version)?.title ?? brick,
    before: old === undefined ? null : excerpt(old, next),
    after: next === undefined ? null : excerpt(next, old),
  })
  const { steps } = after.bundle.content.plan
  for (const step of steps) {
    const results = resultsOf(step, after)
    const counterpart = matches.get(step.id)
    if (!counterpart) return differenceAt(step, undefined, (results[0] ?? NOT_REACHED).text)
    for (const [member, old] of resultsOf(counterpart, before).entries()) {
      const next = results[member]
      if (next && next.key !== old.key)
        return old.text === next.text ? differenceAt(step, old.key, next.key) : differenceAt(step, old.text, next.text)
    }
  }
  const kept = new Set(matches.values())
  const removed = before.bundle.content.plan.steps.find((step) => !kept.has(step))
  if (removed) return differenceAt(removed, (resultsOf(removed, before)[0] ?? NOT_REACHED).text, undefined)
  for (const step of steps) {
    const old = endings.before.actions.find(({ node, isChanged }) => isChanged && node === matches.get(step.id)?.id)
    const next = endings.after.actions.find(({ node, isChanged }) => isChanged && node === step.id)
    if (!old && !next) continue
    const field = old?.text === next?.text ? 'target' : 'text'
    return differenceAt(step, old?.[field] ?? 'No such action', next?.[field] ?? 'No such action')
  }
  return null
}
