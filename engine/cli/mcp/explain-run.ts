import * as z from 'zod'
import { describeEvent } from '../../protocol/record/describe-event'
import { parseRunEvent } from '../../protocol/record/parse-event'
import type { ReplyOf } from '../../sdk/client'

const MAX_EVENTS = 30
const faultSchema = z.object({ fault: z.object({ code: z.string(), message: z.string(), remedy: z.string().default('') }) })

/** Condenses a run into its outcome and everything that went wrong: at the workers, on the chain, and in its messages. */
export function explainRun(run: ReplyOf<'getRun'>) {
  const faults = new Map<string, z.output<typeof faultSchema>['fault'] & { node: string; workers: number }>()
  for (const { trace } of run.observations)
    for (const [node, step] of Object.entries(trace ?? {})) {
      const fault = faultSchema.safeParse(step).data?.fault
      if (!fault) continue
      const key = `${node}/${fault.code}`
      faults.set(key, { node, ...fault, workers: (faults.get(key)?.workers ?? 0) + 1 })
    }
  const problems = run.events.flatMap((raw) => {
    const event = parseRunEvent(raw)
    const description = event && describeEvent(event, (worker) => worker.slice(0, 10))
    if (!event || !description || (description.tone !== 'bad' && description.tone !== 'warn')) return []
    return [{ event: description.text, detail: description.detail, ...('remedy' in event.data ? { remedy: event.data.remedy } : {}) }]
  })
  const omitted = run.withheld
    ? 'The run uses a secret, so only its owner gets its details.'
    : run.clearedMs !== null
      ? 'The run’s details were pruned.'
      : undefined
  const unwrittenFeeds = run.settlements.flatMap(({ chain, feeds = [] }) =>
    feeds.flatMap((feed) => (feed.outcome === 'rejected' || feed.outcome === 'ignored' ? [{ chain, ...feed }] : [])),
  )
  return {
    run: run.id,
    deployment: run.deploymentName,
    status: run.status,
    reason: run.reason,
    observations: run.observations.length,
    brickFaults: [...faults.values()],
    failedDeliveries: run.failedDeliveries,
    ...(unwrittenFeeds.length > 0 && { unwrittenFeeds }),
    undeliveredEffects: run.effects
      .filter(({ tries, status }) => tries > 0 || status === 'failed')
      .map(({ step, status, detail, remedy }) => ({ step, status, detail, remedy })),
    problems: problems.slice(-MAX_EVENTS),
    omitted,
  }
}
