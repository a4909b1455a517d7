import type { BundleContent, BundleStep } from '../bundle/bundle'
import { accountOf, inputTypesOfStep } from '../compile/accounts'
import { type Catalogue, findBrick } from '../compile/catalogue'
import { hasSameIds } from './compare-ids'
import { compareInputs, dependsOnChangedStep, hasSameSettings } from './compare-inputs'

/** One version of a deployment. `calls` are the ids of its steps that write to anything but a feed. */
export interface VersionSteps {
  content: Pick<BundleContent, 'plan' | 'types'>
  calls: readonly string[]
}

/** Why a step’s state is of no use to the next version. With `code` it is kept, but other code reads it than wrote it. */
export type StateLoss =
  /** `newId` is the id of the brick that would continue from this state if it had the step’s id. */
  | { cause: 'renamed'; newId: string }
  | { cause: 'replaced'; by: BundleStep }
  | { cause: 'changeover' | 'removed' | 'keys' | 'input' | 'capacity' | 'deduplication' | 'job' | 'ids' | 'code' }

/** A step of the running version whose state is lost, and the calls that may be repeated as a result, or the writes that a hold protects. */
export type DiscardedState = StateLoss & { step: BundleStep; calls: string[] }

/**
 * Lists the state that an upgrade discards and that guards a call in either version. State is stored by step id. A trigger’s state is the
 * ids of its past runs, which depend on its message keys but not on its step id, and which survive a changeover to operators.
 *
 * @example
 * listDiscardedState(running, next, catalogue, { isChangeover: false })
 * // => [{ step: { id: 'dedupe', … }, cause: 'renamed', newId: 'once', calls: ['pay'] }]
 */
