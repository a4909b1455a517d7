import { openFolder } from '../../host/node/folder'
import { GUEST_NOTE } from '../../host/node/installations'
import { type NodeStatus, readStatus } from '../../host/node/status'
import { addressOf, ownerKeyOf } from '../../protocol/deploy/owner-key'
import { EXIT } from '../command'
import { oneLine } from '../terminal/safe-console'
import { parseNodeArgs } from './options'

/** Reports are dated by the nodes’ clocks, and an observation that is far from the others is ignored. */
const NOTABLE_OFFSET_MS = 5_000

/** `phat node status` */
export async function status(args: string[]): Promise<number> {
  const { values, dir } = parseNodeArgs(args, { json: { type: 'boolean' }, check: { type: 'boolean' } })
  const found = readStatus(openFolder(dir), Date.now())
  console.log(values.json ? JSON.stringify({ ok: true, ...found }) : describeStatus(found))
  return values.check && found.notReady.length > 0 ? EXIT.different : EXIT.ok
}

const time = (ms: number): string => `${new Date(ms).toISOString().slice(0, 19).replace('T', ' ')} UTC`
const explain = ({ code, message, remedy }: { code: string; message: string; remedy: string }) => `${message} ${remedy} (${code})`
const row = (label: string, text: string) => `${label.padEnd(14)}${text}`
const section = (title: string, lines: readonly string[]) => [
  '',
  title,
  ...(lines.length > 0 ? lines : ['None.']).map((line) => `  ${line}`),
]
const task = ({ atMs, method, deployment, run }: NodeStatus['answers'][number]) =>
  `${time(atMs)}  ${method.padEnd(13)}  deployment ${deployment.slice(0, 10)}${run ? `  run ${run.slice(0, 10)}` : ''}`

/** Formats a status. Names, hosts and faults come from the installation, so none of them may start a line of its own. */
function describeStatus(status: NodeStatus): string {
  const { address, dir, pid, at, instance, pool, journalSinceMs, problems, answers, refusals } = status
  return [
    row('Status', describeReadiness(status)),
    row('Address', address),
    row('Folder', dir),
    row('Process', pid === null ? 'not running' : `running (${pid})`),
    row('Installation', at === null ? 'none yet: start with --at URL' : `${at}${instance === null ? '' : ` (${instance})`}`),
    ...describeConnection(status),
    ...(status.chains.length > 0 ? status.chains.map(describeChain) : [row('Chain', 'none yet: start with --rpc eip155:N=URL')]),
    ...describePolicy(status),
    ...(status.allowedHosts.length > 0 ? [row('Private hosts', status.allowedHosts.join(', '))] : []),
    ...(status.monitor ? [row('Monitor', `port ${status.monitor.port} of ${status.monitor.host}`)] : []),
    ...(pool?.hasBond ? [row('Pool', `${pool.chain}:${pool.address}`)] : []),
    ...(journalSinceMs > 0 ? [row('Journal', `began ${time(journalSinceMs)}; earlier runs are refused`)] : []),
    ...(status.rolledBackMs === journalSinceMs ? [row('', 'It was restored from an older copy, or a second node used this key.')] : []),
    ...(status.journalWarning ? [row('Warning', status.journalWarning)] : []),
    ...problems.map((fault) => row('Problem', explain(fault))),
    ...section('Deployments', describeDeployments(status)),
    ...section(
      'Last answers',
      answers.map((one) => `${task(one)}  ${one.tookMs} ms`),
    ),
    ...section(
      'Last refusals',
      refusals.flatMap((one) => [task(one), `  ${explain(one.fault)}`]),
    ),
  ]
    .map(oneLine)
    .join('\n')
}

function describeReadiness({ isRunning, notReady }: NodeStatus): string {
  if (!isRunning) return 'STOPPED: the node signs nothing, and the details below are from its last run. Start it with “phat node start”.'
  return notReady.length === 0 ? 'ready' : `NOT READY: ${notReady.join(', ')}`
}

function describeConnection({ connection: { isConnected, isGuest, contactMs, clockOffsetMs, fault }, isRunning }: NodeStatus): string[] {
  const contact = contactMs === undefined ? '' : `, last contact ${time(contactMs)}`
  const lines = [row('Connection', `${isConnected ? 'connected' : 'not connected'}${contact}`)]
  if (isConnected && isGuest) lines.push(row('', GUEST_NOTE))
  if (fault && isRunning) lines.push(row('', explain(fault)))
  if (clockOffsetMs === undefined) return lines
  const advice = Math.abs(clockOffsetMs) > NOTABLE_OFFSET_MS ? '. Check both clocks, for example with NTP' : ''
  const offset = `${(Math.abs(clockOffsetMs) / 1_000).toFixed(1)} s ${clockOffsetMs > 0 ? 'ahead of' : 'behind'} the installation’s`
  return [...lines, row('Clock', `${offset}${advice}`)]
}

function describeChain({ id, urls, finality, blockTimeMs, fault }: NodeStatus['chains'][number]): string {
  const state = fault ? explain(fault) : finality ? `a block every ${blockTimeMs} ms, final at ${finality}` : 'not surveyed yet'
  return row('Chain', `${id}, ${urls} RPC ${urls === 1 ? 'URL' : 'URLs'}: ${state}`)
}

function describePolicy({ policy, requestsToday }: NodeStatus): string[] {
  if (!policy) return []
  const owners = policy.owners === 'any' ? 'any' : policy.owners.map(addressOf).join(', ')
  const total = Object.values(requestsToday).reduce((sum, count) => sum + count, 0)
  const overall = policy.totalRequestsPerDay === undefined ? '' : `, and ${policy.totalRequestsPerDay} in total`
  return [
    row('Owners', owners || 'none: admit one with “phat node allow OWNER”'),
    ...Object.entries(policy.terms).map(([owner, list]) =>
      row('Pinned terms', `${addressOf(ownerKeyOf(owner))}: ${list.join(', ') || 'none'}`),
    ),
    ...(policy.refusedHosts.length > 0 ? [row('Refused hosts', policy.refusedHosts.join(', '))] : []),
    ...(policy.refusedCalls?.length ? [row('Refused calls', policy.refusedCalls.join(', '))] : []),
    row('Requests', `${total} today; the limit is ${policy.requestsPerDay} for each owner${overall}`),
  ]
}

const describeDeployments = ({ deployments, movedDeployments, secrets, requestsToday }: NodeStatus): string[] =>
  deployments.flatMap(({ id, name, owner, termsHash, bundleId, hosts, seenMs, refusal, ...needs }) => {
    const has = (secret: string) => secrets.some((one) => one.owner === owner && one.name === secret)
    return [
      `${id}${name === undefined ? '' : `  ${JSON.stringify(name)}`}`,
      ...(movedDeployments.includes(id) ? ['  moved    to another installation; to follow it, restart the node with --at NEW_URL'] : []),
      `  owner    ${addressOf(owner)}, ${requestsToday[owner] ?? 0} requests today`,
      `  terms    ${termsHash}`,
      `  bundle   ${bundleId}`,
      `  hosts    ${hosts.join(', ') || 'none'}`,
      ...(needs.calls?.length ? [`  calls    ${needs.calls.join(', ')}`] : []),
      ...(needs.secrets.length > 0 ? [`  secrets  ${needs.secrets.map((one) => (has(one) ? one : `${one} (not set)`)).join(', ')}`] : []),
      `  ${refusal === undefined ? 'admitted' : 'refused '} ${time(seenMs)}${refusal === undefined ? '' : ` (${refusal})`}`,
    ]
  })
