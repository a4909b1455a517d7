import { parseArgs } from 'node:util'
import { listExactCalls } from '../../analysis/exact-call/list-exact-calls'
import { loadWholeCatalogue } from '../../host/start/load-catalogue'
import { DEFAULT_COMMITTEE_SIZE } from '../../protocol/committee/default-terms'
import { deployedName } from '../../protocol/deploy/deployed-name'
import { addressOf } from '../../protocol/deploy/owner-key'
import { operatorsOf } from '../../protocol/deploy/terms'
import type { Client } from '../../sdk/client'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { migrateGraph } from '../../workflow/compile/migrate-graph'
import { upgradeGraph } from '../../workflow/compile/upgrade-graph'
import type { Diagnostic } from '../../workflow/graph/diagnostic'
import { withoutPins } from '../../workflow/graph/graph'
import { type ParsedGraph, parseGraph } from '../../workflow/graph/parse-graph'
import { type BrickRename, carryState } from '../../workflow/upgrade/carry-state'
import { setConfirmations } from '../../workflow/upgrade/set-confirmations'
import { checkConfirmations } from '../approving/check-confirmations'
import { type Command, EXIT, onlyFile, UsageError, wholeNumber } from '../command'
import { findSecretWarnings } from '../deploying/check-secrets'
import { deployWorkflow } from '../deploying/deploy-workflow'
import { formatCalls } from '../deploying/format-calls'
import { withRemoteHostWarnings } from '../deploying/host-warnings'
import { loadWorkflow, setParameters } from '../deploying/load-workflow'
import { readId, readOwner, readRename, readTermsOverrides, TERMS_OPTIONS } from '../deploying/options'
import { printOutcome, printPlan } from '../deploying/print-outcome'
import { KEY_OPTIONS, readKey } from '../deploying/read-key'
import { listUnaccepted } from '../deploying/refuse-harm'
import { printRehearsal, rehearsePlan, strictExitCode } from '../deploying/rehearse-plan'
import { printSafeFindings } from '../deploying/safe-grants'
import { readSealRequest } from '../deploying/seal-secrets'
import { ENCLAVE_OPTIONS, readEnclaveChoices } from '../enclave/enclave-options'
import { connect, REMOTE_OPTIONS } from '../remote'
import { oneLine } from '../terminal/safe-console'
import { formatDiagnostic } from './compile'

const OPTIONS = {
  ...REMOTE_OPTIONS,
  ...KEY_OPTIONS,
  ...TERMS_OPTIONS,
  ...ENCLAVE_OPTIONS,
  set: { type: 'string', multiple: true },
  confirmations: { type: 'string' },
  seal: { type: 'string', multiple: true },
  name: { type: 'string' },
  deployment: { type: 'string' },
  recreate: { type: 'boolean', default: false },
  'abandon-feeds': { type: 'boolean', default: false },
  'carry-state': { type: 'string', multiple: true },
  'discard-state': { type: 'boolean', default: false },
  'require-confirmed': { type: 'boolean', default: false },
  'dry-run': { type: 'boolean', default: false },
  strict: { type: 'boolean', default: false },
  owner: { type: 'string' },
  json: { type: 'boolean', default: false },
} as const

