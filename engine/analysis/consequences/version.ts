import * as z from 'zod'
import { bricks } from '../../../bricks'
import { type Brick, canonicalJson, settingApplies } from '../../../bricks/kit'
import type { SettingRoles } from '../../../bricks/kit/definition/data'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import type { BundleContent, BundleStep } from '../../workflow/bundle/bundle'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import type { WiredBrick } from '../../workflow/compile/passed-inputs'
import { catalogueOf, findBrick } from '../../workflow/compile/resolve'
import type { Graph } from '../../workflow/graph/graph'
import { formatSetting } from '../../workflow/upgrade/format-setting'
import { consequenceTexts as texts } from './texts'

export const catalogue = catalogueOf(bricks)

/** The running version of a workflow, and the one that would replace it. */
export interface Versions {
  was: BundleContent
  now: BundleContent
}

/** A version with the terms that its consequences depend on. A quote may be requested without the validity. */
export interface DraftVersion {
  content: BundleContent
  terms: Pick<DeploymentTerms, 'targets' | 'chains' | 'committee' | 'stateFrom' | 'carriesState'> & { validityMs?: number | undefined }
}

/** Returns what a graph would run, or undefined if it does not compile. */
export function contentOf(graph: Graph): BundleContent | undefined {
  const { compiled } = compile(graph, catalogue)
  return compiled && makeBundle(compiled).content
}

export const brickOf = ({ brick, version }: BundleStep): Brick | undefined => findBrick(catalogue, brick, version)
export const titleOf = (step: BundleStep): string => brickOf(step)?.title ?? step.brick

/** Returns a step in the form in which values are followed through it, or undefined if this release lacks its brick. */
export function wiredBrickOf(step: BundleStep | undefined): WiredBrick | undefined {
  const brick = step && brickOf(step)
  return step && brick && { brick, config: step.config, from: step.inputs }
}

/** Caches a function by its arguments. The sheet compares the same two versions after every keystroke, once for each of up to 200 feeds. */
function memoize<First extends object, Second, Result>(compute: (first: First, second: Second) => Result): typeof compute {
  const results = new WeakMap<First, Map<Second, Result>>()
  return (first, second) => {
    const known = results.get(first) ?? new Map<Second, Result>()
    const result = known.get(second) ?? compute(first, second)
    results.set(first, known.set(second, result))
    return result
  }
}

/** Returns the steps that a step depends on, in run order. The trigger and a step that stops the run affect every write. */
export const stepsBefore = memoize(({ plan: { steps } }: BundleContent, id: string): BundleStep[] => {
  const needed = new Set([id, ...steps.filter((step) => step.kind === 'trigger' || brickOf(step)?.flow?.stopsRun).map((step) => step.id)])
  for (const step of steps.toReversed()) if (needed.has(step.id)) for (const { node } of Object.values(step.inputs)) needed.add(node)
  return steps.filter((step) => step.id !== id && needed.has(step.id))
})

/** Pairs the steps of two versions that have the same brick: by id, then by settings, then in order. A renamed step thus finds its successor. */
export function matchSteps(was: readonly BundleStep[], now: readonly BundleStep[]) {
  const successors = new Map<BundleStep, BundleStep>()
  const added = new Set(now)
  const tests: ((old: BundleStep, next: BundleStep) => boolean)[] = [
    (old, next) => old.id === next.id,
    (old, next) => changedSettings(old, next).length === 0,
    () => true,
  ]
  for (const fits of tests)
    for (const old of was.filter((step) => !successors.has(step))) {
      const next = now.find((step) => step.brick === old.brick && added.has(step) && fits(old, step))
      if (!next) continue
      successors.set(old, next)
      added.delete(next)
    }
  return { pairs: [...successors], removed: was.filter((step) => !successors.has(step)), added: [...added] }
}

/** Whether a setting has an effect, given the step’s other settings. */
export function isInUse(step: BundleStep, key: string): boolean {
  const brick = brickOf(step)
  return !brick || settingApplies(brick, step.config, key)
}

/** Returns the settings in use whose values differ. A setting that only one of two brick versions has counts if it is not at its default. */
export const changedSettings = memoize((was: BundleStep, now: BundleStep): string[] => {
  const read = (step: BundleStep, other: BundleStep, key: string) =>
    canonicalJson(step.config[key] ?? brickOf(other)?.config.shape[key]?.safeParse(undefined).data ?? null)
  return Object.keys({ ...was.config, ...now.config }).filter((key) => isInUse(now, key) && read(was, now, key) !== read(now, was, key))
})

/** Returns a step’s settings in one role. If its brick declares no roles, all are content. */
export function settingsInRole(step: BundleStep, role: keyof SettingRoles): Readonly<Record<string, unknown>> {
  const roles: SettingRoles = brickOf(step)?.data?.settingRoles?.(step.config) ?? { content: step.config }
  return roles[role] ?? {}
}

/** Whether the part of a changed setting that has this role differs. */
export function changesRole(was: BundleStep, now: BundleStep, key: string, role: keyof SettingRoles): boolean {
  const read = (step: BundleStep) => canonicalJson(settingsInRole(step, role)[key] ?? null)
  return read(was) !== read(now)
}

const numbersSchema = z.record(z.string(), z.number())

/** Says how a setting changes, with the label and the unit that the inspector shows. Of a map of numbers, it names one changed entry. */
export function describeSetting(was: BundleStep, now: BundleStep, key: string): string {
  const [before, after] = [formatSetting(was, key, catalogue), formatSetting(now, key, catalogue)]
  const [old, next] = [was, now].map(({ config }) => numbersSchema.safeParse(config[key]).data)
  const entry = old && next && Object.keys({ ...old, ...next }).find((name) => old[name] !== next[name])
  return entry
    ? texts.settingChanges(titleOf(now), texts.entryOf(after.label, entry), String(old[entry] ?? 'none'), String(next[entry] ?? 'none'))
    : texts.settingChanges(titleOf(now), after.label, before.value, after.value)
}

/** Schedules are compared from a fixed time, so that the words of a consequence, and its acknowledgement, do not depend on the clock. */
export const SCHEDULE_START_MS = Date.UTC(2026, 0, 1)

/** The longest wait for a trigger’s next run. A week is probed, to find pauses such as nights and weekends. */
export function longestPauseOf(trigger: BundleStep): number {
  const nextAfter = (atMs: number) => brickOf(trigger)?.trigger?.next(trigger.config, atMs) ?? atMs
  const probes = Array.from({ length: 28 }, (_, index) => SCHEDULE_START_MS + index * 6 * 3_600_000)
  return Math.max(...probes.flatMap((atMs) => [atMs, nextAfter(atMs)]).map((atMs) => nextAfter(atMs) - atMs))
}
