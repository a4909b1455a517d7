import { parseArgs } from 'node:util'
import { runStatusSchema } from '../../protocol/record/statuses'
import type { Client } from '../../sdk/client'
import { type Command, EXIT, UsageError, wholeNumber } from '../command'
import { readId } from '../deploying/options'
import { hasEnded, poll, type RunSummary, watchRuns } from '../follow-runs'
import { formatAmount } from '../outcome/format-value'
import { statusWord } from '../outcome/status-word'
import { connect, REMOTE_OPTIONS } from '../remote'
import { showRun } from '../show-run'
import { oneLine } from '../terminal/safe-console'

const OPTIONS = {
  ...REMOTE_OPTIONS,
  deployment: { type: 'string' },
  status: { type: 'string' },
  limit: { type: 'string', default: '20' },
  follow: { type: 'boolean', default: false },
  json: { type: 'boolean', default: false },
} as const

type Filter = { deployment?: string; status?: RunSummary['status'] }

/** `phat runs`: lists, shows and follows runs through the API. */
export const command: Command = {
  help: `phat runs [list] [--deployment ID] [--status STATUS] [--limit N] [--follow]
phat runs show ID [--follow]

Lists an installation’s newest runs (default: 20), or shows one. With --follow, list prints each run as it ends, and show waits until its run ends.
list --follow starts with those of the newest 200 runs that have already ended. If the installation becomes unreachable, --follow keeps trying for about five minutes.

  --url URL          the installation (default: PHAT_URL)
  --token-file FILE  an API token (default: the token in PHAT_TOKEN)
  --json             print {ok, runs}, or {ok, run} for show; list --follow prints one run on each line

The exit code of show says how the run ended. 0: the run succeeded or was skipped. 1: it is still in progress. 3: it did not fully succeed, so its status is failed, refused, cancelled or partly settled.`,
  async run(args) {
    const { values, positionals } = parseArgs({ args, allowPositionals: true, options: OPTIONS })
    const [action = 'list', ...rest] = positionals
    if (action === 'show' && rest.length <= 1) return showRun(readId(rest[0], 'run'), connect(values), values)
    if (action !== 'list' || rest.length > 0) throw new UsageError('Specify list, or show ID.')
    const { success, data: status } = runStatusSchema.optional().safeParse(values.status)
    if (!success) throw new UsageError(`--status takes one of ${runStatusSchema.options.join(', ')}.`)
    const filter = {
      ...(status && { status }),
      ...(values.deployment !== undefined && { deployment: readId(values.deployment, 'deployment') }),
    }
    const limit = wholeNumber(values.limit, '--limit', 1, 100_000)
    const { client } = connect(values)
    // A mistyped id would otherwise look like a deployment without runs.
    if (filter.deployment) await client.getDeployment({ params: { id: filter.deployment } })
    await (values.follow ? follow : list)(client, filter, limit, values.json)
    return EXIT.ok
  },
}

async function newest(client: Client, filter: Filter, limit: number): Promise<RunSummary[]> {
  const runs: RunSummary[] = []
  for await (const run of client.paginate('listRuns', { query: { ...filter, limit: Math.min(limit, 200) } }))
    if (runs.push(run) === limit) break
  return runs
}

async function list(client: Client, filter: Filter, limit: number, json: boolean): Promise<void> {
  const runs = await newest(client, filter, limit)
  if (json) console.log(JSON.stringify({ ok: true, runs }))
  else console.log(runs.map(formatRun).join('\n') || 'No runs.')
}

async function follow(client: Client, { status, ...scope }: Filter, limit: number, json: boolean): Promise<void> {
  let remaining: number | undefined = limit
  for await (const changed of poll(watchRuns(client, scope))) {
    const runs = changed.filter((run) => (status ? run.status === status : hasEnded(run)))
    for (const run of remaining ? runs.slice(-remaining) : runs) console.log(json ? JSON.stringify(run) : formatRun(run))
    // The limit applies only to the first poll, which lists the runs that had already ended.
    remaining = undefined
  }
}

/** A run with many feeds gives a reason for each. `show` and `--json` print all of it. */
const MAX_LISTED_REASON_LENGTH = 600

function formatRun(run: RunSummary): string {
  const { id, createdMs, status, deploymentName, number, amount, agreedValues } = run
  const reason = run.reason.length > MAX_LISTED_REASON_LENGTH ? `${run.reason.slice(0, MAX_LISTED_REASON_LENGTH)}…` : run.reason
  const time = `${new Date(createdMs).toISOString().slice(0, 19)}Z`
  const detail = [
    status === 'settled' && amount && `${formatAmount(amount)}${agreedValues ? ` (1 of ${agreedValues} values)` : ''}`,
    reason,
  ]
    .filter(Boolean)
    .join(' · ')
  return oneLine(`${id}  ${time}  ${statusWord(run).padEnd(14)}  ${deploymentName} #${number}${detail && `: ${detail}`}`)
}
