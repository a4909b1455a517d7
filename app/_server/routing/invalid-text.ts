import type { OperationName } from '@/app/_schemas'
import { truncate } from '@/bricks/kit'
import { Refusal } from '../http/problem'

/**
 * Fields that may hold any character, because they never reach a text or jsonb column. They carry data such as a source’s reply, or a
 * setting such as a zero-padded bytes32 text. A deployed graph is stored as escaped JSON, except for its name.
 */
const GRAPH = /^graph\.(?!name$)/
const RAW_FIELDS: Partial<Record<OperationName, RegExp>> = {
  compile: GRAPH,
  quote: GRAPH,
  deploy: GRAPH,
  upgradeDeployment: GRAPH,
  createProposal: GRAPH,
  findPast: GRAPH,
  findNewPayments: /^(graph|runningGraph)\.(?!name$)/,
  dryRun: /^(graph\.(?!name$)|given\.)/,
  simulate: GRAPH,
  probeAddress: /^settings\./,
  tryBrick: /^(config|inputs)\./,
  // Pins are removed before a share, template or custom brick is stored, and the importer cleans its text.
  publishTemplate: /^graph\.meta\.pins\./,
  saveCustomBrick: /^file\.meta\.pins\./,
  shareGraph: /^graph\.meta\.pins\./,
  makeDraft: /^(text$|answers\.)/,
}

const MAX_PATH_LENGTH = 200

function findInvalidCharacter(text: string): string | undefined {
  if (text.includes('\0')) return 'a NUL character (U+0000)'
  return text.isWellFormed() ? undefined : 'a lone surrogate (half of a character such as an emoji)'
}

function invalidText(path: string, message: string): Refusal {
  const shown = truncate(path, MAX_PATH_LENGTH).toWellFormed().replaceAll('\0', '\ufffd')
  return new Refusal('bad_request', `${shown}: ${message}`, 'Remove that character, and send the request again.', {
    errors: [{ path: shown, message }],
  })
}

/**
 * Rejects NUL and lone surrogates, which Postgres cannot store, in the values and keys of a request’s parsed path, query or body.
 * @throws {Refusal} `bad_request`, which names the field.
 */
export function rejectInvalidText(operation: OperationName, part: unknown): void {
  // The walk uses a queue, because a deeply nested body would overflow the call stack.
  const queue: [prefix: string, value: unknown][] = [['', part]]
  for (const [prefix, parent] of queue) {
    if (typeof parent !== 'object' || parent === null) continue
    for (const [key, value] of Object.entries(parent)) {
      const path = prefix + key
      const inKey = findInvalidCharacter(key)
      if (inKey) throw invalidText(path, `The key contains ${inKey}.`)
      // Matching every path of a deeply nested body would take quadratic time.
      if (path.length <= MAX_PATH_LENGTH && RAW_FIELDS[operation]?.test(path)) continue
      const inValue = typeof value === 'string' && findInvalidCharacter(value)
      if (inValue) throw invalidText(path, `The text contains ${inValue}.`)
      if (typeof value === 'object') queue.push([`${path}.`, value])
    }
  }
}
