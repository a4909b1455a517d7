import { bricks } from '@/bricks'
import { type Brick, canonicalJson } from '@/bricks/kit'
import { type BundleContent, type BundleStep, catalogueOf, compile, findBrick, type Graph, makeBundle } from '@/engine/core'
import { formatSetting } from '../workflow-changes'
import { consequenceTexts as texts } from './texts'

export const catalogue = catalogueOf(bricks)

/** The running version of a workflow, and the one that would replace it. */
export interface Versions {
  was: BundleContent
  now: BundleContent
}

/** Returns what a graph would run, or undefined if it does not compile. */
export function contentOf(graph: Graph): BundleContent | undefined {
  const { compiled } = compile(graph, catalogue)
  return compiled && makeBundle(compiled).content
}

export const brickOf = ({ brick, version }: BundleStep): Brick | undefined => findBrick(catalogue, brick, version)
export const titleOf = (step: BundleStep): string => brickOf(step)?.title ?? step.brick

/** Returns the steps that a step depends on, in run order. A step that stops the run affects every write, so it is included. */
export function stepsBefore({ plan: { steps } }: BundleContent, id: string): BundleStep[] {
  const needed = new Set([id, ...steps.filter((step) => brickOf(step)?.stops).map((step) => step.id)])
  for (const step of steps.toReversed()) if (needed.has(step.id)) for (const { node } of Object.values(step.inputs)) needed.add(node)
  return steps.filter((step) => step.id !== id && needed.has(step.id))
}

/** Pairs the steps of two versions that have the same brick: by id, and then in order, so that a renamed step finds its successor. */
export function matchSteps(was: readonly BundleStep[], now: readonly BundleStep[]) {
  const isSame = (a: BundleStep, b: BundleStep) => a.id === b.id && a.brick === b.brick
  const added = now.filter((step) => !was.some((old) => isSame(old, step)))
  const pairs: [was: BundleStep, now: BundleStep][] = []
  const removed: BundleStep[] = []
  for (const old of was) {
    const next = now.find((step) => isSame(old, step)) ?? added.find(({ brick }) => brick === old.brick)
    if (next && added.includes(next)) added.splice(added.indexOf(next), 1)
    if (next) pairs.push([old, next])
    else removed.push(old)
  }
  return { pairs, removed, added }
}

/** Returns the settings whose values differ. A setting that only one of two brick versions has is not a change by the owner. */
export const changedSettings = (was: BundleStep, now: BundleStep): string[] =>
  Object.keys({ ...was.config, ...now.config }).filter(
    (key) =>
      (was.version === now.version || (key in was.config && key in now.config)) &&
      canonicalJson(was.config[key] ?? null) !== canonicalJson(now.config[key] ?? null),
  )

/** Says how a setting changes, with the label and the unit that the inspector shows. */
export function describeSetting(was: BundleStep, now: BundleStep, key: string): string {
  const [before, after] = [formatSetting(was, key, catalogue), formatSetting(now, key, catalogue)]
  return texts.settingChanges(titleOf(now), after.label, before.value, after.value)
}
