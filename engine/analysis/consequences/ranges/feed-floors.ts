import { minimumOf } from '../../../../bricks/kit/sources/compare'
import { isUrlEntry, mainEntriesOf, providerOfEntry } from '../../../../bricks/kit/sources/entry-traits'
import { providerOf } from '../../../../bricks/kit/sources/provider'
import type { BundleContent, BundleStep } from '../../../workflow/bundle/bundle'
import { passedInputs } from '../../../workflow/compile/passed-inputs'
import type { PortRef } from '../../../workflow/graph/graph'
import { entriesOf, minSourcesOf } from '../known-changes'
import { brickOf, wiredBrickOf } from '../version'

/** A lower limit up to this one only refuses zero. */
export const ZERO_GUARD = '0.000000000000000001'

/** A range whose lower limit a falling value can cross. `max` is empty if there is no upper limit. */
export interface Floor {
  step: BundleStep
  min: string
  max: string
  /** What is passed on in place of a lower value. Without it, nothing is written. */
  substitute?: string
  /** Whether it limits the feed’s own value, and not a number that this is calculated from. */
  isDirect: boolean
}

/** Lists each feed with the floors on the way to it: the direct ones first, and of those the highest. */
export function listFeedFloors({ plan, settlements }: Pick<BundleContent, 'plan' | 'settlements'>) {
  const steps = new Map(plan.steps.map((step) => [step.id, step]))
  const cache = new Map<string, Floor[]>()

  function floorsAt({ node, port }: PortRef): Floor[] {
    const step = steps.get(node)
    const wired = wiredBrickOf(step)
    const cached = cache.get(`${node}.${port}`)
    if (cached || !step || !wired) return cached ?? []
    // Of redundant inputs, the one that accepts the lowest value keeps the feed going.
    const [passed] = passedInputs(wired, port)
      .map(floorsAt)
      .sort((a, b) => Number(a[0]?.min ?? 0) - Number(b[0]?.min ?? 0))
    const earlier =
      passed ??
      Object.values(step.inputs)
        .flatMap(floorsAt)
        .map((floor) => ({ ...floor, isDirect: false }))
    const own = floorOf(step)
    const applies = own && Number(own.min) > Number(ZERO_GUARD) && (port === 'value' || own.substitute === undefined)
    const all = [...earlier, ...(applies ? [{ ...own, step, isDirect: port === 'value' }] : [])]
    const floors = [...new Map(all.map((floor) => [floor.step, floor])).values()]
    floors.sort((a, b) => Number(b.isDirect) - Number(a.isDirect) || Number(b.min) - Number(a.min))
    cache.set(`${node}.${port}`, floors)
    return floors
  }

  return settlements.flatMap(({ node, feed }) => {
    const wire = steps.get(node)?.inputs.value
    if (!feed || !wire) return []
    // The feed could not store a value below its last decimal anyway.
    return { node, feed, floors: floorsAt(wire).filter(({ min, isDirect }) => !isDirect || Number(min) > Number(`1e-${feed.decimals}`)) }
  })
}

/** Whether a step compares the answers of independent providers. */
export function comparesProviders(step: BundleStep): boolean {
  const source = brickOf(step)?.source
  const endpoints = (source?.redundancy?.(step.config) && source.endpoints?.(step.config)) ?? []
  return new Set(endpoints.map(({ url, chain }) => (chain ? url : providerOf(url)))).size > 1
}

function floorOf(step: BundleStep): Pick<Floor, 'min' | 'max' | 'substitute'> | undefined {
  const { min, max, outside, replacement, sources } = step.config
  if (step.brick === 'bound')
    return {
      min: String(min),
      max: String(max),
      ...(outside !== 'fault' && { substitute: String(outside === 'clamp' ? min : replacement) }),
    }
  const entries = mainEntriesOf(entriesOf(sources))
  if (entries.length === 0) return undefined
  const canOutrank = comparesProviders(step)
  const voters = entries.map((entry) => ({ source: { title: entry.name, provider: providerOfEntry(entry) } }))
  const { needed, count } = minimumOf(voters, minSourcesOf(step))
  /** Returns the limit beyond which too few sources are left. */
  function limitOf(side: 'min' | 'max'): string {
    const strictness = (limit: string) => (limit === '' ? -Number.MAX_VALUE : Number(limit) * (side === 'min' ? 1 : -1))
    const loosestFirst = (limits: string[]) => limits.sort((a, b) => strictness(a) - strictness(b))
    const limits = entries.map((entry) => {
      // The range of an inverted or converted source is not in the unit of the value.
      if (!isUrlEntry(entry) || entry.invert || entry.quote) return ''
      const { range, proposedRange } = entry.guards
      return loosestFirst([range?.[side] ?? '', (!canOutrank && proposedRange?.[side]) || ''])[1] ?? ''
    })
    const accepting = (limit: string) => voters.filter((_, at) => strictness(limits[at] ?? '') <= strictness(limit))
    return loosestFirst([...limits]).find((limit) => count(accepting(limit)) >= needed) ?? ''
  }
  return { min: limitOf('min'), max: limitOf('max') }
}
