import { Fault } from '../../../bricks/kit'
import { formatCapped } from '../../protocol/health/open-items'
import type { Client, ReplyOf } from '../../sdk/client'
import { UsageError } from '../command'
import { connect, type REMOTE_OPTIONS, warnIfUnencrypted } from '../remote'
import { oneLine } from '../terminal/safe-console'
import { selectDeployment } from './control-deployment'
import { readId } from './options'
import { type KEY_OPTIONS, readKey } from './read-key'

type OpenItem = ReplyOf<'listOpenItems'>['items'][number]
type Values = { [Name in keyof typeof REMOTE_OPTIONS | keyof typeof KEY_OPTIONS | 'name']?: string } & { json: boolean }

const PAGE_SIZE = 200

const formatTime = (atMs: number): string => new Date(atMs).toISOString()
/** An item’s name on the command line: its run’s number, and for a write also its slot. */
const nameOf = ({ runNumber, slot }: OpenItem): string => (slot < 0 ? String(runNumber) : `${runNumber}/${slot}`)
const itemsOf = (client: Client, id: string) => client.paginate('listOpenItems', { params: { id }, query: { limit: PAGE_SIZE } })

/** What `--item` or `--until` selects. */
type ItemChoice = { item: string } | { untilMs: number }

/** Checks the options that select open items. @throws {UsageError} */
export function readItemChoice(action: string, { item, until }: { item?: string; until?: string }): ItemChoice | undefined {
  if (item !== undefined && !['dismiss', 'retry', 'resume-calls'].includes(action))
    throw new UsageError('--item applies only to dismiss, retry and resume-calls.')
  if (until !== undefined && (action !== 'dismiss' || item !== undefined))
    throw new UsageError('--until applies only to dismiss, instead of --item.')
  if (item !== undefined) {
    if (!/^\d+(\/\d+)?$/.test(item)) throw new UsageError('--item takes an item as “phat deployments items” prints it, such as 12 or 12/0.')
    return { item }
  }
  if (until !== undefined) {
    const untilMs = /^\d{4}-\d\d-\d\dT.*Z$/.test(until) ? Date.parse(until) : Number.NaN
    if (!(untilMs >= 0)) throw new UsageError('--until takes a time in UTC, such as 2026-01-31T12:00:00.000Z.')
    return { untilMs }
  }
  if (action === 'retry') throw new UsageError('Specify the call, event or payday with --item. “phat deployments items” lists them.')
  if (action === 'dismiss') throw new UsageError('Specify --item or --until. “phat deployments items” prints both.')
  return undefined
}

/** `phat deployments items`, and with a `choice`, `phat deployments dismiss`. */
export async function manageOpenItems(idOrFile: string | undefined, choice: ItemChoice | undefined, values: Values): Promise<void> {
  const { client, id } = await (choice ? signIn(idOrFile, values, 'runs') : connectToRead(idOrFile, values))
  return choice ? dismissOpenItems(client, id, choice, values.json) : printOpenItems(client, id, values.json)
}

/** Selects a deployment to read. With a key it signs in, because the reasons of one that uses a secret are shown only to its owner. */
export async function connectToRead(idOrFile: string | undefined, values: Values) {
  if (values['key-file'] !== undefined) return signIn(idOrFile, values, 'secrets')
  if (values.name !== undefined || !idOrFile?.startsWith('0x')) throw new UsageError('Specify the deployment’s id, or else --key-file.')
  return { ...connect(values), id: readId(idOrFile, 'deployment') }
}

async function signIn(idOrFile: string | undefined, values: Values, scope: 'runs' | 'secrets') {
  const { owner, address, signBytes } = await readKey(values)
  const { client, url } = connect(values, { address, sign: signBytes }, scope)
  warnIfUnencrypted(url, 'owner’s sign-in')
  return { client, url, id: (await selectDeployment(client, owner, idOrFile, values.name)).id }
}

const resumeHint = (id: string): string => `To see the next call and resume: phat deployments resume-calls ${id} --key-file KEY`

function retryHint(id: string, item: OpenItem): string {
  const { canRetry, readsAgain, validUntilMs, retryAfterMs = validUntilMs } = item
  if (!canRetry) return ''
  const command = `phat deployments retry ${id} --item ${nameOf(item)} --key-file KEY`
  if (readsAgain) return `To read the source again and pay what it shows now: ${command}`
  if (retryAfterMs === null) return `To ${item.paydayMs ? 'pay' : 'retry'} it: ${command}`
  return `It can be signed again after ${formatTime(retryAfterMs)}${item.needsDeclaration ? ', with --unpaid' : ''}.`
}

