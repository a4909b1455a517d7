import { HARMS, type Harm, harmOf, isSevere, withoutConfirmed } from '../../protocol/deploy/harm'
import type { Diagnostic } from '../../workflow/graph/diagnostic'
import { type Proposal, printProposed } from '../approving/propose'
import { formatDiagnostic } from '../commands/compile'
import { oneLine } from '../terminal/safe-console'
import type { Deployment } from './find-deployment'
import { formatChange, sealSubject } from './list-changes'
import { formatNewPayments } from './new-payments'
import type { Plan, Warning } from './plan-deployment'
import { printRecoverability } from './print-recoverability'
import type { PlanRehearsal } from './rehearse-plan'

interface Subject {
  name: string
  /** The owner’s address. */
  owner: string
  /** The installation’s URL. */
  url: string
}

interface Outcome extends Subject {
  plan: Plan
  deployment: Deployment | undefined
  diagnostics: Diagnostic[]
  /** Present if the upgrade waits for its approvers. */
  proposal?: Proposal | undefined
  isDryRun: boolean
  /** Null unless this is the dry run of an upgrade. */
  rehearsal: PlanRehearsal | null
}

/** Prints a plan’s changes, calls and warnings. With `json` it prints only the prominent warnings, which a CI log would otherwise lack. */
export function printPlan(
  plan: Pick<Plan, 'deployment' | 'terms' | 'changes' | 'warnings' | 'hints' | 'enclaves' | 'timing' | 'newPayments'>,
  diagnostics: readonly Diagnostic[],
  { name, owner, url }: Subject,
  json: boolean,
  callLines: readonly string[] = [],
): void {
  const { deployment, changes, warnings, hints = [] } = plan
  const action = deployment ? `Upgrade “${name}” from version ${deployment.version}` : `Deploy “${name}”`
  if (!json && changes.length > 0)
    console.log([oneLine(`${action} on ${url}, as ${owner}:`), ...changes.map((change) => `  ${formatChange(change)}`), ''].join('\n'))
  if (!json && changes.length > 0 && callLines.length > 0) console.log([...callLines, ''].join('\n'))
  if (!json && plan.timing) console.log([...formatTiming(plan.timing), ''].map(oneLine).join('\n'))
  for (const list of plan.newPayments ?? []) (json ? console.error : console.log)([...formatNewPayments(list), ''].join('\n'))
  const all = [
    ...(json ? [] : withoutConfirmed(diagnostics, warnings)).map((diagnostic) => ({
      harm: harmOf(diagnostic.code),
      text: oneLine(formatDiagnostic(diagnostic)),
    })),
    ...(json ? warnings.filter(isProminent) : warnings).map((warning) => ({
      harm: warning.harm ?? harmOf(warning.code),
      text: formatWarning(warning),
    })),
  ]
  if (!json && all.length > 0) console.error(countWarnings(all.map(({ harm }) => harm)))
  for (const harm of HARMS) for (const warning of all) if (warning.harm === harm) console.error(warning.text)
  for (const note of plan.enclaves?.notes ?? []) console.error(oneLine(`note: ${note}`))
  // The installation could present the version from before a rotation, so the owner must see which seals are signed again.
  for (const seal of plan.terms.sealed ?? [])
    if (!changes.some(({ subject }) => subject === sealSubject(seal)))
      console.error(`note: This version keeps the seal of ${seal.name}: ${seal.hash}. Check that it is the newest one that you made.`)
  if (!json) for (const hint of hints) console.error(oneLine(`hint: ${hint}`))
}

const formatTiming = ({ lines, bounds = [], choices }: NonNullable<Plan['timing']>): string[] => [
  ...lines,
  ...bounds,
  ...choices.map(({ title, confirmations, minConfirmations, risk }) =>
    confirmations === null
      ? `To shorten the wait of ${title}, add --confirmations N, with ${minConfirmations} or more. ${risk}`
      : `${title} does not wait for finality. ${risk}`,
  ),
]

const isProminent = ({ code, needsConfirmation, harm = harmOf(code) }: Warning): boolean =>
  needsConfirmation === true || code === 'first_generation' || isSevere(harm)

function formatWarning(warning: Warning): string {
  const { code, message, remedy } = warning
  return isProminent(warning)
    ? `\n${oneLine(`WARNING ${code}: ${message}`)}\n  ${oneLine(remedy)}\n`
    : oneLine(`warning ${code}: ${message} ${remedy}`)
}

