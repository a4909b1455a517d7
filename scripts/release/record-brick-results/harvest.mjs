// Turns the calls that tests make to bricks into inputs.
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { EXECUTE_DEFAULTS } from './run-input.mjs'
import { encode } from './values.mjs'

/** @typedef {import('./run-input.mjs').Input} Input */
/** @typedef {import('./harvest-setup.mjs').Harvested} Harvested */
/** @typedef {import('../../../bricks/kit').Brick} Brick */

const MAX_RUNS = 12

/** Runs the tests of some bricks, the catalogue and confirmed sources, and returns their calls. @param {string} root @param {string[]} ids */
export function harvestCalls(root, ids) {
  const filters = ['bricks/catalogue', 'engine/workflow/source/', ...ids.map((id) => `bricks/${id}/`)]
  const folder = mkdtempSync(path.join(tmpdir(), 'phat-harvest-'))
  const args = ['node_modules/vitest/vitest.mjs', 'run', '--config', path.join(import.meta.dirname, 'harvest.config.mjs'), ...filters]
  try {
    const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit', env: { ...process.env, PHAT_HARVEST_DIR: folder } })
    if (status !== 0) throw new Error('The tests from which the inputs are taken failed. See the output above.')
    return readCalls(folder)
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** @param {string} folder @returns {Harvested[]} */
export const readCalls = (folder) =>
  readdirSync(folder).flatMap((file) =>
    readFileSync(path.join(folder, file), 'utf8')
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line)),
  )

/** Leaves out the settings that equal their defaults, so that an input also tests those. @param {Brick} brick @param {any} config */
function withoutDefaults(brick, config) {
  const parsed = brick.config.safeParse(config).data
  let settings = config
  for (const name of Object.keys(config)) {
    const { [name]: _value, ...rest } = settings
    if (isDeepStrictEqual(brick.config.safeParse(rest).data, parsed)) settings = rest
  }
  return settings
}

/**
 * Returns the inputs of one brick, for each test. Runs that pass state to each other become one input, so that each release reads the state
 * that it wrote itself.
 * @param {Brick[]} versions @param {Harvested[]} calls @returns {Input[][]}
 */
export function toInputs(versions, calls) {
  /** @type {Map<string, Input[]>} */
  const byTest = new Map()
  /** @type {Map<string, { input: Input, state: unknown }>} */
  const sequences = new Map()
  /** @type {Map<string, unknown>} */
  const knownSettings = new Map()
  for (const { test, id, version, method, config, args, replies, remembered } of calls) {
    const brick = versions.find((each) => each.id === id && each.version === version)
    if (!brick) continue
    const configKey = JSON.stringify([version, config])
    if (!knownSettings.has(configKey)) knownSettings.set(configKey, withoutDefaults(brick, config))
    /** @type {Input} */
    let input = { method, settings: knownSettings.get(configKey), calls: [args], ...(replies.length > 0 && { replies }) }
    const state = method === 'execute' ? encode(args[0].state ?? null, true) : null
    const before = sequences.get(test + configKey)
    if (method === 'execute')
      for (const [name, value] of Object.entries(EXECUTE_DEFAULTS)) if (isDeepStrictEqual(args[0][name], value)) delete args[0][name]
    if (state !== null && before && !input.replies && before.input.calls.length < MAX_RUNS && isDeepStrictEqual(before.state, state)) {
      delete args[0].state
      input = before.input
      input.calls.push(args)
    } else if (!byTest.get(test)?.push(input)) byTest.set(test, [input])
    if (method === 'execute') sequences.set(test + configKey, { input, state: remembered ?? state })
  }
  return [...byTest]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, inputs]) => [...new Map(inputs.map((input) => [JSON.stringify(input), input])).values()])
}