/** `phat deploy`: makes an installation run a workflow file. */
export const command: Command = {
  help: `phat deploy FILE --url URL --key-file KEY [options]

Deploys the workflow in FILE. If this key already has a deployment of the same name, the command upgrades it.
It first prints the changes, the exact calls, how soon the workflow reacts, and how often it can act. If nothing changes, it signs nothing.
FILE is a workflow file, or a .ts, .js or .mjs module whose default export is a workflow.

  --url URL                      the installation (default: PHAT_URL)
  --token-file FILE              an API token (default: the token in PHAT_TOKEN)
  --key-file FILE                the owner’s mnemonic, secret URI, hex seed or Polkadot.js JSON export
  --key-type TYPE                sr25519 (default), ed25519, ecdsa or ethereum
  --password-file FILE           the password of a JSON export (default: PHAT_KEY_PASSWORD, or a prompt)
  --dry-run                      print the changes, rehearse an upgrade over the last 100 runs, and change nothing
                                 With --key-file, it signs in as the owner, and warns if a secret is missing
  --strict                       sign nothing, and exit with 3, if the version breaks consumers or discards state
                                 --abandon-feeds, --discard-state and --state-from still allow what they name
                                 With --dry-run, it judges the rehearsal instead: exit with 1 if a rehearsed run differs
                                 Otherwise exit with 3 if the rehearsal fails, has no runs, cannot tell for a run, or has a caveat
  --owner ADDRESS                the owner’s address; a dry run can use it instead of --key-file
  --json                         print {ok, action, dryRun, name, owner, bundleId, deployment, timing, changes, warnings, diagnostics}
                                 If a pay list’s filter changes, newPayments has the rows that it newly pays
  --set NAME=VALUE               set a parameter of the workflow or of a shipped template; repeatable
                                 Write numbers, booleans, lists and objects as JSON
  --confirmations N              make a chain trigger and Perform once wait for N blocks, from 1 to 1000, instead of finality
                                 A deeper reorg can repeat a call, or remove an event that was acted on
                                 An upgrade does not remember --confirmations or --set, so pass them again each time
  --name NAME                    deploy under this name instead of the workflow’s
  --deployment ID                upgrade this deployment, whatever its name
  --recreate                     deploy again if the deployment of this name was closed
  --require-confirmed            refuse unless every approver has confirmed their key; also with --dry-run
  --abandon-feeds                allow an upgrade that stops writing a feed
  --carry-state NEW=OLD          deploy the renamed brick NEW under its former id OLD, so that it keeps its state; repeatable
                                 Later upgrades remember it, unless they have --discard-state
  --discard-state                allow a version that forgets which calls or payments were made; the workflow may then repeat them

These options set the deployment’s terms, which are the settings that the owner signs. If you leave one out, an upgrade keeps its current value.
  --target BRICK=CHAIN[/ADDRESS] where a brick writes, instead of the file’s targets; repeatable
                                 CHAIN/feed:ADDRESS moves an existing feed to this deployment
                                 A custom brick’s id sets the chain of all its feeds
  --committee N                  the number of simulated workers, up to 31 (default: ${DEFAULT_COMMITTEE_SIZE})
  --confidence LEVEL             the worst confidence level that a worker may have, from 1 (best) to 5 (default: 3)
  --region REGION                where workers may be; repeatable (default: any)
  --operator NAME=ADDRESS        a named operator, instead of simulated workers; repeat it for the whole committee
  --seal NAME                    encrypt the secret NAME to the operators, so that the installation cannot read it; repeatable
                                 The value comes from PHAT_SECRET_NAME, a prompt or standard input
                                 It needs every --operator, and every --approver with --approvals, or --approver none
                                 In an upgrade, it also needs --enclave FILE or --enclave off
                                 It always signs a new version. Later versions keep the seal while their operators and hosts stay the same
  --approver ADDRESS|none        a Polkadot or Ethereum key that must approve later changes; repeat it for the whole list, or give none
                                 A multisig, such as a Safe, cannot approve: name its signers instead
                                 The command prints a link at which each new approver confirms their key
                                 If one has not confirmed, and you are at a terminal, it asks whether to sign anyway
  --approvals M                  how many of the approvers must sign
  --stake PHA                    the stake in test PHA (default: 1000)
  --validity MINUTES             how long a report is valid, up to 1440 (default: 10, or 60 for answers to contracts’ requests)
  --controller CHAIN=ADDRESS     who may move the feeds or recover the account on a chain, or none
                                 (default: none on an EVM chain, the owner on a Substrate chain)
  --gas-multiplier CHAIN=N       multiplies the gas limits of calls and answers (default: what the chain and Glamsterdam need)
  --history CHAIN=full|last16    whether feeds store all their values or the last 16 (default: last16, with a warning)
  --group CHAIN=on|off           whether one transaction writes all of a chain’s feeds; the controller can freeze it (default: off)
  --enclave FILE|off             experimental: require that every operator’s node runs in Intel TDX and meets the policy in FILE
                                 Each command then verifies all operators’ quotes, even a dry run that changes nothing
  --collateral FILE|URL          Intel’s collateral for those quotes; files are repeatable (default: PHAT_COLLATERAL_URL, or Intel)
  --state-from stored|empty|N    continue from an older or empty state, as a last resort; the workflow may repeat what it has done
                                 It signs a new version even if nothing else changes, so keep it out of CI

Warnings are printed before signing, the most harmful first. Without --strict, they stop the command only if it would stop writing a feed, discard state that guards a call, or pay another job’s items again.
If you pass --controller or --history, you get no warning about that setting.
If the deployment has approvers, the command only creates a proposal, and prints its link for phat approve. Repeating it prints the same link.
With --seal, repeating it creates a new proposal. It withdraws an earlier proposal only if the two differ in nothing but the secrets that it seals again.
Exit 0: deployed, upgraded or unchanged. 1: the workflow has errors. 3: the deployment was refused. 4: only proposed, so nothing has changed yet.`,
  async run(args) {
    const { values, positionals } = parseDeployArgs(args)
    const file = onlyFile(positionals, 'workflow file')
    if (file === values['key-file']) throw new UsageError('The workflow and the key must be in different files.')
    return deploy(values, () => loadFilled(file, values.set ?? []), { usesStdin: file === '-' })
  },
}

