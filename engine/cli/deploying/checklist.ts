import * as z from 'zod'
import { backupCommand } from '../../protocol/go-live/checklist/backup-command'
import { CHECKLIST_ITEMS, type ChecklistItemId } from '../../protocol/go-live/checklist/items'
import { CONSUMER_KINDS } from '../../protocol/go-live/consumers/table'
import type { InputOf, ReplyOf } from '../../sdk/client'
import { EXIT, UsageError } from '../command'
import { connect, type REMOTE_OPTIONS, warnIfUnencrypted } from '../remote'
import { readSecretFile } from '../secret-file'
import { oneLine } from '../terminal/safe-console'
import { selectDeployment } from './control-deployment'
import { readId } from './options'
import { readConsumerOption } from './read-consumer'
import { type KEY_OPTIONS, readKey } from './read-key'

type Option = keyof typeof REMOTE_OPTIONS | keyof typeof KEY_OPTIONS | 'name' | 'reason' | 'alert-channel' | 'consumer'
type Values = { [Name in Option]?: string } & { waive?: string[]; unwaive?: string[]; json: boolean }

const UPGRADE = 'phat deploy FILE --deployment ID --key-file KEY'
const COMMANDS: Partial<Record<ChecklistItemId, string>> = {
  controller: `${UPGRADE} --controller CHAIN=ADDRESS`,
  safe: 'phat deployments safe ID --out DIR',
  operators: `${UPGRADE} --operator NAME=ADDRESS …`,
  approvers: `${UPGRADE} --approver ADDRESS … --approvals 2`,
  alerts: 'phat deployments checklist ID --key-file KEY --alert-channel FILE',
}

function readItem(name: string): ChecklistItemId {
  const item = CHECKLIST_ITEMS.find((one) => one === name)
  if (!item) throw new UsageError(`The checklist has no item “${name}”. Its items are ${CHECKLIST_ITEMS.join(', ')}.`)
  return item
}

/** Reads the file of `--alert-channel`, whose fields the API checks. A parser’s message is dropped, because it could quote a password. */
function readChannel(file: string) {
  const text = readSecretFile(file, '--alert-channel')
  try {
    return z.custom<InputOf<'putNoticePlace'>['body']>().parse(JSON.parse(text))
  } catch {
    throw new UsageError('--alert-channel takes a JSON file, such as {"channel": "slack", "url": "https://…"}.')
  }
}

/** Warns of a channel that would send its alerts and its key unencrypted. */
export function warnOfPlainChannel({ channel, url = '', security }: InputOf<'putNoticePlace'>['body']): void {
  if (channel === 'email' && security === 'none')
    console.error('Warning: alerts and the mail server’s password are sent unencrypted. Set "security" to "starttls" or "tls".')
  if (channel !== 'email' && channel !== 'telegram' && URL.canParse(url))
    warnIfUnencrypted(url, 'text of each alert, with any key in the URL,')
}

/** `phat deployments checklist`: changes waivers, prints the list, and returns the exit code. */
export async function runChecklist(idOrFile: string | undefined, values: Values): Promise<number> {
  const [waive, unwaive, reason] = [(values.waive ?? []).map(readItem), (values.unwaive ?? []).map(readItem), values.reason?.trim() ?? '']
  if (waive.length > 0 !== (reason !== '')) throw new UsageError('--waive and --reason need each other.')
  if (waive.some((item) => unwaive.includes(item))) throw new UsageError('--waive and --unwaive name the same item.')
  const answer = values.consumer === undefined ? undefined : { consumer: readConsumerOption(values.consumer) }
  const hasKey = values['key-file'] !== undefined
  if (!hasKey && (values.name !== undefined || !idOrFile?.startsWith('0x')))
    throw new UsageError('Specify the deployment’s id, or else --key-file.')
  if (!hasKey && values['alert-channel'] !== undefined) throw new UsageError('--alert-channel needs the owner’s --key-file.')
  const signer = hasKey ? await readKey(values) : undefined
  const { client } = connect(values)
  const id = signer ? (await selectDeployment(client, signer.owner, idOrFile, values.name)).id : readId(idOrFile ?? '', 'deployment')
  if (signer && values['alert-channel'] !== undefined) {
    const session = connect(values, { address: signer.address, sign: signer.signBytes })
    warnIfUnencrypted(session.url, 'alert channel')
    const channel = readChannel(values['alert-channel'])
    await session.client.putNoticePlace({ params: { of: id }, body: channel })
    warnOfPlainChannel(channel)
  }
  if (answer) await client.setConsumer({ params: { id }, body: answer })
  const read = () => client.getChecklist({ params: { id } })
  for (const item of unwaive) await client.deleteChecklistWaiver({ params: { id, item } })
  for (const { id: item, state, findings } of waive.length > 0 ? (await read()).items : [])
    if (waive.includes(item) && state !== 'done') await client.waiveChecklistItem({ params: { id, item }, body: { reason, findings } })
  const { items, consumer, consumerNotes = [] } = await read()
  const open = items.filter(({ state }) => state === 'open').length
  if (values.json) console.log(JSON.stringify({ ok: open === 0, id, items }))
  else if (items.length === 0)
    console.log('This deployment has no checklist: it is closed, or writes to no chain other than the local ones.')
  else {
    for (const item of items) printItem(item, id)
    if (consumer === null) console.log(`\nTo check the feeds for what will read them, add: --consumer ${CONSUMER_KINDS.join('|')}`)
    if (consumerNotes.length > 0) console.log(`\n${consumerNotes.map((note) => oneLine(note)).join('\n')}`)
    console.log(open === 0 ? '\nNothing is open.' : `\n${open} open. To accept a risk, add: --waive ITEM --reason TEXT`)
  }
  return open === 0 ? EXIT.ok : EXIT.different
}

function printItem({ id, state, summary, findings, waiver }: ReplyOf<'getChecklist'>['items'][number], deployment: string): void {
  console.log(`${oneLine(state).padEnd(8)}${oneLine(id).padEnd(12)}${oneLine(summary)}`)
  const lines =
    state === 'open'
      ? [
          waiver && 'Its waiver has lapsed, because this got worse.',
          ...new Set(findings.map(({ remedy }) => remedy)),
          id === 'backup' ? backupCommand(Date.now()) : COMMANDS[id]?.replace('ID', deployment),
        ]
      : [waiver && `Waived${waiver.by ? ` by ${waiver.by}` : ''} at ${new Date(waiver.atMs).toISOString()}: ${waiver.reason}`]
  for (const line of lines) if (line) console.log(`${' '.repeat(20)}${oneLine(line)}`)
}
