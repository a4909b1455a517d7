import { parseArgs } from 'node:util'
import { Fault } from '../../../bricks/kit'
import { listLostSettings, listRecoveryNotes } from '../../protocol/deploy/after-recovery'
import { proposalLines } from '../approving/propose'
import { type Command, EXIT, UsageError } from '../command'
import { readId } from '../deploying/options'
import { formatTarget } from '../deploying/print-outcome'
import { KEY_OPTIONS, readKey } from '../deploying/read-key'
import { openRecovery, type RecoveryList, type RecoveryResult } from '../deploying/recover-deployments'
import { connect, REMOTE_OPTIONS } from '../remote'
import { printTable } from '../terminal/print-table'
import { oneLine } from '../terminal/safe-console'

const OPTIONS = { ...REMOTE_OPTIONS, ...KEY_OPTIONS, all: { type: 'boolean' }, json: { type: 'boolean' } } as const

/** `phat recover`: lists an owner’s deployments on the operators’ nodes, and signs them over to an installation. */
export const command: Command = {
  help: `phat recover [ID… | --all] --url URL --key-file KEY

Recovers deployments from their operators’ nodes, onto a new installation or one that was restored from a backup.
The deployments keep their addresses, signed settings, seals and state, and the nodes stop serving the former installation.
Signed calls that were not delivered become open items. For a webhook, it prints from when senders must repeat their messages.
The output ends with a list of what you must set up again, such as alert channels and status pages.
Without ids or --all, it only lists this key’s deployments that are missing or outdated on the installation.
If a deployment has approvers, the command only proposes its transfer. Run it again once they have signed with phat approve.
Keep the --json output of that run, because phat deployments replace-owner --from needs the signed transfer in it.

  --all                 recover all that are listed; one that fails does not stop the others
  --url URL             the installation that takes them over (default: PHAT_URL)
  --token-file FILE     an API token (default: the token in PHAT_TOKEN)
  --key-file FILE       the owner’s key, as for phat deploy
  --key-type TYPE       sr25519 (default), ed25519, ecdsa or ethereum
  --password-file FILE  the password of a JSON export (default: PHAT_KEY_PASSWORD, or a prompt)
  --json                print {ok, deployments, operators, results, setUpAgain}; a result’s outcome is recovered, current, proposed or failed

Exit 0: listed, recovered, or nothing to recover. 3: no node answered, or a deployment was not recovered. 4: a transfer waits for its approvers. It is safe to run it again.`,
  async run(args) {
    const { values, positionals } = parseArgs({ args, allowPositionals: true, options: OPTIONS })
    if (values.all && positionals.length > 0) throw new UsageError('Specify ids or --all, not both.')
    const named = [...new Set(positionals.map((text) => readId(text, 'deployment')))]
    const { client, url } = connect(values)
    const signer = await readKey(values)
    const recovery = await openRecovery(client, signer)
    const listed = await recovery.list()
    const { deployments, operators } = listed
    checkOperators(operators)

    const ids = values.all ? deployments.map(({ id }) => id) : named
    const results: RecoveryResult[] = []
    for (const id of ids) {
      const result = await recovery.recover(id, listed)
      results.push(result)
      if (!values.json) printResult(result, url, listRecoveryNotes(deployments.find((one) => one.id === id) ?? {}))
    }
    const has = (outcome: RecoveryResult['outcome']) => results.some((result) => result.outcome === outcome)
    const code = has('failed') ? EXIT.refused : has('proposed') ? EXIT.proposed : EXIT.ok
    const ok = code === EXIT.ok
    const recovered = deployments.filter(({ id }) => results.some((result) => result.id === id && result.outcome === 'recovered'))
    const lost = recovered.length > 0 ? listLostSettings(recovered) : undefined
    if (values.json) console.log(JSON.stringify({ ok, deployments, operators, results, setUpAgain: lost?.items ?? [] }))
    else if (ids.length === 0) printList(deployments, signer.address)
    else if (lost) console.log(['', lost.heading, ...lost.items.map((item) => `  - ${item}`)].join('\n'))
    return code
  },
}

/** An empty list means nothing unless nodes have answered. @throws {Fault} `operators_not_ready`. */
function checkOperators(operators: RecoveryList['operators']): void {
  const missing = operators.filter(({ problem }) => problem !== null)
  for (const { name, problem } of missing) console.error(oneLine(`Warning: the list may be incomplete without ${name}. ${problem}`))
  if (missing.length < operators.length) return
  if (operators.length === 0)
    throw new Fault('operators_not_ready', 'The installation has no operators.', {
      remedy:
        'An admin adds each operator with “phat operators add”, and the operator starts the node with --at and this installation’s URL.',
    })
  const remedy = missing.map(({ name, problem, remedy }) => `${name}: ${remedy ?? problem}`).join(' ')
  throw new Fault('operators_not_ready', 'No operator’s node returned a list of deployments.', { remedy })
}

function printList(deployments: RecoveryList['deployments'], owner: string): void {
  if (deployments.length === 0) {
    console.log(`Nothing to recover: the nodes have no deployment of ${owner} that is missing or outdated here.`)
    return
  }
  printTable([
    ['ID', 'STATUS', 'LAST RUN (UTC)', 'HERE', 'NAME'],
    ...deployments.map(({ id, status, lastRunMs, existsHere, name }) => [
      id,
      status,
      lastRunMs === null ? '-' : new Date(lastRunMs).toISOString().slice(0, 16).replace('T', ' '),
      existsHere ? 'outdated' : 'missing',
      name,
    ]),
  ])
  for (const { name, problem } of deployments)
    if (problem) console.error(oneLine(`“${name}” cannot be recovered now. ${problem.message} ${problem.remedy}`))
  console.log('To recover them, run this again with their ids, or with --all. One that has not run for long may have been closed.')
}

function printResult(result: RecoveryResult, url: string, notes: readonly string[]): void {
  const name = result.name === null ? result.id : `“${result.name}”`
  if (result.outcome === 'failed') {
    console.error(oneLine(`${name} was not recovered. ${result.problem.message} ${result.problem.remedy}`))
    return
  }
  if (result.outcome === 'proposed') {
    const lines = [
      `The transfer of ${name} is proposed.`,
      ...proposalLines(result.proposal),
      'Once it is approved, run this command again.',
    ]
    console.log(lines.map(oneLine).join('\n'))
    return
  }
  const headline = result.outcome === 'recovered' ? `Recovered ${name}.` : `${name} needs no recovery.`
  const lines = [`${headline} It is ${result.status}.`, `${url}/deployments/${result.id}`, ...result.targets.map(formatTarget), ...notes]
  console.log(lines.map(oneLine).join('\n'))
}
