import { parseArgs } from 'node:util'
import type { Hex } from 'viem'
import { formatDuration } from '../../../bricks/kit'
import { systemClock } from '../../adapters/clock/system-clock'
import { createStore } from '../../adapters/prisma/store'
import { manageOperators, type OperatorView } from '../../runtime/use-cases/operators'
import { type Command, EXIT, UsageError } from '../command'
import { withInstallationDatabase } from '../installation-database'

type Operators = ReturnType<typeof manageOperators>
/** A subcommand’s work. It returns the fields for `--json`, and the text otherwise. */
type Subcommand = (operators: Operators) => Promise<{ json: object; text: string }>

/** `phat operators`: manages the operators whose nodes may connect to this installation. */
export const command: Command = {
  help: `Usage: phat operators add NAME ADDRESS [--json]
       phat operators list [--json]
       phat operators remove ADDRESS [--json]
       phat operators ban ADDRESS [--json]
       phat operators unban ADDRESS [--json]

Manages the operators whose nodes may connect to this installation. It may be running or stopped.
Adding an operator does not put it in a committee. An owner does that by naming the operator in a deployment.

  add     lets the node with this address connect, or renames its operator; “phat node init” prints the address
  list    shows each operator, when its node was last seen, its version, and whether it needs an upgrade
  remove  removes an operator that no live deployment needs
  ban     cuts a node off at once, even if deployments need it or it is in the pool
  unban   lets a banned node connect again
  --json  print {ok, operator} or {ok, operators}

Environment:
  PHAT_DIR      the data folder (default: .phat)
  DATABASE_URL  your own Postgres, if you use one`,
  async run(args) {
    const { values, positionals } = parseArgs({ args, allowPositionals: true, options: { json: { type: 'boolean' } } })
    const subcommand = parseSubcommand(positionals)
    const { json, text } = await withInstallationDatabase(process.env, { task: 'change of operators' }, async (databaseUrl) => {
      const store = createStore(databaseUrl, { connections: 1 })
      return subcommand(manageOperators({ store, clock: systemClock })).finally(store.close)
    })
    console.log(values.json ? JSON.stringify({ ok: true, ...json }) : text)
    return EXIT.ok
  },
}

function parseSubcommand([action, ...rest]: readonly string[]): Subcommand {
  if (action === 'list' && rest.length === 0) return list
  if (action === 'add' && rest.length >= 2) {
    const given = { name: rest.slice(0, -1).join(' '), address: parseAddress(rest.at(-1)) }
    return async ({ addOperator }) => {
      const operator = await addOperator(given)
      const next = operator.bannedMs ? 'It stays banned until “phat operators unban”.' : 'Its node can now connect with “phat node start”.'
      return { json: { operator }, text: `Added ${operator.name} (${operator.address}). ${next}` }
    }
  }
  if ((action === 'ban' || action === 'unban') && rest.length === 1) {
    const address = parseAddress(rest[0])
    return async ({ setOperatorBan, readOperator }) => {
      const operator = await setOperatorBan(address, action === 'ban')
      if (action === 'unban') return { json: { operator }, text: `${operator.name} can connect again.` }
      const needs = (await readOperator(address)).deployments.map(({ id, name }) => `  ${id}  ${JSON.stringify(name)}`)
      const advice = needs.length > 0 ? ['Its key stays valid on chain until the owners of these deployments replace it:', ...needs] : []
      return { json: { operator }, text: [`Banned ${operator.name} (${address}).`, ...advice].join('\n') }
    }
  }
  if (action === 'remove' && rest.length === 1) {
    const address = parseAddress(rest[0])
    return async ({ removeOperator }) => {
      const operator = await removeOperator(address)
      const note = operator.source === 'pool' ? ' It can connect again for as long as it has a bond in the pool.' : ''
      return { json: { operator }, text: `Removed ${operator.name} (${operator.address}).${note}` }
    }
  }
  throw new UsageError('Specify “add NAME ADDRESS”, “list”, “ban ADDRESS”, “unban ADDRESS” or “remove ADDRESS”.')
}

function parseAddress(text = ''): Hex {
  if (/^0x[0-9a-fA-F]{40}$/.test(text)) return `0x${text.slice(2).toLowerCase()}`
  throw new UsageError(`“${text}” is not an address. Use the one that “phat node init” printed: 0x and 40 hex digits.`)
}

const list: Subcommand = async ({ allOperators }) => {
  const operators = await allOperators()
  const width = Math.max(...operators.map(({ name }) => name.length))
  const lines = operators.map((one) => `${one.name.padEnd(width)}  ${one.address}  ${one.source.padEnd(5)}  ${describePresence(one)}`)
  return { json: { operators }, text: lines.join('\n') || 'There are no operators. Add one with “phat operators add NAME ADDRESS”.' }
}

function describePresence({ isOnline, seenMs, about, isBehind, bannedMs }: OperatorView): string {
  if (bannedMs) return 'banned'
  if (seenMs === null) return 'never connected'
  const minutes = Math.max(1, Math.round((Date.now() - seenMs) / 60_000))
  const version = `version ${about?.program}${isBehind ? ' (older than this installation)' : ''}`
  const runtime = about?.runtime ? `, Node.js ${about.runtime.node}, tzdata ${about.runtime.tzdata}` : ''
  return `${isOnline ? 'online' : `last seen ${formatDuration(minutes * 60_000)} ago`}, ${version}${runtime}`
}
