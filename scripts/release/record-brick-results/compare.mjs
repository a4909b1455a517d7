// Prints the results of stored inputs in a release and in the clone in the current folder, which migrates their settings.
//
//   node scripts/release/record-brick-results/compare.mjs PACKAGE_FOLDER BRICK INPUT…
import { inputTypesOf } from './digests.mjs'
import { loadRelease, loadSource } from './load-release.mjs'
import { createRunner } from './run-input.mjs'
import { openStore } from './store.mjs'

const [packageFolder, id, ...indexes] = process.argv.slice(2)
if (packageFolder === undefined || id === undefined || indexes.length === 0) {
  console.error('Usage: node scripts/release/record-brick-results/compare.mjs PACKAGE_FOLDER BRICK INPUT…')
  process.exit(2)
}
const [release, current] = await Promise.all([loadRelease(packageFolder), loadSource('.')])
const [released, brick] = [release, current].map(({ bricks }) => bricks.find((each) => each.id === id))
if (!released || !brick) throw new Error(`The release or this clone has no brick “${id}”.`)
const inputs = openStore().readInputs(id)

for (const index of indexes) {
  const input = inputs[Number(index)]
  if (!input) throw new Error(`${id} has no input ${index}.`)
  const wiring = { inputs: inputTypesOf(input.method, input.calls[0] ?? []) }
  const { settings } = current.migrateSettings(brick, released.version, input.settings, wiring)
  const [before, today] = [await createRunner(release)(released, input), await createRunner(current)(brick, { ...input, settings })]
  console.log(`input ${index}: ${JSON.stringify(input)}\n  release: ${JSON.stringify(before)}\n  today:   ${JSON.stringify(today)}\n`)
}
