import { Fault } from '../../../bricks/kit'
import { listProposedConsequences } from '../../analysis/consequences'
import { replayEvidence } from '../../analysis/dry-run/verify-evidence'
import { findActs } from '../../host/node/tell'
import { loadBricksOf, withTodaysBricks } from '../../host/start/load-catalogue'
import type { OwnerAct, SignedAct } from '../../protocol/deploy/act'
import { approversOf } from '../../protocol/deploy/approvers/key-changes'
import { formatTime } from '../../protocol/deploy/format-time'
import type { BundleContent } from '../../workflow/bundle/bundle'
import { readBundle } from '../../workflow/bundle/make-bundle'
import { graphSchema } from '../../workflow/graph/graph'
import { EXIT, UsageError } from '../command'
import { runningVersion, signatureMismatchFault } from '../deploying/find-deployment'
import { readId } from '../deploying/options'
import { type KEY_OPTIONS, readKey, type Signer } from '../deploying/read-key'
import { nextAction, withRetries } from '../deploying/signed-action'
import { readPlain } from '../read-graph'
import { connect, type REMOTE_OPTIONS } from '../remote'
import { quoteWord } from '../terminal/quote-word'
import { oneLine } from '../terminal/safe-console'
import { deploymentOf, draftReplacement, findOfflineBase } from './draft-replacement'
import { describeConsequence } from './print-review'
import { writeProposalFile } from './proposal-file'
import { printProposed, propose, signProposal } from './propose'

type Values = { [Name in keyof typeof REMOTE_OPTIONS | keyof typeof KEY_OPTIONS | 'from' | 'out']?: string } & {
  keep?: string[]
  json: boolean
}

/** What belongs to an owner’s key instead of its deployment. */
const NOT_MOVED = [
  'A secret or alert channel that the former key has changed since the running version. The others, and gas budgets, are copied within this installation.',
  'Operators’ settings. Each runs “phat node allow” for the new owner if it restricts owners, and stores its secrets for that owner.',
  'The archiving of bundles and evidence.',
  'The team account that signs in with the former key. Its sessions and API tokens end.',
  'The stake. The former owner gets it back, and the new owner’s is locked.',
]

/** `phat deployments replace-owner`. Returns the exit code. */
export async function replaceOwner(idText: string | undefined, values: Values): Promise<number> {
  const { from, out, keep = [], json } = values
  const id = readId(idText, 'deployment')
  if ((from === undefined) !== (out === undefined) || (keep.length > 0 && from === undefined))
    throw new UsageError('--from and --out need each other, and --keep needs both.')
  if (values['key-file'] === undefined) throw new UsageError('Specify the new owner’s key with --key-file FILE.')
  const signer = await readKey(values)
  const heading = `This makes ${signer.address} the owner. The following does not move to the new owner:`
  const printNotMoved = () => console[json ? 'error' : 'log']([heading, ...NOT_MOVED.map((item) => `  - ${item}`), ''].join('\n'))
  const fields = { id, owner: signer.address, notMoved: NOT_MOVED }

  if (from !== undefined && out !== undefined) {
    const { threshold, version, dueMs } = await draftFile(id, signer, { from, out, keep })
    printNotMoved()
    console.error(
      `WARNING: the proposal keeps version ${version}, which ran at ${formatTime(dueMs)}. Nodes refuse it if they have other terms by now, or need an action that --keep lacked. See --help.\n`,
    )
    const steps = [
      'Nothing has changed yet. These steps replace the owner:',
      `  1. ${threshold} of the approvers, one after another: phat approve ${quoteWord(out)} --key-file KEY`,
      `  2. Every operator: phat node tell ${quoteWord(out)}`,
      `  3. The new owner, on another installation: phat recover ${id} --key-file KEY`,
    ]
    console[json ? 'error' : 'log'](steps.map(oneLine).join('\n'))
    if (json) console.log(JSON.stringify({ ok: false, ...fields, changed: false, file: out }))
    return EXIT.proposed
  }

  const { client } = connect(values)
  const proposal = await withRetries(async () => {
    const next = await nextAction(client, signer.owner)
    const deployment = await client.getDeployment({ params: { id } })
    if (deployment.id !== id) throw signatureMismatchFault(id)
    const running = await runningVersion(deployment)
    const graph = graphSchema.parse(deployment.graph)
    const { targets, committee, chains } = running.terms
    const { earlierActs = [] } = await client.quote({ body: { graph, targets, committee, chains, owner: signer.owner, deployment: id } })
    const act = draftReplacement({ ...running, earlierActs }, signer, { instance: deployment.instance, ...next })
    printConsequences(act, running.bundle.content)
    // Without a graph, the installation keeps the stored bundle.
    return propose(client, signer, act)
  })
  printNotMoved()
  return printProposed(proposal, json, fields)
}

/** Prints the risks of the version that a new owner takes over unchanged, as its approvers will see them. */
function printConsequences(act: OwnerAct, content: BundleContent): void {
  if (act.action !== 'upgrade') return
  const kept = { terms: act.terms, content }
  for (const one of listProposedConsequences(act.deployment, { was: kept, now: kept })) console.error(describeConsequence(one))
}

/** Writes the proposal of a replacement from a run’s evidence. Returns the approvals that it needs, and the run’s version and time. */
async function draftFile(id: string, signer: Signer, { from, out, keep }: { from: string; out: string; keep: string[] }) {
  const { signed: verified, checks } = await replayEvidence(await readPlain(from), loadBricksOf)
  const remedy = 'Use the evidence of the deployment’s newest run that “phat verify” accepts.'
  if (!verified) throw new Fault('act_unfit', oneLine(`${from} is not valid evidence. ${checks.at(-1)?.detail}`), { remedy })
  const { deployment, bundle, run } = verified.evidence
  if (deployment.id !== id) throw new Fault('act_unfit', `${from} is the evidence of another deployment, ${deployment.id}.`, { remedy })
  const ran = { signedAct: deployment.signedAct, keyChanges: deployment.keyChanges ?? [] }
  const others = (await Promise.all(keep.map((file) => readActsOf(id, file)))).flat()
  const { instance, ...base } = await findOfflineBase(ran, others)
  const { signedAct, keyChanges = [] } = base
  const expiryMs = Math.ceil(Date.now() / 60_000) * 60_000
  const act = draftReplacement(base, signer, { instance, nonce: 0, expiryMs })
  printConsequences(act, (await withTodaysBricks(readBundle(bundle.text))).content)
  const signed = signProposal(signer, act)
  const running = { signedAct, keyChanges: [...keyChanges] }
  const hasSameBundle = 'terms' in signedAct.act && signedAct.act.terms.bundleId === base.terms?.bundleId
  const bundles = hasSameBundle ? { running: { ...running, bundle: bundle.text } } : { running, bundle: bundle.text }
  writeProposalFile(out, { signed, ...bundles }, { mayReplace: false })
  return { threshold: approversOf(keyChanges)?.threshold, version: deployment.version, dueMs: run.dueMs }
}

/** Returns one deployment’s signed acts in a file. The output of `phat recover` also has those of the owner’s other deployments. */
async function readActsOf(id: string, file: string): Promise<SignedAct[]> {
  const acts = findActs(await readPlain(file)).filter(({ act }) => deploymentOf(act) === id)
  if (acts.length > 0) return acts
  throw new Fault('act_unfit', `${file} has no signed action of this deployment.`, { remedy: 'Check that --keep names the right file.' })
}
