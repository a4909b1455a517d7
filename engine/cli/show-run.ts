import { loadCatalogue } from '../host/start/load-catalogue'
import type { ReplyOf } from '../sdk/client'
import { bundleSchema } from '../workflow/bundle/bundle'
import { EXIT } from './command'
import { hasEnded, poll } from './follow-runs'
import { actionLines, demoDataLines, describeGroupWrite, describeWrite } from './outcome/describe-actions'
import { formatAmount } from './outcome/format-value'
import { statusWord } from './outcome/status-word'
import type { Remote } from './remote'
import { oneLine } from './terminal/safe-console'

/** Prints a run, with `follow` once it has ended, and returns the exit code for its status. */
export async function showRun(id: string, { client, url }: Remote, { follow, json }: { follow: boolean; json: boolean }): Promise<number> {
  let last = ''
  for await (const run of poll(() => client.getRun({ params: { id }, query: { traces: 'false' } }))) {
    if (follow && !hasEnded(run)) {
      if (run.status !== last) console.error(oneLine(`The run is ${statusWord(run)}.`))
      last = run.status
      continue
    }
    const ok = run.status === 'settled' || run.status === 'skipped'
    console.log(json ? JSON.stringify({ ok, run }) : [...(await describe(run)), `${url}/runs/${id}`].map(oneLine).join('\n'))
    return ok ? EXIT.ok : hasEnded(run) ? EXIT.refused : EXIT.different
  }
  return EXIT.different
}

async function describe(run: ReplyOf<'getRun'>): Promise<string[]> {
  const { settlements, failedDeliveries, effects, missing } = run
  // A bundle of a newer release may not parse. Its writes are then listed without their values.
  const { data: content } = bundleSchema.safeParse(JSON.parse(run.bundle))
  const catalogue = await loadCatalogue(content?.plan.steps.map(({ brick }) => brick) ?? [])
  return [
    `Run ${run.number} of “${run.deploymentName}”, version ${run.version}: ${statusWord(run)}`,
    ...settlements.flatMap((settlement) => {
      const { chain, receiver, status, txHash, delivered, superseded, feeds } = settlement
      const { action, details } = feeds
        ? describeGroupWrite(settlement, feeds)
        : content
          ? describeWrite(settlement, content, catalogue)
          : { action: `write to ${receiver} on ${chain}`, details: [] }
      const outcome = superseded ? 'ignored, because the feed has a newer value' : delivered === false ? 'not delivered' : status
      const delivery = `Transaction${txHash ? ` ${txHash}` : ''}: ${outcome}`
      return actionLines('The committee agreed to', { action, details: [...details, delivery] })
    }),
    ...(run.amount === undefined || settlements.length > 0 ? [] : [`Agreed value: ${formatAmount(run.amount)}`]),
    ...(run.retryOf ? [`This run signs the call of run ${run.retryOf.number ?? run.retryOf.id} again.`] : []),
    ...(run.queued ? ['The run waits in the queue for the deployment’s earlier runs.'] : []),
    ...(run.reason ? [`Reason: ${run.reason}`] : []),
    ...failedDeliveries.map(({ chain, receiver, message, remedy }) => `Delivery to ${receiver} on ${chain} failed: ${message} ${remedy}`),
    ...effects.map(({ step, write, status, detail, remedy }) => {
      const name = write === step ? `Result of ${step}` : `Effect ${step}${write === undefined ? '' : ` after ${write}`}`
      return `${name}: ${status}. ${detail} ${remedy}`.trim()
    }),
    ...(run.messageOnly ? ['The arrival of its messages on the other chain is not checked.'] : []),
    ...(missing ? [describeResend(missing.untilMs)] : []),
    ...(content ? demoDataLines(content, catalogue) : []),
  ]
}

const describeResend = (untilMs: number): string =>
  Date.now() > untilMs
    ? `The undelivered reports expired at ${new Date(untilMs).toISOString()}.`
    : `Undelivered reports can be sent again until ${new Date(untilMs).toISOString()}.`
