import { parseArgs } from 'node:util'
import { Fault } from '../../../bricks/kit'
import { shownHealthOf } from '../../protocol/health/shown-health'
import { deploymentStatusSchema } from '../../protocol/record/statuses'
import type { Client, InputOf } from '../../sdk/client'
import { listProposals, withdrawProposal } from '../approving/manage-proposals'
import { printProposed } from '../approving/propose'
import { type Command, EXIT, UsageError } from '../command'
import { runChecklist } from '../deploying/checklist'
import { type Selected, selectDeployment, setStatus, startRun } from '../deploying/control-deployment'
import { connectToRead, findOpenItem, manageOpenItems, readItemChoice, resumeCalls } from '../deploying/open-items'
import { readOwner } from '../deploying/options'
import { printRecoverability } from '../deploying/print-recoverability'
import { KEY_OPTIONS, readKey } from '../deploying/read-key'
import { printRetryPreview } from '../deploying/retry-preview'
import { readRoundChoice, reviewRound } from '../deploying/review-round'
import { connect, REMOTE_OPTIONS, warnIfUnencrypted } from '../remote'
import { showRun } from '../show-run'
import { describeFindings, printFindings } from '../terminal/print-findings'
import { printOutdated } from '../terminal/print-outdated'
import { printTable } from '../terminal/print-table'
import { oneLine } from '../terminal/safe-console'

const OPTIONS = {
  ...REMOTE_OPTIONS,
  ...KEY_OPTIONS,
  owner: { type: 'string' },
  status: { type: 'string' },
  name: { type: 'string' },
  value: { type: 'string', multiple: true },
  round: { type: 'string' },
  'accept-warning': { type: 'boolean' },
  pair: { type: 'string', multiple: true },
  margin: { type: 'string' },
  for: { type: 'string' },
  item: { type: 'string' },
  unpaid: { type: 'boolean' },
  until: { type: 'string' },
  from: { type: 'string' },
  to: { type: 'string' },
  month: { type: 'string' },
  state: { type: 'string' },
  keep: { type: 'string', multiple: true },
  waive: { type: 'string', multiple: true },
  unwaive: { type: 'string', multiple: true },
  'alert-channel': { type: 'string' },
  consumer: { type: 'string' },
  reason: { type: 'string' },
  out: { type: 'string' },
  'catch-up': { type: 'boolean', default: false },
  follow: { type: 'boolean', default: false },
  json: { type: 'boolean', default: false },
} as const

const ACTIONS = [
  'show',
  'run',
  'pause',
  'resume',
  'close',
  'checklist',
  'safe',
  'payments',
  'items',
  'dismiss',
  'resume-calls',
  'release',
  'retry',
  'proposals',
  'withdraw',
  'replace-owner',
] as const