const HARM_TOPICS = { consumers: 'broken consumers', state: 'discarded state', data: 'bad data' } as const

function countWarnings(harms: readonly Harm[]): string {
  const counts = Object.entries(HARM_TOPICS).flatMap(([harm, topic]) => {
    const { length } = harms.filter((one) => one === harm)
    return length === 0 ? [] : `${length} about ${topic}`
  })
  return `${harms.length} ${harms.length === 1 ? 'warning' : 'warnings'}${counts.length > 0 ? ` (${counts.join(', ')})` : ''}:`
}

/** Prints what happened, and where the deployment and its feeds are. */
export function printOutcome(outcome: Outcome, json: boolean): void {
  const { plan, deployment, proposal, name, owner, url, diagnostics, isDryRun, rehearsal } = outcome
  const action = plan.needsApprovals ? 'propose' : (plan.act?.action ?? 'none')
  const summary = deployment && {
    id: deployment.id,
    version: deployment.version,
    status: deployment.status,
    url: `${url}/deployments/${deployment.id}`,
    targets: targetsOf(deployment),
    recovery: deployment.recovery,
  }
  if (deployment?.status === 'paused')
    console.error(
      deployment.operatorStop
        ? oneLine(`Warning: an admin has paused the deployment: ${deployment.operatorStop.reason}`)
        : `Warning: the deployment is paused. Resume it with: phat deployments resume ${deployment.id}`,
    )
  const { terms, changes, warnings, timing = null } = plan
  const newPayments = plan.newPayments?.length ? { newPayments: plan.newPayments } : {}
  const result = { action, dryRun: isDryRun, name, owner, bundleId: terms.bundleId, deployment: summary ?? null, timing, ...newPayments }
  if (proposal) {
    printProposed(proposal, json, { ...result, changes, warnings, diagnostics })
    return
  }
  if (json) {
    console.log(JSON.stringify({ ok: true, ...result, changes, warnings, diagnostics, ...(isDryRun && { rehearsal }) }))
    return
  }
  const done = action === 'deploy' ? `Deployed “${name}”.` : `Upgraded “${name}” to version ${deployment?.version}.`
  const unchanged = `No changes: “${name}” is at version ${deployment?.version}.`
  const lines = [action === 'none' ? unchanged : isDryRun ? 'Dry run: nothing was signed or changed.' : done]
  if (action === 'propose') lines.push('The deployment has approvers, so without --dry-run this creates a proposal.')
  if (summary && (action === 'none' || !isDryRun)) {
    lines.push(summary.url, ...summary.targets.map(formatTarget))
  }
  console.log(lines.map(oneLine).join('\n'))
  // Nodes confirm a new version a moment after the reply, so only a known problem is printed then.
  const isUnrecoverable = deployment?.recovery?.state === 'unrecoverable'
  if (deployment && (action === 'none' || (isUnrecoverable && !isDryRun))) printRecoverability([deployment])
}

/** A target as one line. */
export function formatTarget(target: ReturnType<typeof targetsOf>[number]): string {
  const { node, chain, kind, address, forwarder, key } = target
  const group = 'group' in target ? `, written by the group ${target.group}` : ''
  if ('safe' in target) return `${node}: calls from the Safe ${target.safe} on ${chain}, whose job is for the forwarder ${forwarder}`
  const detail = key ? `, key ${key}` : kind === 'contract' ? `, called by ${forwarder}` : group
  return `${node}: ${kind} on ${chain} at ${address ?? 'an account that is being opened'}${detail}`
}

/** On a Substrate chain, `address` is the deployment’s account and `key` is the feed’s attribute. */
export const targetsOf = ({ targets, substrateTargets, substrateAccounts }: Deployment) => [
  ...targets.map(({ node, chain, feed, address, forwarder, group, safe }) => ({
    node,
    chain,
    kind: feed ? 'feed' : 'contract',
    address,
    forwarder,
    ...(group && { group }),
    ...(safe && { safe }),
    key: null,
  })),
  ...substrateTargets.map(({ node, chain, feed }) => ({
    node,
    chain,
    kind: feed ? 'feed' : 'call',
    address: substrateAccounts.find((account) => account.chain === chain)?.address ?? null,
    forwarder: null,
    key: feed?.key ?? null,
  })),
]