const parseDeployArgs = (args: string[]) => parseArgs({ args, allowPositionals: true, options: OPTIONS })

/** `phat deployments upgrade-bricks`: deploys the graph that a deployment runs again, with its bricks upgraded. It takes the options of `phat deploy`. */
export function upgradeBricks(args: string[]): Promise<number> {
  const { values, positionals } = parseDeployArgs(args)
  const [given, ...more] = positionals
  if (given === undefined || more.length > 0) throw new UsageError('Specify the deployment’s id.')
  if (values.set || values.deployment !== undefined) throw new UsageError('--set and --deployment do not apply to upgrade-bricks.')
  const id = readId(given, 'deployment')
  async function loadUpgraded(client: Client): Promise<ParsedGraph> {
    const { graph, name } = await client.getDeployment({ params: { id } })
    const parsed = parseGraph(graph)
    return parsed.ok ? { ok: true, graph: upgradeGraph({ ...parsed.graph, name }, await loadWholeCatalogue()) } : parsed
  }
  return deploy({ ...values, deployment: id }, loadUpgraded, { keepsTerms: true })
}

async function deploy(
  values: ReturnType<typeof parseDeployArgs>['values'],
  load: (client: Client) => Promise<ParsedGraph>,
  { usesStdin = false, keepsTerms = false },
): Promise<number> {
  const { json, 'dry-run': isDryRun } = values
  const choices = { ...readTermsOverrides(values), ...(await readEnclaveChoices(values)) }
  const seal = readSealRequest(values, choices)
  const renames = (values['carry-state'] ?? []).map(readRename)
  const confirmations = values.confirmations === undefined ? undefined : wholeNumber(values.confirmations, '--confirmations', 1, 1_000)
  const deploymentId = values.deployment === undefined ? undefined : readId(values.deployment, 'deployment')
  if (values.owner !== undefined && (!isDryRun || values['key-file'] !== undefined))
    throw new UsageError('--owner replaces --key-file, and only with --dry-run.')
  if (values.name !== undefined && !/^.{1,120}$/.test(values.name.trim())) throw new UsageError('--name takes 1 to 120 characters.')
  const remote = connect(values)
  // The key is read first. If the key file and the workflow file were swapped, this fails before the workflow parser can quote the key in
  // an error.
  const signer = values.owner === undefined ? await readKey(values) : undefined
  const account = signer ?? accountOf(values.owner ?? '')

  const { graph, bundle, diagnostics: found } = await compileLoaded(await load(remote.client), values.name, renames, confirmations)
  if (!graph || !bundle) {
    const diagnostics = graph ? await withRemoteHostWarnings(found, remote.client, graph) : found
    if (json) console.log(JSON.stringify({ ok: false, diagnostics }))
    else printDiagnostics(diagnostics)
    return EXIT.different
  }
  let diagnostics = found
  let isPlanned = false
  const subject = { name: deployedName(graph), owner: account.address, url: remote.url }
  const policy = harmPolicyOf(values)
  const result = await deployWorkflow(
    remote.client,
    {
      graph,
      bundle,
      account,
      choices,
      keepsTerms,
      renames,
      mayDiscardState: policy.mayDiscardState,
      deploymentId,
      mayRecreate: values.recreate,
      seal,
    },
    {
      signer: isDryRun ? undefined : signer,
      policy,
      findWarnings: async (plan) => (isDryRun ? findSecretWarnings(remote, signer, bundle, plan) : []),
      async onPlan(plan) {
        diagnostics = await withRemoteHostWarnings(found, remote.client, graph, operatorsOf(plan.terms))
        const calls = listExactCalls(plan.carried?.graph ?? graph, await loadWholeCatalogue(), Date.now())
        printPlan(plan, diagnostics, subject, json, formatCalls(calls))
        for (const { id, formerId } of plan.carried?.remembered ?? [])
          console.error(`note: “${id}” keeps the id and state of “${formerId}”, because of an earlier --carry-state.`)
        // A retry plans again, and the owner has answered by then.
        const canAsk = !isPlanned && !isDryRun && !json && values['key-file'] !== '-' && !usesStdin && isInteractive()
        isPlanned = true
        await checkConfirmations(remote.client, plan, { isRequired: values['require-confirmed'], canAsk })
      },
    },
  ).catch(async (error: unknown) => {
    // The compiler’s warnings are printed with the plan. Without a plan they still apply, and may explain the failure.
    if (!isPlanned && !json) printDiagnostics(await withRemoteHostWarnings(found, remote.client, graph, choices.operators))
    throw error
  })
  const rehearsal = isDryRun ? await rehearsePlan(remote.client, result.plan.carried?.graph ?? graph, result.plan) : null
  if (rehearsal && !json) printRehearsal(rehearsal, remote.url)
  printOutcome({ ...result, ...subject, diagnostics, isDryRun, rehearsal }, json)
  if (result.deployment?.usesSafe && !result.proposal && !(isDryRun && result.plan.act))
    await printSafeFindings(remote.client, result.deployment, json ? [] : result.plan.warnings)
  if (values.strict && isDryRun && listUnaccepted(result.plan, policy).length > 0)
    console.error('note: Without --dry-run, --strict refuses this version, because it breaks consumers or discards state.')
  if (values.strict && rehearsal) return strictExitCode(rehearsal)
  return result.proposal ? EXIT.proposed : EXIT.ok
}

