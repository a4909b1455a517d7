import type { IdSource, ValueOrigin } from '../definition/account'

const NAMES: Readonly<Record<ValueOrigin, string>> = {
  field: 'a field',
  action: 'the owner’s signed action',
  schedule: 'the scheduled time',
  constant: 'a fixed value',
  block: 'the event’s block',
  state: 'stored state',
  random: 'a random number',
  clock: 'the current time or block',
  whole: 'a whole response or message',
}

/** Names what a payment’s id is derived from. A value that is typed into an input has no brick to name. */
export const describeIdSource = ({ origin, node, port, part }: IdSource): string =>
  origin === 'constant' ? NAMES.constant : `${origin === 'field' && part ? `the field “${part}”` : NAMES[origin]} (${node}.${port})`

const ADVICE = 'Take the id from a field that names the work, such as an order number.'
const repeated = (risk: string) => ({ code: 'payment_may_repeat', risk })
const skipped = (risk: string) => ({ code: 'payment_may_be_skipped', risk })

const RISKS: Readonly<Partial<Record<ValueOrigin, { code: string; risk: string }>>> = {
  whole: repeated('If any part of that changes, such as a timestamp, the same work is paid again.'),
  clock: repeated('Work that is sent or read twice gets two ids, and is paid twice.'),
  random: repeated('Work that is sent or read twice gets two ids, and is paid twice.'),
  schedule: repeated('A workflow that polls would pay the same work under each new id.'),
  constant: skipped('Only the first run pays, and every later payment is skipped.'),
  block: skipped('Of several events in one block, only the first is paid.'),
  state: skipped('After a restore or a reset, used ids come up again, and those payments are skipped.'),
}

/** Warns about an id that does not identify its work. Without a source, it warns about a message’s payment that has no id. */
export function warnOfId(source: IdSource | undefined): { code: string; message: string } | undefined {
  if (!source)
    return {
      code: 'payment_may_repeat',
      message: `This payment has no id, and the trigger does not deduplicate messages by an ID. An order that is sent again, as after a timeout, can be paid twice. ${ADVICE}`,
    }
  const found = RISKS[source.origin]
  const owed =
    source.origin === 'schedule' ? ' If every scheduled time is owed, turn on “Each scheduled time is owed” in Safe calls instead.' : ''
  return found && { code: found.code, message: `This payment’s id comes from ${describeIdSource(source)}. ${found.risk} ${ADVICE}${owed}` }
}