/** `phat deployments`: lists and controls deployments, their open items and their proposals, through the API. */
export const command: Command = {
  help: `phat deployments [list] [--owner ADDRESS] [--status running|paused|closed]
phat deployments show ID|FILE [--key-file KEY]
phat deployments run ID|FILE --key-file KEY [--value NAME=VALUE] [--round start|continue [--accept-warning]] [--follow]
phat deployments pause|resume|close ID|FILE --key-file KEY
phat deployments resume ID|FILE --key-file KEY --catch-up
phat deployments release ID|FILE --key-file KEY [--pair NAME[=MIN..MAX]] [--margin PERCENT] [--for DURATION]
phat deployments checklist ID|FILE [--key-file KEY] [--consumer NAME] [--waive ITEM --reason TEXT] [--unwaive ITEM]
phat deployments safe ID|FILE [--key-file KEY] [--out DIR]
phat deployments payments ID|FILE [--key-file KEY] [--month MONTH|--from DAY --to DAY] [--state paid|unpaid] [--out FILE]
phat deployments items ID|FILE [--key-file KEY]
phat deployments retry ID|FILE --item ITEM --key-file KEY [--unpaid] [--follow]
phat deployments dismiss ID|FILE --item ITEM|--until TIME --key-file KEY
phat deployments resume-calls ID|FILE --key-file KEY [--item ITEM]
phat deployments upgrade-bricks ID --key-file KEY [--dry-run]
phat deployments proposals ID|FILE [--key-file KEY]
phat deployments withdraw LINK [--key-file KEY]
phat deployments replace-owner ID --key-file NEW_KEY [--from EVIDENCE [--keep FILE] --out FILE]

Lists an installation’s deployments, or acts on one. If you give a workflow FILE, the command acts on this key’s deployment of the same name.
pause, resume and close sign nothing if the deployment is already in that state. Closing is permanent: the deployment’s feeds stop, and its stake is returned.
The list also says, on standard error, whether deployments on nodes would survive the loss of the installation.
list and show print what is wrong, with the same causes and remedies as a deployment’s page. They exit with 0 even if it is failing. With --json, show prints {ok, id, health, findings}.
upgrade-bricks signs the running workflow again with today’s bricks, which confirms their changes. It has the options, output and exit codes of phat deploy.
run starts one run. If the installation’s reply is lost, the command fails instead of starting a second run.
If a value names a pay list’s round, run prints the earlier rounds, the rows and their total. It signs only with --round.
release lets held values through their Jump limits, and starts a run if the workflow can be run manually.
checklist prints the go-live checklist, and exits with 1 while anything on it is open. With --json, it prints {ok, id, items}.
safe checks on chain what Safes have granted to the deployment, and exits with 1 on any finding. With --json, it prints {ok, id, grants, written}.
With --out, it writes the files for Safe’s Transaction Builder that apply: setup, move, revoke or approvals. It first checks them against the signed version.
payments lists the payments from Safes with their totals, or with --out, writes them as CSV. It exits with 1 if the statement is incomplete, but not merely because its period has not ended. With --json, it prints {ok, id, payments, totals, counts, gaps}.
items prints the queue and the open items. An open item is work that was accepted but not carried out.
retry asks the committee to sign a contract call again, after its report expired undelivered, and first prints its values on standard error. For a list that came from a source, it starts a run that reads the list again. It also retries a chain event for which no report was signed, and pays a missed payday.
dismiss closes items permanently without carrying them out. It does not revoke a report that is still valid.
resume-calls prints the unknown calls that have put the deployment’s calls on hold, and what the next call would be. With --item, it lifts the hold.

If the deployment has approvers, run, release, retry, resume and close only create a proposal for phat approve, and exit with 4. pause needs no approval.
proposals prints the approvers and the open proposals, and withdraw withdraws one.
replace-owner proposes the running version under a new key, without the former one. Use a key that has signed nothing yet.
With --from, replace-owner needs no installation, and writes the proposal to a file. Approvers run phat approve FILE, operators run phat node tell FILE, and the new owner runs phat recover on another installation. Nodes in enclaves cannot be told, so --from refuses a deployment with an enclave policy.
--from does not work for simulated workers. EVIDENCE must come from a run of the newest workflow that has run, or the nodes refuse the replacement.
The nodes also refuse it unless you pass these signed actions with --keep:
- The last transfer. It is needed only if the deployment was recovered after its approvers or owner last changed.
- The version that last changed the workflow’s state.
- Any newer version that the nodes have recorded.
The installation may have withheld an approved version from the nodes. If that version changes the workflow, there are two cases:
- It also changes the approvers. Pass it with --keep. The replacement takes the approvers from it, but not the workflow.
- It changes neither the approvers nor the owner. Do not pass it with --keep.

  --url URL             the installation (default: PHAT_URL)
  --token-file FILE     an API token (default: the token in PHAT_TOKEN)
  --key-file FILE       the owner’s key, as for phat deploy. With list, only that key’s deployments are listed
  --key-type TYPE       sr25519 (default), ed25519, ecdsa or ethereum
  --password-file FILE  the password of a JSON export (default: PHAT_KEY_PASSWORD, or a prompt)
  --name NAME           select the deployment of this name instead of the workflow’s
  --value NAME=VALUE    a value for a field of the workflow’s Form trigger; give one for each field
  --round CHOICE        start: the name must be new, and every row is paid. continue: it must be an earlier round’s, whose unpaid rows are paid
  --accept-warning      with --round, sign although the rows repeat an earlier round’s, or cannot be shown
  --catch-up            run the chain events that the pause has missed, within the trigger’s backfill window; otherwise they become an open item
  --pair NAME           release only this pair, or with NAME=MIN..MAX, that range of it; repeatable (default: all held pairs)
  --margin PERCENT      how much further than the held value a price may move (default: 50)
  --for DURATION        how long the ranges pass, up to 7d (default: 6h, or 48h if the release starts no run)
  --item ITEM           an open item as items prints it, such as 12 or 12/0
  --unpaid              for retry: declare that the call was not made, although another has its run’s id or its values
  --until TIME          dismiss all items that were added up to TIME; phat deployments items prints the TIME to use
  --consumer NAME       with checklist, record what reads the feeds: aave, morpho, compound, euler, liquity-v1, liquity-v2 or own; none removes the answer
                        Details follow after commas, as in euler,max-age=2h or own,max-age=2h,decimals=18,history=full
  --waive ITEM          accept a checklist item, such as backup, until it gets worse; repeatable
  --reason TEXT         why it is waived, in up to 200 characters
  --unwaive ITEM        undo a waiver; repeatable
  --alert-channel FILE  with checklist, set and test the deployment’s alert channel. FILE has the Notify brick’s settings, such as {"channel": "slack", "url": "…"}
  --month MONTH         with payments, a month in UTC, such as 2027-01
  --to DAY              with payments, the last day in UTC, such as 2027-01-31; it is included
  --state STATE         with payments, only the paid or the unpaid ones
  --from EVIDENCE       the evidence of the deployment’s newest run; with payments, the first day
  --keep FILE           a file with signed actions that must stay valid: older evidence, or the output of phat recover --json; repeatable
  --out FILE            the new file for the proposal; with safe, the folder for its files; with payments, the CSV file
  --follow              wait until the run ends; the output and the exit code are those of phat runs show
  --json                print {ok, deployments} for list, {ok, id, runId} for run and retry, {ok, id, changed, ranges, untilMs, runId} for release, {ok, id, queue, items} for items, {ok, id, dismissed} for dismiss, {ok, id, resumed, item, unknown, total, next} for resume-calls, {ok, id, owner, approvers, proposals} for proposals, {ok, proposal} for withdraw, and otherwise {ok, id, status, changed}
                        An action that is only proposed prints {ok: false, id, changed: false, proposal}, or with --out, file instead of proposal`,
  async run(args) {
    if (args[0] === 'upgrade-bricks') return (await import('./deploy')).upgradeBricks(args.slice(1))
    const { values, positionals } = parseArgs({ args, allowPositionals: true, options: OPTIONS })
    const [verb = 'list', ...rest] = positionals
    const choice = readItemChoice(verb, values)
    const isMisplaced = (value: unknown, verbs: readonly string[]) => value !== undefined && !['replace-owner', ...verbs].includes(verb)
    if (isMisplaced(values.keep, []) || isMisplaced(values.from, ['payments']) || isMisplaced(values.out, ['safe', 'payments']))
      throw new UsageError('--from, --keep and --out apply only to replace-owner. safe also takes --out, and payments --from and --out.')
    if (verb !== 'payments' && (values.month ?? values.to ?? values.state) !== undefined)
      throw new UsageError('--month, --to and --state apply only to payments.')
    if (values.value && verb !== 'run') throw new UsageError('--value applies only to run.')
    if (values.round !== undefined && verb !== 'run') throw new UsageError('--round applies only to run.')
    if (values['accept-warning'] && values.round === undefined) throw new UsageError('--accept-warning applies only with --round.')
    const roundChoice = readRoundChoice(values.round)
    if (verb !== 'release' && (values.pair ?? values.margin ?? values.for) !== undefined)
      throw new UsageError('--pair, --margin and --for apply only to release.')
    if (verb !== 'checklist' && (values.waive ?? values.unwaive ?? values.reason ?? values['alert-channel']) !== undefined)
      throw new UsageError('--waive, --unwaive, --reason and --alert-channel apply only to checklist.')
    if (values.consumer !== undefined && verb !== 'checklist') throw new UsageError('--consumer applies only to checklist.')
    if (values['catch-up'] && verb !== 'resume') throw new UsageError('--catch-up applies only to resume.')
    if (verb === 'list' && rest.length === 0) {
      if (values.name !== undefined || values.follow) throw new UsageError('--name and --follow do not apply to list.')
      const { success, data: status } = deploymentStatusSchema.optional().safeParse(values.status)
      if (!success) throw new UsageError('--status takes running, paused or closed.')
      const remote = connect(values)
      const address = values.owner ?? (values['key-file'] === undefined ? undefined : (await readKey(values)).address)
      await list(remote, { ...(status && { status }), ...(address !== undefined && { owner: readOwner(address) }) }, values.json)
      return EXIT.ok
    }
    const action = ACTIONS.find((one) => one === verb)
    if (!action || rest.length > 1) throw new UsageError(`Specify list, or else one of ${ACTIONS.join(', ')} with one id, file or link.`)
    if (values.unpaid && action !== 'retry') throw new UsageError('--unpaid applies only to retry.')
    if (values.follow && action !== 'run' && action !== 'retry') throw new UsageError('--follow applies only to run and retry.')
    if (action === 'show') return show(await connectToRead(rest[0], values), values.json).then(() => EXIT.ok)
    if (action === 'checklist') return runChecklist(rest[0], values)
    if (action === 'safe') return (await import('../deploying/safe-grants')).runSafe(rest[0], values)
    if (action === 'payments') return (await import('../deploying/payments')).runPayments(rest[0], values)
    if (action === 'resume-calls') return resumeCalls(rest[0], values).then(() => EXIT.ok)
    if (action === 'items' || action === 'dismiss') {
      await manageOpenItems(rest[0], choice, values)
      return EXIT.ok
    }
    if (action === 'proposals' || action === 'withdraw') {
      await (action === 'proposals' ? listProposals : withdrawProposal)(rest[0], values)
      return EXIT.ok
    }
    // Replacing an owner verifies evidence, which no other action needs to load.
    if (action === 'replace-owner') return (await import('../approving/replace-owner')).replaceOwner(rest[0], values)
    const remote = connect(values)
    const signer = await readKey(values)
    const selected = await selectDeployment(remote.client, signer.owner, rest[0], values.name)
    const { id } = selected
    if (action === 'release') return (await import('../deploying/release-values')).releaseValues(remote.client, signer, selected, values)
    if (action === 'run' || action === 'retry') {
      const item = choice && 'item' in choice ? await findOpenItem(remote.client, id, choice.item) : undefined
      if (item && !item.canRetry) {
        const message = item.slot < 0 ? 'This item cannot be retried.' : 'This item cannot be signed again.'
        throw new Fault('retry_refused', message, { remedy: item.remedy })
      }
      if (item && item.slot >= 0) await printRetryPreview(remote.client, id, item)
      const call = item && {
        run: item.runId,
        slot: item.slot,
        ...(item.paydayMs !== undefined && { paydayMs: item.paydayMs }),
        ...(values.unpaid && { unpaid: true as const }),
      }
      function signIn() {
        warnIfUnencrypted(remote.url, 'owner’s sign-in')
        return connect(values, { address: signer.address, sign: signer.signBytes }, 'runs').client
      }
      const manual: Selected = {
        ...selected,
        values: values.value,
        reviewRound: (typed) => reviewRound(signIn, id, typed, roundChoice, values['accept-warning'] ?? false),
      }
      // The action `run` reads a source again too. Its signed text says so, and nodes of every release accept it.
      const started = await startRun(remote.client, signer, manual, item?.readsAgain ? undefined : call)
      if ('proposal' in started) return printProposed(started.proposal, values.json, { id })
      const { runId } = started
      if (values.json && !values.follow) console.log(JSON.stringify({ ok: true, id, runId }))
      else console[values.follow ? 'error' : 'log'](oneLine(`Started the run ${runId}.`))
      return values.follow ? showRun(runId, remote, values) : EXIT.ok
    }
    const result = await setStatus(remote.client, signer, action, selected, values['catch-up'])
    if ('proposal' in result) return printProposed(result.proposal, values.json, { id })
    const { name, status, changed } = result
    if (values.json) console.log(JSON.stringify({ ok: true, id, status, changed }))
    else console.log(oneLine(`“${name}” is ${changed ? 'now' : 'already'} ${status}.`))
    return EXIT.ok
  },
}

