import { type Brick, Fault, hostOf, parseLossless, refuseStatus, truncate } from '../../../bricks/kit'
import type { WatchedDeployment } from '../../adapters/prisma/store'
import type { Incident, IncidentFix } from '../../interfaces'
import type { Exchange } from '../../protocol/observe/observation'
import type { BundleContent, BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'

/** The HTTP exchanges of one run, with one list per member. */
export type MemberExchanges = readonly (readonly Exchange[])[]
type Source = NonNullable<ReturnType<NonNullable<NonNullable<Brick['source']>['endpoints']>>>[number]

/**
 * Finds data sources that have failed permanently: the URL no longer exists, or the source reports that it does not list the requested
 * item. Runs continue without such a source until too few remain. A source counts as gone if a majority of members saw it fail in both of
 * the first two `runs`, which are ordered newest first.
 */
export function findDeadSources(
  { id: deploymentId }: Pick<WatchedDeployment, 'id'>,
  { plan }: Pick<BundleContent, 'plan'>,
  catalogue: Catalogue,
  runs: readonly { endedMs: number; answers: MemberExchanges }[],
): Incident[] {
  const [newest, earlier] = runs
  if (!newest || !earlier) return []
  return plan.steps.flatMap((step) => {
    const brick = step.part === 'head' ? findBrick(catalogue, step.brick, step.version) : undefined
    return (brick?.source?.endpoints?.(step.config) ?? []).flatMap((source): Incident[] => {
      const why = majorityFailure(source, newest.answers)
      if (!brick || !why || !majorityFailure(source, earlier.answers)) return []
      const name = source.title ?? hostOf(source.url)
      const fix = withoutSource(step, brick, source, name)
      return [
        {
          ...{ deploymentId, subject: truncate(`${step.id} ${source.id ?? source.url}`, 300), code: 'source_gone' },
          text: `${name} no longer provides data for ${step.id}: ${why.message}`,
          remedy: fix ? `${fix.title}, then redeploy.` : why.remedy,
          overText: `${name} is no longer a failing source.`,
          mend: fix,
          sinceMs: earlier.endedMs,
        },
      ]
    })
  })
}

/** Returns the source’s permanent failure if a majority of the members that requested it got one. */
function majorityFailure(source: Source, answers: MemberExchanges): Fault | undefined {
  const last = answers.flatMap((exchanges) => exchanges.findLast(({ request }) => request.url === source.url) ?? [])
  const refusals = last.flatMap((exchange) => permanentFailure(source, exchange) ?? [])
  return 2 * refusals.length > last.length ? refusals[0] : undefined
}

/** Returns the fault if a response is a permanent failure; undefined for a good response or a transient error. */
function permanentFailure({ url, read }: Source, { reply }: Exchange): Fault | undefined {
  if (!reply) return undefined
  const refused = refuseStatus(url, reply)
  // An IP ban is temporary, although it is not retried within a run.
  if (refused) return refused.retry || refused.code === 'http_banned' ? undefined : refused
  try {
    read?.(parseLossless(reply.body))
  } catch (error) {
    const fault = Fault.from(error)
    return fault.code === 'source_error' && !fault.retry ? fault : undefined
  }
  return undefined
}

/**
 * Builds a fix that removes the source from the brick’s settings. Null unless a list setting names it and the brick is valid without it.
 */
function withoutSource({ id: node, config }: BundleStep, brick: Brick, { id }: Source, name: string): IncidentFix | null {
  const [path, list] = Object.entries(config).find(([, value]) => id !== undefined && Array.isArray(value) && value.includes(id)) ?? []
  if (path === undefined || !Array.isArray(list)) return null
  let settings: Record<string, unknown> = { [path]: list.filter((one) => one !== id) }
  // Removing a source can invalidate other settings, such as the minimum number of sources. Apply the fixes that the brick suggests.
  for (let tries = 0; tries < 3; tries++) {
    const parsed = brick.config.safeParse({ ...config, ...settings })
    if (!parsed.success) return null
    const diagnostic = brick.check?.({ config: parsed.data, inputs: {} }).find(({ severity }) => severity !== 'warning')
    if (!diagnostic) return { title: `Leave ${name} out`, node, settings }
    if (!diagnostic.fix || !('value' in diagnostic.fix) || diagnostic.fix.path.includes('.')) return null
    settings = { ...settings, [diagnostic.fix.path]: diagnostic.fix.value }
  }
  return null
}
