// Prints the inputs for which a brick of the clone in the current folder and the same brick of a release give different results.
//
//   node scripts/release/record-brick-results/compare.mjs NAME PACKAGE_FOLDER BRICK[@VERSION]…
import { createReleaseRunner } from './applies.mjs'
import { allVersions, loadRelease, loadSource, versionKey } from './load-release.mjs'
import { hasOwnRules } from './rules.mjs'
import { createRunner } from './run-input.mjs'
import { openStore } from './store.mjs'

const [name, packageFolder, ...wanted] = process.argv.slice(2)
if (name === undefined || packageFolder === undefined) {
  console.error('Usage: node scripts/release/record-brick-results/compare.mjs NAME PACKAGE_FOLDER [BRICK[@VERSION]…]')
  process.exit(2)
}
const [release, current] = await Promise.all([loadRelease(packageFolder), loadSource('.')])
const [runReleased, runCurrent] = [createReleaseRunner(name, release), createRunner(current)]

for (const released of allVersions(release.bricks)) {
  const key = versionKey(released)
  if (wanted.length > 0 && !wanted.includes(key) && !wanted.includes(released.id)) continue
  const plain = allVersions(current.bricks).find((brick) => versionKey(brick) === key)
  if (!plain) throw new Error(`This clone has no ${key}.`)
  const brick = hasOwnRules(name) ? (current.withRulesOf?.(name, plain) ?? plain) : plain
  for (const [index, input] of openStore().readInputs(released.id).entries()) {
    const results = await runReleased(released, input)
    if (!results) continue
    const [before, today] = [results, await runCurrent(brick, input)].map((result) => JSON.stringify(result))
    if (before === today) continue
    console.log(`${key}, input ${index}: ${JSON.stringify(input)}\n  ${name}: ${before}\n  today:    ${today}\n`)
    process.exitCode = 1
  }
}
