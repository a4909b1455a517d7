import type { Brick } from '../../../../bricks/kit'
import { earlierTzdataOf, findZone, underTzdata } from '../../../../bricks/kit/standards/time-zones'
import { TZDATA_VERSION } from '../../../../bricks/kit/standards/time-zones/version'
import { TZDATA_VERSIONS } from '../../../../bricks/kit/standards/time-zones/zones.gen'
import type { Bundle, BundleStep } from '../../../workflow/bundle/bundle'

/** The names of the settings, at any depth, in which bricks take a zone. Opening hours start with theirs. */
const ZONE_SETTINGS = ['timeZone', 'offset', 'openingHours']

/** Returns the zones in these settings whose rules can change. */
export function zonesIn(settings: unknown): string[] {
  if (typeof settings !== 'object' || settings === null) return []
  return Object.entries(settings).flatMap(([name, value]) => {
    const zone = ZONE_SETTINGS.includes(name) && typeof value === 'string' ? value.split(';')[0]?.trimEnd() : undefined
    return zone && /^(?!utc$|etc\/)[a-z]/i.test(zone) && findZone(zone) ? [zone] : zonesIn(value)
  })
}

/** Returns the earlier versions of the time zone data in which a zone of these steps had other rules, newest first. */
export const earlierTzdataIn = (steps: readonly BundleStep[]): string[] =>
  [...new Set(zonesIn(steps.map(({ config }) => config)).flatMap(earlierTzdataOf))].sort().reverse()

/** Returns a brick whose results and due times follow an earlier version of the time zone data. */
export function withTzdata(version: string, brick: Brick): Brick {
  const { execute, trigger, source } = brick
  const past = { ...brick }
  if (execute) past.execute = (context) => underTzdata(version, () => execute(context))
  if (trigger) past.trigger = { ...trigger, next: (config, afterMs) => underTzdata(version, () => trigger.next(config, afterMs)) }
  if (source?.availability) past.source = { ...source, availability: (config) => underTzdata(version, () => source.availability?.(config)) }
  return past
}

/** Says that unknown time zone data can explain a difference in one part of a plan. Returns undefined if that part names no zone. */
export function tzdataCaveat({ content: { plan } }: Bundle, part: BundleStep['part']): string | undefined {
  // The tail also runs those steps of the head that depend only on the trigger, and a heartbeat looks ahead to the next due time.
  const alsoInTail = plan.steps.some(({ guards }) => guards?.length) ? ['head', 'trigger'] : ['head']
  const steps = plan.steps.filter((step) => step.part === part || (part === 'tail' && alsoInTail.includes(step.part)))
  const [zone] = zonesIn(steps.map(({ config }) => config))
  return (
    zone &&
    `This does not show that anybody is at fault: the run may have used rules for ${zone} that this verifier lacks. It has the time zone data ${TZDATA_VERSIONS[0]} to ${TZDATA_VERSION}, so try the newest release.`
  )
}

/** Whether a time zone’s rules can change what reaches a step. The trigger’s zone cannot, because all members get the same due time. */
export function dependsOnTimeZone({ content: { plan } }: Bundle, node: string): boolean {
  const affected = new Set<string>()
  for (const { id, part, config, inputs, guards = [] } of plan.steps) {
    const before = [...Object.values(inputs).map((from) => from.node), ...guards]
    if ((part !== 'trigger' && zonesIn(config).length > 0) || before.some((one) => affected.has(one))) affected.add(id)
  }
  return affected.has(node)
}