/** `phat deployments resume-calls`: prints the unknown calls and the next call, or with `--item`, lifts the hold. */
export async function resumeCalls(idOrFile: string | undefined, values: Values & { item?: string }): Promise<void> {
  const { client, id } = await signIn(idOrFile, values, 'runs')
  if (values.item !== undefined) {
    const { runId, slot } = await findOpenItem(client, id, values.item)
    await client.dismissOpenItems({ params: { id }, body: { runId, slot, resume: true } })
    return console.log(values.json ? JSON.stringify({ ok: true, id, resumed: true }) : 'The calls are resumed.')
  }
  const held = await client.reviewHeldCalls({ params: { id } })
  if (values.json) return console.log(JSON.stringify({ ok: true, id, resumed: false, ...held }))
  if (!held.item) return console.log('The calls are not on hold.')
  console.log(held.total > 0 ? `Calls on the chain without a record here: ${held.total}` : 'The chain’s history cannot be searched.')
  for (const { timeMs, summary, delivered, hash } of held.unknown)
    console.log(`  ${oneLine(`${formatTime(timeMs)} ${summary}${delivered ? '' : ' (reverted)'} ${hash}`)}`)
  for (const sentence of held.next) console.log(oneLine(sentence))
  console.log(oneLine(`To resume: phat deployments resume-calls ${id} --item ${held.item.runNumber} --key-file KEY`))
}

/** Prints a deployment’s queue and its open items. */
async function printOpenItems(client: Client, id: string, json: boolean): Promise<void> {
  const { health, firstQueuedRun: firstRun = null } = await client.getDeployment({ params: { id } })
  const queue = health.queue ? { ...health.queue, firstRun } : null
  const items: OpenItem[] = []
  for await (const item of itemsOf(client, id)) items.push(item)
  if (json) return console.log(JSON.stringify({ ok: true, id, queue, items }))
  const waiting =
    queue && `${formatCapped(queue.count)} in the queue. The oldest arrived at ${formatTime(queue.oldestMs)}. ${firstRun?.reason ?? ''}`
  console.log(oneLine(waiting?.trim() ?? 'The queue is empty.'))
  if (items.length === 0) return console.log('No item is open.')
  for (const item of items) {
    const { kind, target, openedMs, call, reason, remedy } = item
    const place = target ? ` to ${call ?? target.receiver} on ${target.chain}` : ''
    console.log(`\n${oneLine(`${nameOf(item)}: ${kind}${place}, open since ${formatTime(openedMs)}`)}`)
    for (const line of [reason, remedy, item.holdsCalls ? resumeHint(id) : retryHint(id, item)].filter(Boolean))
      console.log(`  ${oneLine(line)}`)
  }
  const newestMs = items.reduce((max, { openedMs }) => Math.max(max, openedMs), 0)
  console.log(`\n${oneLine(`To dismiss all of these: phat deployments dismiss ${id} --until ${formatTime(newestMs)} --key-file KEY`)}`)
}

/** Finds the open item that `--item` names. @throws {Fault} `open_item_unknown`. */
export async function findOpenItem(client: Client, id: string, name: string): Promise<OpenItem> {
  for await (const item of itemsOf(client, id)) if (nameOf(item) === name) return item
  throw new Fault('open_item_unknown', `The deployment has no open item ${name}.`, {
    remedy: `List them with: phat deployments items ${id}`,
  })
}

/** Dismisses one item, or all that opened until a time, and prints the result. */
async function dismissOpenItems(client: Client, id: string, choice: ItemChoice, json: boolean): Promise<void> {
  const items: OpenItem[] = []
  if ('item' in choice) items.push(await findOpenItem(client, id, choice.item))
  else for await (const item of itemsOf(client, id)) if (item.openedMs <= choice.untilMs) items.push(item)
  const [first] = items
  const body =
    'untilMs' in choice ? { openedUntilMs: choice.untilMs, total: items.length } : first && { runId: first.runId, slot: first.slot }
  const { dismissed } = body ? await client.dismissOpenItems({ params: { id }, body }) : { dismissed: 0 }
  if (items.some(({ holdsCalls }) => holdsCalls)) console.error(oneLine(`Warning: the calls stay on hold. ${resumeHint(id)}`))
  const validUntilMs = items.reduce((max, item) => Math.max(max, item.validUntilMs ?? 0), 0)
  if (validUntilMs > Date.now())
    console.error(
      `Warning: dismissing does not revoke a signed report. The engine stops retrying it, but anyone can deliver it until ${formatTime(validUntilMs)}.`,
    )
  console.log(json ? JSON.stringify({ ok: true, id, dismissed }) : `Dismissed ${dismissed} open ${dismissed === 1 ? 'item' : 'items'}.`)
}
