import type { BundleContent, BundleStep } from '../../workflow/bundle/bundle'
import { sourceNames } from '../dry-run/source-faults'
import { type Source, sourcesOf } from '../dry-run/sources-of'
import { entriesOf, GUARDS } from './known-changes'
import { brickOf, catalogue } from './version'

type Content = Pick<BundleContent, 'plan' | 'types'>

/**
 * Lists the web sources of numbers that a write depends on, and whose age and range nothing checks. Imported jobs and drafts with an
 * unconfirmed URL have such sources. A bundle does not record where it came from, so the check looks for the guards themselves.
 */
export function listUnguardedSources(content: Content): Source[] {
  return sourcesOf(content, catalogue).filter(
    ({ kind, name, nodes }) =>
      kind === 'http' && content.plan.steps.some((step) => nodes.includes(step.id) && isUnguarded(step, name, content)),
  )
}

function isUnguarded(request: BundleStep, name: string, { plan: { steps }, types }: Content): boolean {
  if (guardsItself(request, name)) return false
  const readers = stepsAfter(request, steps, (port) => port !== 'run')
  const givesNumber = readers.some(({ inputs }) => Object.values(inputs).some(({ node, port }) => isNumber(types[`${node}.${port}`])))
  const decidesWrite = stepsAfter(request, steps, () => true).some((step) => step.kind === 'settle' || brickOf(step)?.flow?.stopsRun)
  return givesNumber && decidesWrite && !readers.some(limitsValue)
}

const isNumber = (type = ''): boolean => /\b(?:decimal|price)\b/.test(type)

/** Each entry of Sources has its own guards. A brick without a URL setting, such as Price oracle or Random, checks its own sources. */
function guardsItself(step: BundleStep, name: string): boolean {
  const entries = entriesOf(step.config.sources)
  if (entries.length === 0) return step.config.url === undefined
  return entries
    .filter(({ request }) => sourceNames(request.url).includes(name))
    .every(({ guards: { maxAgeMs, range } }) => maxAgeMs !== undefined || Boolean(range?.min || range?.max))
}

const limitsValue = ({ brick }: BundleStep): boolean => ['stale', 'range', 'jump'].includes(GUARDS[brick] ?? '')

/** Returns the steps that depend on a step through the inputs that `follows` accepts. */
function stepsAfter({ id }: BundleStep, steps: readonly BundleStep[], follows: (port: string) => boolean): BundleStep[] {
  const reached = new Set([id])
  for (const step of steps)
    if (Object.entries(step.inputs).some(([port, { node }]) => follows(port) && reached.has(node))) reached.add(step.id)
  return steps.filter((step) => step.id !== id && reached.has(step.id))
}
