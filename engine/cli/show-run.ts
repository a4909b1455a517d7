import type { ReplyOf } from '../sdk/client'
import { EXIT } from './command'
import { hasEnded, poll } from './follow-runs'
import type { Remote } from './remote'
import { oneLine } from './terminal/safe-console'

/** Prints a run, with `follow` once it has ended, and returns the exit code for its status. */
export async function showRun(id: string, { client, url }: Remote, { follow, json }: { follow: boolean; json: boolean }): Promise<number> {
  let last = ''
  for await (const run of poll(() => client.getRun({ params: { id }, query: { traces: 'false' } }))) {
    if (follow && !hasEnded(run)) {
      if (run.status !== last) console.error(oneLine(`The run is ${run.status}.`))
      last = run.status
      continue
    }
    const ok = run.status === 'settled' || run.status === 'skipped'
    console.log(json ? JSON.stringify({ ok, run }) : [...describe(run), `${url}/runs/${id}`].map(oneLine).join('\n'))
    return ok ? EXIT.ok : hasEnded(run) ? EXIT.refused : EXIT.different
  }
  return EXIT.different
}

function describe(run: ReplyOf<'getRun'>): string[] {
  const { settlements, failedDeliveries, effects, missing } = run
  return [
    `Run ${run.number} of “${run.deploymentName}”, version ${run.version}: ${run.status}`,
    ...(run.retryOf ? [`Signs the call of run ${run.retryOf.number ?? run.retryOf.id} again.`] : []),
    ...(run.queued ? ['It waits in the queue for the deployment’s earlier runs.'] : []),
    ...(run.reason ? [run.reason] : []),
    ...(run.amount === undefined ? [] : [`Agreed value: ${run.amount}`]),
    ...settlements.map(({ chain, receiver, status, txHash, delivered, superseded }) => {
      const outcome = superseded ? 'ignored, as the feed has a newer value' : delivered === false ? 'not delivered' : status
      return `Write to ${receiver} on ${chain}: ${outcome}${txHash ? `, transaction ${txHash}` : ''}`
    }),
    ...failedDeliveries.map(({ chain, receiver, message, remedy }) => `Delivery to ${receiver} on ${chain} failed: ${message} ${remedy}`),
    ...effects.map(({ step, status, detail, remedy }) => `Effect ${step}: ${status}. ${detail} ${remedy}`.trim()),
    ...(run.messageOnly ? ['The arrival of its messages on the other chain is not checked.'] : []),
    ...(missing ? [describeResend(missing.untilMs)] : []),
  ]
}

const describeResend = (untilMs: number): string =>
  Date.now() > untilMs
    ? `The undelivered reports expired at ${new Date(untilMs).toISOString()}.`
    : `Undelivered reports can be sent again until ${new Date(untilMs).toISOString()}.`
