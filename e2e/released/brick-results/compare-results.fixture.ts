import { bricks } from '../../../bricks'
import { type Brick, Fault, parseLossless, parseType, refuseValue } from '../../../bricks/kit'
import { migrateSettings } from '../../../engine/workflow/compile/migrate-nodes'
import { script } from '../../../engine/workflow/sandbox'
import { digestResults, inputTypesOf, REFUSED, type Recorded } from '../../../scripts/release/record-brick-results/digests.mjs'
import { createRunner, type Input } from '../../../scripts/release/record-brick-results/run-input.mjs'
import { openStore } from '../../../scripts/release/record-brick-results/store.mjs'
import type { Stored } from '../../../scripts/release/record-brick-results/values.mjs'

export const store = openStore()
const digests = store.readDigests()
const runInput = createRunner({ bricks, Fault, parseLossless, parseType, refuseValue, script })
const OTHER_VALUE = 'other value'

export const recordedVersionsOf = (id: string): number[] =>
  Object.keys(digests)
    .flatMap((key) => (key.startsWith(`${id}@`) ? Number(key.slice(id.length + 1)) : []))
    .sort((a, b) => a - b)

const show = (value: unknown): string => JSON.stringify(value).replace(/^(.{1500}).+/s, '$1…')

/** Says how results first differ from the recorded ones. Later calls are not compared, because they start from another state. */
function describeDifference(recorded: Recorded, results: Stored[], isSameVersion: boolean): string | undefined {
  const today = digestResults(results, recorded.ports)
  const at = recorded.calls.findIndex((digest, call) => digest !== today.calls[call])
  if (at < 0) return isSameVersion && today.whole !== recorded.whole ? 'other request or fault' : undefined
  if (recorded.calls[at] === REFUSED) return today.calls[at] === undefined ? undefined : 'accepted'
  // An agreement refuses with a result, and not with a fault.
  if (!isSameVersion && results[at]?.returns?.ok === false) return 'refused with no agreement'
  // A call that reports a failure to its receiver is a refusal too, although the fault’s message is part of its data.
  const failure = isSameVersion ? undefined : results[at]?.returns?.failure?.of?.code
  if (failure) return `answered with ${failure}`
  if (today.calls[at] !== undefined && today.calls[at] !== REFUSED) return OTHER_VALUE
  return `refused with ${results[at]?.throws?.of?.code ?? (results[at]?.throws ? 'an internal error' : 'bad_config')}`
}

/** Migrates an input as if every output had a wire, and runs followed each other closely. */
function migrateInput(brick: Brick, version: number, { method, settings, calls }: Input) {
  const wiring = { inputs: inputTypesOf(method, calls[0] ?? []), isWired: () => true, hasRunsWithin: () => true }
  return migrateSettings(brick, version, settings, wiring)
}

/** Runs the recorded inputs of one version on today’s brick. `otherValue` describes a failure, with the shortest input that shows it. */
export async function compareWithRecord(brick: Brick, version: number): Promise<{ otherValue?: string; forReview: string[] }> {
  const key = `${brick.id}@${version}`
  const inputs = store.readInputs(brick.id)
  const differences = new Map<string, { index: number; results: Stored[] }[]>()
  for (const [index, recorded] of (digests[key] ?? []).entries()) {
    if (!recorded) continue
    const input = inputs[index]
    if (!input) throw new Error(`Input ${index} of ${brick.id} is missing, although it has a digest. Restore the file.`)
    const { verdict, settings } = migrateInput(brick, version, input)
    if (verdict !== 'same') continue
    const results = await runInput(brick, { ...input, settings })
    const difference = describeDifference(recorded, results, version === brick.version)
    if (difference) differences.set(difference, [...(differences.get(difference) ?? []), { index, results }])
  }
  const changed = differences.get(OTHER_VALUE) ?? []
  differences.delete(OTHER_VALUE)
  const forReview = [...differences].map(([difference, list]) => `${key} ${difference}: ${list.map(({ index }) => index).join(' ')}`).sort()
  const [shortest] = changed.toSorted((a, b) => show(inputs[a.index]).length - show(inputs[b.index]).length)
  if (!shortest) return { forReview }
  const otherValue =
    `Today’s ${brick.id} gives another value than ${key} for the inputs ${show(changed.map(({ index }) => index))}. ` +
    'Restore the value, or raise the version and give it the verdict “corrected” or “reinterpreted” in migrate.ts.\n' +
    `  input ${shortest.index}: ${show(inputs[shortest.index])}\n  today’s result: ${show(shortest.results)}`
  return { otherValue, forReview }
}