type Remote = { client: Client; url: string }

async function show({ client, url, id }: Remote & { id: string }, json: boolean): Promise<void> {
  const deployment = await client.getDeployment({ params: { id } })
  const { name, health, findings } = deployment
  if (json) return console.log(JSON.stringify({ ok: true, id, health, findings }))
  console.log([oneLine(`Health of “${name}”: ${shownHealthOf(health)}`), ...describeFindings(deployment, url)].join('\n'))
  printOutdated([deployment])
}

async function list(remote: Remote, query: NonNullable<InputOf<'listDeployments'>['query']>, json: boolean | undefined): Promise<void> {
  const deployments = []
  for await (const deployment of remote.client.paginate('listDeployments', { query: { ...query, limit: 200 } }))
    deployments.push(deployment)
  if (json) return console.log(JSON.stringify({ ok: true, deployments }))
  if (deployments.length === 0) return console.log('No deployments.')
  printTable([
    ['ID', 'HEALTH', 'VERSION', 'LAST RUN', 'NAME'],
    ...deployments.map(({ id, health, version, lastRun, name }) => [
      id,
      shownHealthOf(health),
      String(version),
      lastRun?.status ?? '-',
      name,
    ]),
  ])
  await printFindings(remote, deployments)
  printOutdated(deployments)
  printRecoverability(deployments)
}
