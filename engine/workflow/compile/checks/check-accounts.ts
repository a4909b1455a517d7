import type { SettleAccount } from '../../../../bricks/kit'
import { SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import type { Diagnostic, Fix } from '../../graph/diagnostic'
import { accountOfNode } from '../accounts'
import { tracePaymentId } from '../payment-id'
import type { ResolvedNode } from '../resolve'
import { shortestRunIntervalMs } from './check-heartbeats'
import { checkPaydays } from './check-paydays'
import { checkRounds } from './check-rounds'
import { nodesBefore } from './nodes-before'

/** Reports are valid for up to an hour by default, so runs that are closer together can have deliverable reports at the same time. */
const OVERLAP_MS = 3_600_000

/**
 * Checks the bricks that make calls from a Safe. `nodes` are all nodes, and `invalid` names those with errors. Codes: `job_repeated`,
 * `target_forbidden`, `payment_may_repeat`, `payment_may_be_skipped`.
 */
export function checkAccounts(nodes: readonly ResolvedNode[], invalid: ReadonlySet<string>): Diagnostic[] {
  const writes = nodes.flatMap((write) => {
    const account = invalid.has(write.node.id) ? undefined : accountOfNode(write)
    return account ? { write, account } : []
  })
  const jobOf = ({ chain, safe, job }: SettleAccount) => `${chain}/${safe}/${job}`
  return writes.flatMap(({ write, account }) => {
    const refuse = (code: string, message: string): Diagnostic[] => [{ severity: 'error', code, node: write.node.id, message }]
    const miswired = [...checkPaydays(write, nodes), ...checkRounds(write, account, nodes)]
    if (miswired.length > 0) return miswired
    const twin = writes.find((other) => other.write.node.id < write.node.id && jobOf(other.account) === jobOf(account))
    if (twin)
      return refuse(
        'job_repeated',
        `${twin.write.node.id} uses the job “${account.jobName}” of this Safe too. Give each brick its own job name.`,
      )
    if (
      [account.safe, ...account.rules.map(({ to }) => to), ...account.calls.map(({ recipient }) => recipient)].includes(SAFE_CALLS_ADDRESS)
    )
      return refuse('target_forbidden', `${SAFE_CALLS_ADDRESS} is the Safe module, so it cannot be the Safe, a contract or a recipient.`)
    const needsId = !account.ids && account.allowances.length > 0
    return [
      ...checkId(write, account, nodes),
      ...checkPolledIds(write, nodes, invalid),
      ...(needsId ? checkRepeats(write, nodes, invalid) : []),
    ]
  })
}

/** A brick that is re-armed lets the same payment through again. */
const writesOnlyOnce = ({ brick: { state }, config }: ResolvedNode): boolean =>
  state?.writesOnce === true && (!config || state.rearmedState?.(config) === undefined)

/** Warns unless a payment’s id, or else the deduplication of its message, identifies the work. */
function checkId(write: ResolvedNode, { ids, allowances }: SettleAccount, nodes: readonly ResolvedNode[]): Diagnostic[] {
  const trace = ({ node }: ResolvedNode, ids: NonNullable<SettleAccount['ids']>) =>
    tracePaymentId(node.id, { ids }, (id) => nodes.find((one) => one.node.id === id))
  function deduplicates(one: ResolvedNode): boolean {
    const keys = one.config && one.brick.state?.storedKeys?.(one.config)
    if (keys) return trace(one, { input: keys.input, ...(keys.format && { field: keys.format }) })?.main.origin === 'field'
    return writesOnlyOnce(one)
  }
  const id = ids && trace(write, ids)
  // A stateful script may pass a source’s ids on, or number the rows itself.
  const scripted = id?.sources.find(({ node }) => nodes.some((one) => one.node.id === node && one.brick.state?.code))
  const source = (id?.main.origin === 'field' && ids?.field !== undefined && scripted) || id?.main
  // A list that is typed in has an id for each of its rows.
  const isSuspect = ids
    ? source && (source.origin !== 'constant' || ids.field === undefined)
    : allowances.length > 0 &&
      nodes.some(({ brick: { trigger }, config }) => config && trigger?.delivery && !trigger.delivery.identifiesWork?.(config)) &&
      !nodesBefore(write, nodes).some(deduplicates)
  const warning = isSuspect && write.brick.settle?.warnOfId?.(source)
  return warning ? [{ severity: 'warning', node: write.node.id, ...(ids && { port: ids.input }), ...warning }] : []
}

/** Finds a trigger that brings no work of its own, as a due time or a block does not. Each of its runs finds the same payments due. */
function findPollingTrigger(nodes: readonly ResolvedNode[], invalid: ReadonlySet<string>) {
  const trigger = nodes.find(({ brick, node }) => brick.kind === 'trigger' && !invalid.has(node.id))
  const config = trigger?.config
  if (!config) return undefined
  const isScheduled = (trigger.brick.trigger?.next(config, 0) ?? null) !== null
  return isScheduled || trigger.brick.trigger?.watch?.(config).kind === 'block' ? { trigger, config, isScheduled } : undefined
}

function checkPolledIds({ node, brick, config }: ResolvedNode, nodes: readonly ResolvedNode[], invalid: ReadonlySet<string>): Diagnostic[] {
  const warning = config && brick.settle?.warnOfPolledIds?.(config)
  return warning && findPollingTrigger(nodes, invalid) ? [{ severity: 'warning', node: node.id, ...warning }] : []
}

/** A scheduled payment without an id is signed again by each run while it fails, and anyone can deliver all those reports later. */
function checkRepeats(write: ResolvedNode, nodes: readonly ResolvedNode[], invalid: ReadonlySet<string>): Diagnostic[] {
  const polling = findPollingTrigger(nodes, invalid)
  if (!polling) return []
  const { trigger, config, isScheduled } = polling
  const before = nodesBefore(write, nodes)
  if (before.some((one) => one.brick.state?.preventsRepeats || writesOnlyOnce(one))) return []
  const issue = { code: 'payment_may_repeat', node: write.node.id }
  // New block reads a chain too, but nothing that a payment changes.
  const sources = isScheduled ? before : before.filter((one) => one !== trigger)
  const read = sources.find(({ node, brick, config }) => !invalid.has(node.id) && brick.permissions?.(config).chainsRead?.length)
  if (read) {
    const message = `This payment depends on what ${read.node.id} reads, and has no id. A run that does not see the previous payment yet would pay again. Put Perform once before it, or wire an id.`
    const fix = performOnceFix(write, read, nodes)
    return [{ severity: 'error', ...issue, message, ...(fix && { fix }) }]
  }
  if (isScheduled && shortestRunIntervalMs(trigger.brick, config, OVERLAP_MS) !== undefined) return []
  const message = `This payment has no id, and runs ${isScheduled ? 'are' : 'may be'} less than an hour apart. While the Safe lacks its grant or funds, the payments pile up, and anyone can deliver all of them later. Wire an id, or run less often.`
  return [{ severity: 'warning', ...issue, message }]
}

/** Puts Perform once, with the agreed time of the read’s block, between a write and the signal that it had. */
function performOnceFix({ node, from }: ResolvedNode, read: ResolvedNode, nodes: readonly ResolvedNode[]): Fix | undefined {
  const [once, time] = [`${node.id}-once`, `${node.id}-block-time`]
  const hasBlockTime = read.brick.source?.readsAtTrigger !== undefined && read.outputs.time === 'time'
  if (!hasBlockTime || nodes.some((other) => other.node.id === once || other.node.id === time)) return undefined
  const y = Math.max(...nodes.map((other) => other.node.position.y)) + 320
  return {
    kind: 'add-bricks',
    title: 'Add Perform once',
    nodes: [
      { id: time, brick: 'identical', version: 1, config: {}, position: { x: node.position.x - 640, y } },
      { id: once, brick: 'perform-once', version: 1, config: { $inputs: { due: 'true' } }, position: { x: node.position.x - 320, y } },
    ],
    wires: [
      { from: { node: read.node.id, port: 'time' }, to: { node: time, port: 'value' } },
      { from: { node: time, port: 'value' }, to: { node: once, port: 'time' } },
      ...(from.run ? [{ from: from.run, to: { node: once, port: 'run' } }] : []),
      { from: { node: once, port: 'pass' }, to: { node: node.id, port: 'run' } },
    ],
    select: once,
  }
}