/** Some CI services give their jobs a terminal at which nobody answers. */
const isInteractive = (): boolean => process.stdin.isTTY && process.stderr.isTTY && !process.env.CI

function printDiagnostics(diagnostics: readonly Diagnostic[]): void {
  for (const diagnostic of diagnostics) console.error(oneLine(formatDiagnostic(diagnostic)))
}

function accountOf(address: string) {
  const owner = readOwner(address)
  return { owner, address: addressOf(owner) }
}

async function loadFilled(file: string, settings: readonly string[]): Promise<ParsedGraph> {
  const loaded = await loadWorkflow(file)
  if (!loaded.ok) return loaded
  const filled = await setParameters(loaded.graph, file, settings)
  return filled.ok ? { ...filled, warnings: [...(loaded.warnings ?? []), ...(filled.warnings ?? [])] } : filled
}

async function compileLoaded(
  filled: ParsedGraph,
  name: string | undefined,
  renames: readonly BrickRename[],
  confirmations: number | undefined,
) {
  if (!filled.ok) return { diagnostics: filled.diagnostics }
  const catalogue = await loadWholeCatalogue()
  const migrated = migrateGraph(filled.graph, catalogue)
  const chosen = confirmations === undefined ? migrated : setConfirmations(migrated, catalogue, confirmations)
  // Pinned values may have been fetched with a secret, so they never leave this machine.
  const graph = withoutPins({ ...renames.reduce(carryState, chosen), name: name?.trim() ?? filled.graph.name })
  const result = compile(graph, catalogue, { deploying: true })
  const diagnostics: Diagnostic[] = [...(filled.warnings ?? []), ...result.diagnostics]
  return { graph, bundle: result.compiled && makeBundle(result.compiled), diagnostics }
}

/** Returns which harm the flags accept. A dry run is never strict: its exit code depends only on its rehearsal, because pipelines rely on that. */
export function harmPolicyOf(flags: Record<'strict' | 'dry-run' | 'abandon-feeds' | 'discard-state', boolean>) {
  return { mayAbandonFeeds: flags['abandon-feeds'], mayDiscardState: flags['discard-state'], isStrict: flags.strict && !flags['dry-run'] }
}
