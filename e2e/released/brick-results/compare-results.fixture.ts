import { expect } from 'vitest'
import { bricks } from '../../../bricks'
import { type Brick, Fault, parseLossless, parseType, refuseValue, withRulesOf } from '../../../bricks/kit'
import { script } from '../../../engine/workflow/sandbox'
import { allVersions, versionKey } from '../../../scripts/release/record-brick-results/load-release.mjs'
import { hasOwnRules } from '../../../scripts/release/record-brick-results/rules.mjs'
import { createRunner, digestOf } from '../../../scripts/release/record-brick-results/run-input.mjs'
import { type Digests, openStore, UNRELEASED } from '../../../scripts/release/record-brick-results/store.mjs'

interface DigestSet {
  name: string
  digests: Digests
}

const ADD_INPUTS = 'node scripts/release/record-brick-results/add-inputs.mjs'
const store = openStore()
export const allSets: DigestSet[] = store.listSets().map((name) => ({ name, digests: store.readDigests(name) }))
export const versions = allVersions(bricks).map((brick) => [versionKey(brick), brick] as const)
const runInput = createRunner({ bricks, Fault, parseLossless, parseType, refuseValue, script })

const show = (value: unknown): string => JSON.stringify(value).replace(/^(.{1500}).+/s, '$1…')

/** Describes how a brick version differs from each of the sets that has it, with the shortest input that shows the difference. */
export async function describeChanges(plain: Brick, sets: readonly DigestSet[]): Promise<string[]> {
  const key = versionKey(plain)
  const inputs = store.readInputs(plain.id)
  const resultsByBrick = new Map<Brick, { result: unknown; digest: string }[]>()
  const descriptions: string[] = []
  for (const { name, digests } of sets) {
    const brick = hasOwnRules(name) ? withRulesOf(name, plain) : plain
    const results = resultsByBrick.get(brick) ?? []
    resultsByBrick.set(brick, results)
    const changed: number[] = []
    for (const [index, digest] of (digests[key] ?? []).entries()) {
      if (digest === '') continue
      if (!inputs[index])
        throw new Error(`Input ${index} of ${plain.id} is missing, although ${name} has a digest for it. Restore the file.`)
      results[index] ??= await runInput(brick, inputs[index]).then((result) => ({ result, digest: digestOf(result) }))
      if (results[index].digest !== digest) changed.push(index)
    }
    const [index] = changed.sort((a, b) => show(inputs[a]).length - show(inputs[b]).length)
    if (index === undefined) continue
    const remedy =
      name === UNRELEASED
        ? `This version is not released yet, so record it again: ${ADD_INPUTS} ${plain.id}`
        : 'A released version never changes, not even for a correction: restore its result, and add a version for the new behaviour.'
    descriptions.push(
      `Version ${plain.version} of the brick ${plain.id} gives other results than in ${name}, for ${changed.length} of its inputs. ${remedy}\n` +
        `  input ${index}: ${show(inputs[index])}\n  today’s result: ${show(results[index]?.result)}`,
    )
  }
  return descriptions
}

/** Expects a brick version to give the results of every release that has today’s rules. */
export async function expectRecordedResults(key: string, brick: Brick): Promise<void> {
  const sets = allSets.filter(({ name }) => !hasOwnRules(name))
  if (!sets.some(({ digests }) => key in digests)) expect.fail(`${key} has no recorded results. Run: ${ADD_INPUTS} ${brick.id}`)
  const changes = await describeChanges(brick, sets)
  if (changes.length > 0) expect.fail(changes.join('\n\n'))
}