export function listDiscardedState(
  running: VersionSteps,
  next: VersionSteps,
  catalogue: Catalogue,
  { isChangeover }: { isChangeover: boolean },
): DiscardedState[] {
  const [oldSteps, newSteps] = [running.content.plan.steps, next.content.plan.steps]
  const brickOf = ({ brick, version }: BundleStep) => findBrick(catalogue, brick, version)
  const codeOf = (step: BundleStep) => brickOf(step)?.state?.code?.(step.config)
  const isSameInput = compareInputs(running.content, next.content)
  const isChanged = ({ id }: BundleStep) => dependsOnChangedStep(running.content, id, next.content)
  /** The steps with this step’s brick that the other version does not have under their id. */
  const unmatched = (steps: BundleStep[], others: BundleStep[], { brick }: BundleStep) =>
    steps.filter((step) => step.brick === brick && !others.some((other) => other.id === step.id && other.brick === brick))

  function compareKeys(old: BundleStep, now: BundleStep): StateLoss | undefined {
    const [was, is] = [old, now].map((step) => brickOf(step)?.state?.storedKeys?.(step.config))
    if (!was || !is) {
      const storesSpelling = brickOf(old)?.state?.storesSpelling?.(inputTypesOfStep(old, running.content))
      return storesSpelling && isChanged(old) ? { cause: 'input' } : undefined
    }
    if (was.format !== is.format) return { cause: 'keys' }
    if (!isSameInput(old, now, was.input) || isChanged(old)) return { cause: 'input' }
    return is.capacity < was.capacity ? { cause: 'capacity' } : undefined
  }

  /** Finds the renamed step. An ambiguous match is none, because the state of another brick would hold back the wrong calls. */
  function findRenamed(old: BundleStep): BundleStep | undefined {
    const [sources, targets] = [unmatched(oldSteps, newSteps, old), unmatched(newSteps, oldSteps, old)]
    const isUsable = (from: BundleStep, to: BundleStep) => compareKeys(from, to) === undefined
    const isEqual = (from: BundleStep, to: BundleStep) =>
      isUsable(from, to) && hasSameSettings(from, to) && Object.keys(from.inputs).every((port) => isSameInput(from, to, port))
    for (const fits of [isUsable, isEqual]) {
      const [match, ...others] = targets.filter((to) => fits(old, to))
      if (match && others.length === 0 && sources.filter((from) => fits(from, match)).length === 1) return match
    }
    return undefined
  }

  function lossOf(old: BundleStep, now: BundleStep | undefined): StateLoss | undefined {
    if (isChangeover) return { cause: 'changeover' }
    if (now && now.brick !== old.brick) return { cause: 'replaced', by: now }
    if (now) return compareKeys(old, now) ?? (codeOf(old) === codeOf(now) ? undefined : { cause: 'code' })
    const renamed = findRenamed(old)
    return renamed ? { cause: 'renamed', newId: renamed.id } : { cause: 'removed' }
  }

  /** The chain keeps paid ids by Safe and job, so they survive a renamed brick and a changeover. */
  function lostIds(step: BundleStep): DiscardedState[] {
    if (!accountOf(running.content, catalogue, step.id)?.ids) return []
    const jobOf = ({ content }: VersionSteps, { id }: BundleStep) => {
      const account = accountOf(content, catalogue, id)
      return account && `${account.chain}/${account.safe}/${account.job}`
    }
    const same = newSteps.find((now) => jobOf(next, now) === jobOf(running, step))
    if (same) {
      const isSame = hasSameIds({ content: running.content, node: step.id }, { content: next.content, node: same.id }, catalogue)
      return isSame && !isChanged(step) ? [] : [{ step, cause: 'ids', calls: [same.id] }]
    }
    const oldJobs = oldSteps.flatMap((old) => jobOf(running, old) ?? [])
    const calls = newSteps.flatMap((now) => {
      const job = jobOf(next, now)
      return next.calls.includes(now.id) && (now.id === step.id || (job !== undefined && !oldJobs.includes(job))) ? now.id : []
    })
    return calls.length > 0 ? [{ step, cause: 'job', calls }] : []
  }

  return oldSteps.flatMap((step): DiscardedState[] => {
    if (brickOf(step)?.settle?.account) return lostIds(step)
    if (step.kind === 'trigger') {
      const now = newSteps.find(({ kind }) => kind === 'trigger')
      const [was, is] = [step, now].map((one) => one && brickOf(one)?.trigger?.delivery?.keyFormat(one.config))
      const isReset = was !== undefined && is !== undefined && (was !== is || step.brick !== now?.brick || isChanged(step))
      return isReset && next.calls.length > 0 ? [{ step, cause: 'deduplication', calls: [...next.calls] }] : []
    }
    const now = newSteps.find(({ id }) => id === step.id)
    const loss = brickOf(step)?.stateful && lossOf(step, now)
    if (!loss) return []
    const successors = now?.brick === step.brick ? [now] : unmatched(newSteps, oldSteps, step)
    const protectedIn = brickOf(step)?.state?.afterWrite ? withAllWrites : (version: VersionSteps) => version
    const guardedNow = callsAfter(successors, protectedIn(next), catalogue)
    const calls = guardedNow.length > 0 ? guardedNow : callsAfter([step], protectedIn(running), catalogue)
    return calls.length > 0 ? [{ step, ...loss, calls }] : []
  })
}

/** Counts feed writes and effects as calls. A brick that tracks writes exists to keep a second or a wrong value from them too. */
export const withAllWrites = ({ content }: Pick<VersionSteps, 'content'>): VersionSteps => ({
  content,
  calls: content.plan.steps.flatMap(({ id, kind }) => (kind === 'settle' || kind === 'effect' ? id : [])),
})

/** Returns the calls that depend on any of these steps. A step that stops the run holds back every call, wired to it or not. */
function callsAfter(sources: readonly BundleStep[], { content, calls }: VersionSteps, catalogue: Catalogue): string[] {
  const reached = new Set(sources.map(({ id }) => id))
  for (const { id, brick, version, inputs } of content.plan.steps) {
    if (!Object.values(inputs).some(({ node }) => reached.has(node))) continue
    if (findBrick(catalogue, brick, version)?.flow?.stopsRun) return [...calls]
    reached.add(id)
  }
  return calls.filter((id) => reached.has(id))
}
