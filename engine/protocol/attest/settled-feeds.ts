import type { SettledValue } from '../../../bricks/kit'
import type { BundleContent, BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'
import type { PortRef } from '../../workflow/graph/graph'
import { ownEntryOf } from '../../workflow/graph/of-node'
import type { Agreement } from '../agree/agreement'
import { stepsById } from '../evaluate/per-plan'
import type { ResolvedTarget } from './attestation'

type Targets = Readonly<Record<string, readonly ResolvedTarget[]>>

/** The value of a feed that has no round yet. State that was stored for other targets does not apply to it. */
const NEVER_WRITTEN: SettledValue = { amount: '0', updatedAtMs: 0 }

/** Returns the agreed contents of the feeds that each step guards. A step without feeds to read is left out. */
export function settledFor(
  { plan: { steps }, settlements }: BundleContent,
  targets: Targets,
  reads: Agreement['settled'],
  catalogue: Catalogue,
): Record<string, readonly SettledValue[]> {
  const settled: Record<string, readonly SettledValue[]> = {}
  const feeds = new Map(settlements.toReversed().map(({ node, feed }) => [node, feed]))
  for (const step of steps) {
    if (!step.guards || settledKeys(step.guards, targets).length === 0) continue
    settled[step.id] = step.guards.flatMap((node) => {
      const decimals = feeds.get(node)?.decimals
      const written = stepsById(steps, catalogue).get(node)?.inputs.value
      const otherValue = findBrick(catalogue, step.brick, step.version)?.flow?.hold
        ? originOf(written, steps, catalogue) !== originOf(step.inputs.value, steps, catalogue)
        : !isValueOf(step, written)
      return settledKeys([node], targets).map((key) => ({ ...(ownEntryOf(reads, key) ?? NEVER_WRITTEN), decimals, otherValue }))
    })
  }
  return settled
}

/** Whether `written` is the guard’s `value` output, or the output that is wired to the guard’s `value` input. */
export const isValueOf = ({ id, inputs }: BundleStep, written: PortRef | undefined): boolean =>
  written !== undefined &&
  [{ node: id, port: 'value' }, inputs.value].some((ref) => ref?.node === written.node && ref.port === written.port)

/** Names the output that a value comes from, looking through the bricks that pass it on unchanged. */
export function originOf(ref: PortRef | undefined, steps: readonly BundleStep[], catalogue: Catalogue): string {
  const source = ref?.port === 'value' ? stepsById(steps, catalogue).get(ref.node) : undefined
  const brick = source && findBrick(catalogue, source.brick, source.version)
  const isUnchanged = source && (brick?.flow?.gate || brick?.flow?.hold || brick?.flow?.passesValue?.(source.config))
  return isUnchanged ? originOf(source.inputs.value, steps, catalogue) : `${ref?.node}.${ref?.port}`
}

/** Returns `<settle step>/<target index>` for every feed that a step guards. If a target is not a feed, the step uses its state instead. */
export function settledKeys(guards: readonly string[], targets: Targets): string[] {
  const all = guards.flatMap((node) =>
    (ownEntryOf(targets, node) ?? []).map((target, index) => ({ key: `${node}/${index}`, feed: target.feed })),
  )
  return all.every(({ feed }) => feed) ? all.map(({ key }) => key) : []
}
