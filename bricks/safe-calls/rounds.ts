import { type CodeEntry, type ConfigIssue, decimalLiteral, Fault, type InputPort, truncate } from '../kit'
import type { AccountRow, RoundSource } from '../kit/definition/account'
import { originalOf } from '../kit/pay-list/cells'
import type { ListRounds } from '../kit/pay-list/schema'
import { readItemField } from '../kit/safe/argument-source'
import { canonicalRound } from '../kit/safe/round-id'
import { lowerCase } from '../kit/standards/unicode/mappings'
import type { SafeCallsConfig } from './config'
import { readableCalls, wiredArguments } from './listed-calls'
import { fieldOf, inputAt, type Scope, type Typed } from './values'

export const ROUND_PORT = 'round'

/** Returns where the name of a round comes from, if the list is paid in rounds. */
export function roundSourceOf({ forEach, rounds, roundField }: SafeCallsConfig): RoundSource | undefined {
  if (!forEach) return undefined
  if (rounds === 'form') return { input: ROUND_PORT }
  return rounds === 'column' ? { field: readItemField(roundField) } : undefined
}

/** Returns the input that takes the name of the round, if there is one. */
export const roundInputs = (config: SafeCallsConfig): Record<string, InputPort> =>
  roundSourceOf(config)?.input ? { [ROUND_PORT]: { title: 'Round', accepts: ['text'] } } : {}

/** Returns the round that the input names for the whole list, if the settings take it from there. @throws {Fault} */
export function roundOfInput({ config, inputs, inputTypes }: Scope & { config: SafeCallsConfig }): string | undefined {
  const port = roundSourceOf(config)?.input
  return port && canonicalRound(String(inputAt(inputs, inputTypes, port).value))
}

/** Returns the round that a row names in its column, if the settings take it from there. @throws {Fault} */
export function roundOfItem(config: SafeCallsConfig, item: Typed): string | undefined {
  const field = roundSourceOf(config)?.field
  if (field === undefined) return undefined
  const { value } = fieldOf(item, field)
  const written = originalOf(item.value, field) ?? decimalLiteral(value)
  // A number can be written in several ways, and 2027.10 and 2027.1 would be one round.
  const isText = typeof value === 'string' && written === value
  if (written !== undefined && (isText || /^\d+$/.test(written))) return canonicalRound(written)
  throw new Fault('round_invalid', `Its round in “${field}” is neither text nor a plain whole number.`, {
    remedy: 'Write the round as text, such as “January 2027” or “2027-01”.',
  })
}

/**
 * Refuses every row whose id is listed again in its round, even with the same amount, because a copied row cannot be told from a second
 * payment. Each gets the calls of all of them. Its own calls could equal an earlier payment, and the row would then count as paid.
 */
export function refuseRepeatedInRound(rows: readonly AccountRow[]): AccountRow[] {
  const byId = new Map<string, AccountRow[]>()
  for (const row of rows) {
    if (row.id === undefined) continue
    const same = byId.get(row.id) ?? []
    same.push(row)
    byId.set(row.id, same)
  }
  const refused = new Map([...byId].flatMap(([id, same]) => (same.length > 1 ? [[id, refuseTogether(id, same)] as const] : [])))
  return rows.map((row) => ({ ...row, ...refused.get(row.id ?? '') }))
}

function refuseTogether(id: string, same: readonly AccountRow[]): Pick<AccountRow, 'calls' | 'refusal'> {
  const positions = truncate(same.map(({ index }) => index + 1).join(', '), 60)
  return {
    calls: same.every(({ refusal }) => !refusal) ? same.flatMap(({ calls }) => calls) : [],
    refusal: {
      code: 'item_id_repeated',
      message: `Item “${truncate(id, 110)}”: It is listed ${same.length} times in this round (items ${positions}), and a round pays it once.`,
      remedy: 'Add up the amounts in one row, or delete the copy. If one of them is already paid, pay the rest in another round.',
    },
  }
}

/** Returns the settings that must change to pay in these rounds. */
export function settingsOfRounds(config: SafeCallsConfig, rounds: ListRounds | undefined): { path: string[]; value: string }[] {
  if (!rounds) return []
  const { namedBy, field } = rounds
  const changes: { path: string[]; value: string }[] = namedBy === config.rounds ? [] : [{ path: ['rounds'], value: namedBy }]
  if (field !== undefined) changes.push({ path: ['roundField'], value: readItemField(field) === field ? field : `item.${field}` })
  return changes
}

/** Warns of a list whose only id is an address that its calls go to. */
export function warnOfRecipientIds(config: SafeCallsConfig): { code: string; path: string; message: string } | undefined {
  if (!config.forEach || roundSourceOf(config)) return undefined
  // CSV finds a column in any case.
  const idField = lowerCase(readItemField(config.idField))
  const isRecipient = readableCalls(config)
    .flatMap(({ args }) => args)
    .some(({ shape, source }) => shape.kind === 'address' && source.from === 'item' && lowerCase(source.field) === idField)
  if (!isRecipient) return undefined
  return {
    code: 'payment_may_be_skipped',
    path: 'rounds',
    message: `Each address is paid only once, ever, because the recipient is this list’s only id. Later runs skip it, even in another month. To pay the same addresses again, set “Rounds”: you name each round in a Form, or a column of the list names it.`,
  }
}

/** Checks the settings of rounds. The compiler checks what is wired to them. */
export function checkRounds(config: SafeCallsConfig): ConfigIssue[] {
  const source = roundSourceOf(config)
  if (!source) return []
  const issues: ConfigIssue[] = []
  if (source.field === '')
    issues.push({ code: 'setting_missing', path: 'roundField', message: 'Enter the column that names each row’s round, such as month.' })
  else if (source.field === readItemField(config.idField))
    issues.push({ code: 'round_invalid', path: 'roundField', message: 'This column is the Id field. Enter the one that names the round.' })
  if (source.input && wiredArguments(config).some(({ port }) => port === source.input))
    issues.push({
      code: 'argument_invalid',
      path: 'calls',
      message: `The input “${source.input}” takes the round’s name. Give the argument’s input another name.`,
    })
  if (config.caseSensitiveIds)
    issues.push({
      code: 'round_invalid',
      severity: 'error',
      path: 'caseSensitiveIds',
      message: 'Ids in rounds ignore case, so that another spelling is never paid again.',
      fix: { title: 'Turn it off', path: 'caseSensitiveIds', value: false },
    })
  return issues
}

/** The codes of rounds, including the one that the compiler reports. */
export const roundCodes: Record<string, CodeEntry> = {
  round_invalid: {
    title: 'A round’s name or setting cannot be used',
    cause:
      'A name must be plain text of up to 60 characters without “@”, or a whole number. Its column cannot be the Id field, and ids in rounds cannot be case-sensitive. The command line signs only with --round start for a new name, or --round continue for an earlier one. It also needs --accept-warning if the rows repeat an earlier round’s or cannot be shown.',
    remedy: 'Use a name such as “January 2027”, or correct the setting.',
  },
  round_source_invalid: {
    title: 'A round’s name could change by itself',
    cause:
      'The name could come from a time, a schedule, a random number or stored state. A list that still shows the last round’s amounts would then be paid again.',
    remedy: 'Wire a text field of a Form directly to the input Round, or take the name from a column of the source.',
  },
}
