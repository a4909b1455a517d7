import { type Brick, Fault, hostOf, parseLossless, refuseStatus } from '../../../bricks/kit'
import type { BundleContent, BundleStep } from '../../bundle/bundle'
import { type Catalogue, findBrick } from '../../compile/resolve'
import type { Exchange } from '../../observe/observation'
import type { Incident, NoticeFix, Watched } from '../../world'

/** What each member of one run was answered. */
export type Answers = readonly (readonly Exchange[])[]
type Asked = NonNullable<ReturnType<NonNullable<Brick['asks']>>>[number]

/**
 * Sources that do not answer for good: their address is gone, or they say themselves that they do not list what is asked for. Runs go on without one,
 * until too few are left. It is so in the newest run and in an earlier one, each as most of its members saw it: `runs`, newest first.
 */
export function goneSources(
  { id: deploymentId }: Pick<Watched, 'id'>,
  { plan }: Pick<BundleContent, 'plan'>,
  catalogue: Catalogue,
  runs: readonly { endedMs: number; answers: Answers }[],
): Incident[] {
  const [newest, earlier] = runs
  if (!newest || !earlier) return []
  return plan.steps.flatMap((step) => {
    const brick = step.part === 'head' ? findBrick(catalogue, step.brick, step.version) : undefined
    return (brick?.asks?.(step.config) ?? []).flatMap((source): Incident[] => {
      const why = mostly(source, newest.answers)
      if (!brick || !why || !mostly(source, earlier.answers)) return []
      const name = source.title ?? hostOf(source.url)
      const mend = withoutSource(step, brick, source, name)
      return [
        {
          ...{ deploymentId, subject: `${step.id} ${source.id ?? source.url}`.slice(0, 300), code: 'source_gone' },
          text: `${name} has no answer for ${step.id} any more: ${why.message}`,
          remedy: mend ? `${mend.title}, and deploy it anew.` : why.remedy,
          overText: `${name} is no longer missing.`,
          mend,
          sinceMs: earlier.endedMs,
        },
      ]
    })
  })
}

/** Why a source is gone, where most of those that asked it were told so. */
function mostly(source: Asked, answers: Answers): Fault | undefined {
  const last = answers.flatMap((exchanges) => exchanges.findLast(({ request }) => request.url === source.url) ?? [])
  const refusals = last.flatMap((exchange) => refusalOf(source, exchange) ?? [])
  return 2 * refusals.length > last.length ? refusals[0] : undefined
}

/** Why an answer is none and never will be; undefined for a good one, and for trouble that may pass. */
function refusalOf({ url, read }: Asked, { reply }: Exchange): Fault | undefined {
  if (!reply) return undefined
  const refused = refuseStatus(url, reply)
  // A ban ends.
  if (refused) return refused.retry || refused.code === 'http_banned' ? undefined : refused
  try {
    read?.(parseLossless(reply.body))
  } catch (error) {
    const fault = Fault.from(error)
    return fault.code === 'source_error' && !fault.retry ? fault : undefined
  }
  return undefined
}

/** The change that leaves a source out, where a list of the brick’s settings names it and the brick can do without. */
function withoutSource({ id: node, config }: BundleStep, brick: Brick, { id }: Asked, name: string): NoticeFix | null {
  const [path, list] = Object.entries(config).find(([, value]) => id !== undefined && Array.isArray(value) && value.includes(id)) ?? []
  if (path === undefined || !Array.isArray(list)) return null
  let settings: Record<string, unknown> = { [path]: list.filter((one) => one !== id) }
  // What no longer fits, such as how many sources must answer, the brick says itself how to mend.
  for (let tries = 0; tries < 3; tries++) {
    const parsed = brick.config.safeParse({ ...config, ...settings })
    if (!parsed.success) return null
    const wrong = brick.check?.({ config: parsed.data, inputs: {} }).find(({ severity }) => severity !== 'warning')
    if (!wrong) return { title: `Leave ${name} out`, node, settings }
    if (!wrong.fix || !('value' in wrong.fix) || wrong.fix.path.includes('.')) return null
    settings = { ...settings, [wrong.fix.path]: wrong.fix.value }
  }
  return null
}
