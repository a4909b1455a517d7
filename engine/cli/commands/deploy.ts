import { parseArgs } from 'node:util'
import { allowedAddresses } from '../../host/start/allowed-addresses'
import { loadWholeCatalogue } from '../../host/start/load-catalogue'
import { deployedName } from '../../protocol/deploy/deployed-name'
import { addressOf } from '../../protocol/deploy/owner-key'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import type { Diagnostic } from '../../workflow/graph/diagnostic'
import { withoutPins } from '../../workflow/graph/graph'
import { type BrickRename, carryState } from '../../workflow/upgrade/carry-state'
import { type Command, EXIT, onlyFile, UsageError } from '../command'
import { deployWorkflow } from '../deploying/deploy-workflow'
import { loadWorkflow, setParameters } from '../deploying/load-workflow'
import { readId, readOwner, readTermsOverrides, TERMS_OPTIONS } from '../deploying/options'
import { printOutcome, printPlan } from '../deploying/print-outcome'
import { KEY_OPTIONS, readKey } from '../deploying/read-key'
import { printRehearsal, rehearsePlan } from '../deploying/rehearse-plan'
import { readRename } from '../deploying/state-options'
import { connect, REMOTE_OPTIONS } from '../remote'
import { oneLine } from '../terminal/safe-console'
import { formatDiagnostic } from './compile'

const OPTIONS = {
  ...REMOTE_OPTIONS,
  ...KEY_OPTIONS,
  ...TERMS_OPTIONS,
  set: { type: 'string', multiple: true },
  name: { type: 'string' },
  deployment: { type: 'string' },
  recreate: { type: 'boolean', default: false },
  'abandon-feeds': { type: 'boolean', default: false },
  'carry-state': { type: 'string', multiple: true },
  'discard-state': { type: 'boolean', default: false },
  'dry-run': { type: 'boolean', default: false },
  owner: { type: 'string' },
  json: { type: 'boolean', default: false },
} as const

