import { canonicalJson } from '../../../bricks/kit'
import type { BundleContent, BundleStep } from '../bundle/bundle'
import type { PortRef } from '../graph/graph'
import { ownEntryOf } from '../graph/of-node'
import { listedReadingsOf, wiredReadingsOf } from './confirmed-readings'

type Content = Pick<BundleContent, 'plan' | 'types'>
type Settings = { config: Readonly<Record<string, unknown>> }

/** Whether two steps agree on the settings that both have. A newer brick version may add settings. */
export const hasSameSettings = ({ config: old }: Settings, { config: now }: Settings): boolean =>
  Object.entries(old).every(([name, value]) => !Object.hasOwn(now, name) || canonicalJson(value) === canonicalJson(now[name]))

/**
 * Returns a function that tells whether an output has the same value from the same data in two versions: it has the same type, and comes
 * from the same bricks and ports. Step ids do not count. Neither do the settings of bricks that only fetch, agree on or hold back a value,
 * such as a URL or a timeout. A brick that lists its sources is compared by what it reads from them.
 */
export function compareOutputs(running: Content, next: Content): (was: PortRef | undefined, is: PortRef | undefined) => boolean {
  const [oldSteps, newSteps] = [running, next].map(({ plan }) => new Map(plan.steps.map((step) => [step.id, step])))
  // Branches that join again would otherwise be compared once for each path.
  const compared = new Map<string, boolean>()

  function isSameOutput(was: PortRef | undefined, is: PortRef | undefined): boolean {
    const [old, now] = [was && oldSteps?.get(was.node), is && newSteps?.get(is.node)]
    if (!old || !now) return false
    const readings = listedReadingsOf(now)
    if (readings) return readings === (listedReadingsOf(old) ?? wiredReadingsOf(old, oldSteps))
    if (was?.port !== is?.port || old.brick !== now.brick) return false
    const pair = `${old.id} ${now.id}`
    const isSame = compared.get(pair) ?? isSameStep(old, now)
    compared.set(pair, isSame)
    return isSame
  }

  function isSameStep(old: BundleStep, now: BundleStep): boolean {
    if (old.kind === 'observe') return true
    if (old.kind === 'transform' && !hasSameSettings(old, now)) return false
    const ports = Object.keys({ ...old.inputs, ...now.inputs }).filter((port) => port !== 'run')
    return ports.every((port) => isSameOutput(ownEntryOf(old.inputs, port), ownEntryOf(now.inputs, port)))
  }

  return (was, is) => isSameOutput(was, is) && running.types[`${was?.node}.${was?.port}`] === next.types[`${is?.node}.${is?.port}`]
}

/** Like `compareOutputs`, for what is wired to an input of two steps. */
export function compareInputs(running: Content, next: Content): (old: BundleStep, now: BundleStep, port: string) => boolean {
  const isSameOutput = compareOutputs(running, next)
  return (old, now, port) => isSameOutput(ownEntryOf(old.inputs, port), ownEntryOf(now.inputs, port))
}

/**
 * Whether a step, or one that its values come from, gives another result than the brick version that the running deployment was signed with.
 * Its stored ids may then be spelled differently, although both versions have the same bricks and settings.
 */
export function dependsOnChangedStep(running: Pick<Content, 'plan'>, node: string, next?: Pick<Content, 'plan'>): boolean {
  const behind = new Set([node])
  for (const id of behind) {
    const step = running.plan.steps.find((one) => one.id === id)
    // A version that keeps the signed bundle, such as one with another owner, has the same change.
    if (step?.change !== undefined && step.change !== next?.plan.steps.find((one) => one.id === id)?.change) return true
    for (const [port, input] of Object.entries(step?.inputs ?? {})) if (port !== 'run') behind.add(input.node)
  }
  return false
}
