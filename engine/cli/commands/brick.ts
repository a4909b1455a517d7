import { parseArgs } from 'node:util'
import * as z from 'zod'
import { type Brick, Fault, type Json, readPlainJson } from '../../../bricks/kit'
import { hostsOfSecret } from '../../../bricks/kit/definition/permissions'
import { isJsonObject } from '../../../bricks/kit/json/json-fields'
import { describeBrick } from '../../analysis/dry-run/describe-brick'
import { migrateTry } from '../../analysis/dry-run/migrate-try'
import { type TryResult, tryBrick } from '../../analysis/dry-run/try-brick'
import { loadCatalogue } from '../../host/start/load-catalogue'
import type { OpenSecret } from '../../protocol/observe/secrets'
import { acceptedVersions, brickIdOf, findBrickByRef } from '../../workflow/compile/brick-ref'
import { type Command, EXIT, UsageError, wholeNumber } from '../command'
import { withNetworkAccess } from '../network-access'
import { readJson, readPlain } from '../read-graph'
import { printJson } from '../terminal/print-json'

/** `phat brick`: lists the bricks, or runs one by itself. */
export const command: Command = {
  help: `phat brick list [--all] [--json]
phat brick run ID[@VERSION] [--config FILE] [--input FILE] [--types JSON] [--state FILE] [--now MS] [--json]

list  lists every brick with its ports and the JSON Schema of its settings
run   runs one brick with the same code, permissions and limits as in a run. An id without a version runs the latest version.
      The settings of an earlier version, such as round@1, are migrated, or refused if they would mean something else
--all     list each brick once for every ID@VERSION that run accepts
--config  the brick’s settings as JSON; missing settings take their defaults
--input   an object that maps ports to values; for an agree brick, a list with one such object per worker. “-” reads standard input
--types   an object that maps ports to wire types, where the value is ambiguous: '{"value":"decimal(USD)"}'
--state   the state of a stateful brick, as printed by its previous run
--now     the current time for the brick, in Unix ms (default: this machine’s clock)
--json    with run, print {ok, outputs, types}
The environment variable PHAT_SECRET_NAME is the value of {secret:NAME}.
Exit 0: the brick returned its outputs. 1: the settings or inputs are invalid. 3: the brick failed.`,
  async run(args) {
    const { values, positionals } = parseArgs({
      args,
      allowPositionals: true,
      options: {
        config: { type: 'string' },
        input: { type: 'string' },
        types: { type: 'string' },
        state: { type: 'string' },
        now: { type: 'string' },
        all: { type: 'boolean' },
        json: { type: 'boolean' },
      },
    })
    const [action, id, ...more] = positionals
    if (action === 'list' && id === undefined) return list(values)
    if (action !== 'run' || id === undefined || more.length > 0) throw new UsageError('Expected “list”, or “run” followed by a brick id.')
    const nowMs = values.now === undefined ? Date.now() : wholeNumber(values.now, '--now', 0, Number.MAX_SAFE_INTEGER)
    const result = await run(id, { ...values, nowMs })
    print(result, values.json ?? false)
    if (result.ok) return EXIT.ok
    return result.refused || VALIDATION_CODES.has(result.fault.code) ? EXIT.different : EXIT.refused
  },
}

const VALIDATION_CODES = new Set(['bad_config', 'bad_input', 'input_missing', 'type_mismatch', 'unknown_brick', 'brick_changed'])

async function list({ all, json }: { all?: boolean | undefined; json?: boolean | undefined }): Promise<number> {
  const { bricks } = await import('../../../bricks')
  const described = bricks
    .map(describeBrick)
    .flatMap((brick) => (all ? acceptedVersions(brick).map((version) => ({ ...brick, version })) : brick))
  if (json) console.log(JSON.stringify(described))
  else
    for (const { id, version, kind, title } of described)
      console.log(`${all ? `${id}@${version}`.padEnd(19) : id.padEnd(16)} ${kind.padEnd(10)} ${title}`)
  return EXIT.ok
}

interface Files {
  config?: string | undefined
  input?: string | undefined
  types?: string | undefined
  state?: string | undefined
  nowMs: number
}

async function run(ref: string, { config, input, types, state, nowMs }: Files): Promise<TryResult> {
  try {
    const settings: unknown = config === undefined ? {} : await readPlain(config)
    const catalogue = await loadCatalogue([brickIdOf(ref)])
    const named = findBrickByRef(catalogue, ref, 'unknown_brick')
    const inputs = input === undefined ? {} : await readInputs(input)
    const migrated = migrateTry(named, settings, { inputs: [inputs].flat()[0] ?? {}, types: typesOf(types) })
    const remembered = state === undefined ? undefined : await readJson(state)
    return await withNetworkAccess({ nowMs: () => Date.now() }, async (http) =>
      tryBrick({
        brick: named.brick,
        ...migrated,
        secrets: secretsOf(named.brick, migrated.config),
        inputs,
        types: typesOf(types),
        state: remembered,
        nowMs,
        http,
      }),
    )
  } catch (error) {
    if (error instanceof UsageError) throw error
    const fault = Fault.from(error).toJSON()
    return { ok: false, fault, ...(PARSE_ERROR_CODES.has(fault.code) ? { refused: true } : {}) }
  }
}

/** The codes of the errors that prevent a file from being parsed at all. */
const PARSE_ERROR_CODES = new Set(['not_text', 'not_json', 'repeated_name'])

/** The secrets that the settings name, from the environment. */
function secretsOf(brick: Brick, settings: unknown): OpenSecret[] {
  const { data } = brick.config.safeParse(settings)
  const permissions = data === undefined ? {} : (brick.permissions?.(data) ?? {})
  return (permissions.secrets ?? []).flatMap((name) => {
    const value = process.env[`PHAT_SECRET_${name}`]
    return value ? [{ name, hosts: hostsOfSecret(permissions, name), value }] : []
  })
}

async function readInputs(file: string): Promise<Record<string, Json> | Record<string, Json>[]> {
  const read = await readJson(file)
  if (isJsonObject(read)) return read
  if (Array.isArray(read) && read.every(isJsonObject)) return read
  throw new Fault('bad_input', `${file} must contain an object that maps ports to values, or a list of such objects.`, {
    remedy: 'Write {"value": "1.5"}.',
  })
}

/** Parses the wire type of each port from the command line. @throws {UsageError} */
export function typesOf(text: string | undefined): Record<string, string> {
  if (text === undefined) return {}
  try {
    return z.record(z.string(), z.string()).parse(readPlainJson(text).value)
  } catch {
    throw new UsageError('--types takes a JSON object of names and wire types, such as \'{"value":"decimal(USD)"}\'.')
  }
}

function print(result: TryResult, json: boolean): void {
  const { warnings } = result
  if (json) {
    console.log(printJson(result.ok ? result : { ok: false, fault: result.fault, ...(warnings ? { warnings } : {}) }))
    return
  }
  for (const warning of warnings ?? []) console.error(`warning: ${warning}`)
  if (!result.ok) {
    console.error(`${result.fault.message}\n${result.fault.remedy}`)
    return
  }
  for (const [port, value] of Object.entries(result.outputs)) console.log(`${port}: ${printJson(value)}`)
  if (result.reason !== undefined) console.log(result.reason)
  if (result.remembered !== undefined) console.log(`remembers: ${printJson(result.remembered)}`)
}