/** `phat deploy`: makes an installation run a workflow file. */
export const command: Command = {
  help: `phat deploy FILE --url URL --key-file KEY [options]

Deploys the workflow in FILE, or upgrades this key’s deployment of the same name. Prints what changes, and does nothing if nothing does.
FILE is a workflow file, or a .ts, .js or .mjs module whose default export is a workflow.

  --url URL                      the installation (default: PHAT_URL)
  --token-file FILE              an API token (default: the token in PHAT_TOKEN)
  --key-file FILE                the owner’s mnemonic, secret URI, hex seed or Polkadot.js JSON export
  --key-type TYPE                sr25519 (default), ed25519, ecdsa or ethereum
  --password-file FILE           the password of a JSON export (default: PHAT_KEY_PASSWORD, or a prompt)
  --dry-run                      print the changes, rehearse an upgrade over the last 100 runs, and change nothing
  --owner ADDRESS                with --dry-run, instead of a key
  --json                         print {ok, action, dryRun, name, owner, bundleId, deployment, changes, warnings, diagnostics}
  --set NAME=VALUE               set a parameter, with JSON for numbers, booleans, lists and objects; repeatable
  --name NAME                    deploy under this name instead of the workflow’s
  --deployment ID                upgrade this deployment, whatever its name
  --recreate                     deploy again if the deployment of this name was closed
  --abandon-feeds                allow an upgrade that stops writing a feed
  --carry-state NEW=OLD          deploy the renamed brick NEW under its former id OLD, so that it keeps its state; repeatable
  --discard-state                allow an upgrade that discards the state before a call; earlier calls may be repeated

Terms. An upgrade keeps those that you leave out:
  --target BRICK=CHAIN[/ADDRESS] where a brick writes, instead of the file’s targets; repeatable
                                 CHAIN/feed:ADDRESS moves an existing feed to this deployment
  --committee N                  the number of simulated workers, up to 31 (default: 7)
  --confidence LEVEL             the worst confidence level to admit, 1 to 5 (default: 3)
  --region REGION                where workers may be; repeatable (default: any)
  --operator NAME=ADDRESS        a named operator, instead of simulated workers; repeat it for the whole committee
  --stake PHA                    the stake in test PHA (default: 1000)
  --validity MINUTES             how long a report is valid, up to 1440 (default: 10, or 60 for answers)
  --controller CHAIN=ADDRESS     who may move the feeds or recover the account on a chain, or none
                                 (default: none on an EVM chain, the owner on a Substrate chain)
  --history CHAIN=full|last16    the rounds that feeds store (default: last16, with a warning)
  --state-from stored|empty|N    let the state go back once, as a last resort; the workflow may repeat what it has done
                                 It signs a new version even if nothing else changes, so keep it out of CI

The installation’s warnings are printed before signing. Only an abandoned feed or discarded state stops the command. An explicit
--controller, --history or --state-from removes the warning about that setting.
Exit 0: deployed, upgraded or unchanged. 1: the workflow has errors. 3: refused.`,
  async run(args) {
    const { values, positionals } = parseArgs({ args, allowPositionals: true, options: OPTIONS })
    const { json, 'dry-run': isDryRun } = values
    const file = onlyFile(positionals, 'workflow file')
    const choices = readTermsOverrides(values)
    const renames = (values['carry-state'] ?? []).map(readRename)
    const deploymentId = values.deployment === undefined ? undefined : readId(values.deployment, 'deployment')
    if (file === values['key-file']) throw new UsageError('The workflow and the key must be in different files.')
    if (values.owner !== undefined && (!isDryRun || values['key-file'] !== undefined))
      throw new UsageError('--owner replaces --key-file, and only with --dry-run.')
    if (values.name !== undefined && !/^.{1,120}$/.test(values.name.trim())) throw new UsageError('--name takes 1 to 120 characters.')
    const remote = connect(values)
    // The key is read first. If the key file and the workflow file were swapped, this fails before the workflow parser can quote the key in
    // an error.
    const signer = values.owner === undefined ? await readKey(values) : undefined
    const account = signer ?? accountOf(values.owner ?? '')

    const { graph, bundle, diagnostics } = await compileFile(file, values.set ?? [], values.name, renames)
    if (!json) for (const diagnostic of diagnostics) console.error(oneLine(formatDiagnostic(diagnostic)))
    if (!graph || !bundle) {
      if (json) console.log(JSON.stringify({ ok: false, diagnostics }))
      return EXIT.different
    }
    const subject = { name: deployedName(graph), owner: account.address, url: remote.url }
    const result = await deployWorkflow(
      remote.client,
      { graph, bundle, account, choices, renames, deploymentId, mayRecreate: values.recreate },
      {
        signer: isDryRun ? undefined : signer,
        mayAbandonFeeds: values['abandon-feeds'],
        mayDiscardState: values['discard-state'],
        onPlan: (plan) => printPlan(plan, subject, json),
      },
    )
    const rehearsal = isDryRun ? await rehearsePlan(remote.client, graph, result.plan) : null
    if (rehearsal && !json) printRehearsal(rehearsal, remote.url)
    printOutcome({ ...result, ...subject, diagnostics, isDryRun, rehearsal }, json)
    return EXIT.ok
  },
}

function accountOf(address: string) {
  const owner = readOwner(address)
  return { owner, address: addressOf(owner) }
}

async function compileFile(file: string, settings: readonly string[], name: string | undefined, renames: readonly BrickRename[]) {
  const loaded = await loadWorkflow(file)
  const filled = loaded.ok ? setParameters(loaded.graph, settings) : loaded
  if (!filled.ok) return { diagnostics: filled.diagnostics }
  // Pinned values may have been fetched with a secret, so they never leave this machine.
  const graph = withoutPins({ ...renames.reduce(carryState, filled.graph), name: name?.trim() ?? filled.graph.name })
  const result = compile(graph, await loadWholeCatalogue(), { deploying: true, allowedHosts: allowedAddresses() })
  const diagnostics: Diagnostic[] = [...((loaded.ok && loaded.warnings) || []), ...(filled.warnings ?? []), ...result.diagnostics]
  return { graph, bundle: result.compiled && makeBundle(result.compiled), diagnostics }
}
