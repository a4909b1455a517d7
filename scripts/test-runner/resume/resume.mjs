// Lets a test run continue where it was stopped. Each file's result is recorded as it arrives, and a pass counts again only for the same
// fingerprint. The files that failed last time run first.
import { existsSync } from 'node:fs'
import path from 'node:path'
import { add } from '../count.mjs'
import { runProgram } from '../run-program.mjs'
import { fingerprintOf, hashWorkingTree } from './fingerprint.mjs'
import { openLedger } from './ledger.mjs'
import { RUN_ERROR_LINE, readResultLines } from './result-lines.mjs'

/** @typedef {import('../phases.mjs').Phase} Phase @typedef {import('./ledger.mjs').FileResult} FileResult */

const LEDGER_FILE = '.cache/test-results.json'
const SAVE_EVERY_MS = 10_000
/** A check has no files, and is recorded under this name. */
const WHOLE_CHECK = ''

const namesOf = (/** @type {FileResult[]} */ results) => results.map(({ file }) => file)

/**
 * Returns stages that skip what has already passed.
 * @param {Phase[][][]} stages @param {string} root the repository's folder
 * @returns {Phase[][][]}
 */
export function makeResumable(stages, root) {
  const ledger = openLedger(path.join(root, LEDGER_FILE))
  const tree = hashWorkingTree(root)
  let hasTreeChanged = false
  let hasPreparationFailed = false

  /** A result that arrives after an edit belongs to neither tree. */
  function isTreeUnchanged() {
    if (!hasTreeChanged && hashWorkingTree(root) !== tree) {
      hasTreeChanged = true
      console.log('The working tree has changed, so the remaining results of this run are not recorded.')
    }
    return !hasTreeChanged
  }

  /**
   * Runs a phase with the given arguments, and records its files' results meanwhile.
   * @param {Phase} phase @param {string[]} args @param {string} fingerprint @param {(text: string) => void} onOutput
   */
  async function runAndRecord(phase, args, fingerprint, onOutput) {
    let output = ''
    /** @param {FileResult[]} files @param {boolean} [hasCrashed] */
    function save(files, hasCrashed = false) {
      if (!isTreeUnchanged()) return
      // An error that belongs to no file, or a stale build, can make any pass of this attempt wrong.
      const isDoubtful = hasCrashed || hasPreparationFailed || output.includes(RUN_ERROR_LINE)
      if (isDoubtful) ledger.forget(phase.name, namesOf(files))
      ledger.record(phase.name, fingerprint, isDoubtful ? files.filter(({ count }) => count.failed > 0) : files)
    }
    const timer = setInterval(() => save(readResultLines(output)), SAVE_EVERY_MS)
    const outcome = await runProgram({ ...phase, args }, (text) => {
      output += text
      onOutput(text)
    }).finally(() => clearInterval(timer))
    const results = phase.read(outcome)
    const files = phase.select ? readResultLines(output) : [{ file: WHOLE_CHECK, count: results.count }]
    save(files, results.count.failed > 0 && files.every(({ count }) => count.failed === 0))
    return { outcome, results, names: namesOf(files) }
  }

  /**
   * @param {Phase} phase @param {Set<string>} attempted the phase's files that this run has already counted; they are added to it
   * @param {string[]} [only] @returns {Phase}
   */
  function resume(phase, attempted, only) {
    /** @type {import('../phases.mjs').Results} */
    let results = { count: add([]), failures: [], times: [] }
    return {
      ...phase,
      name: only ? `${phase.name} (retry)` : phase.name,
      async run(onOutput) {
        const fingerprint = fingerprintOf({ root, tree, env: process.env, usesTools: phase.usesTools ?? false })
        const passes = only ? [] : ledger.passes(phase.name, fingerprint).filter(({ file }) => !attempted.has(file))
        const except = [...attempted, ...namesOf(passes)]
        const args = await selectArgs(phase, { only, except })
        const ran = args && (await runAndRecord(phase, args, fingerprint, onOutput))
        for (const file of ran?.names ?? []) attempted.add(file)
        const remembered = passes.filter(({ file }) => !attempted.has(file)).map(({ count }) => count)
        if (remembered.length > 0) console.log(`${phase.name}: ${remembered.length} passed earlier, and did not run again.`)
        const fresh = ran?.results ?? results
        results = { ...fresh, count: add([fresh.count, ...remembered]) }
        return ran?.outcome ?? { name: phase.name, code: 0, seconds: 0, output: '' }
      },
      read: () => results,
    }
  }

  /** @param {Phase} phase @returns {Phase} */
  const prepare = (phase) => ({
    ...phase,
    read(outcome) {
      hasPreparationFailed ||= outcome.code !== 0
      return phase.read(outcome)
    },
  })

  const phases = stages.flat(2)
  const attempted = new Map(phases.map((phase) => [phase, new Set()]))
  const retries = phases.flatMap((phase) => {
    const failed = ledger.failures(phase.name).filter((file) => file === WHOLE_CHECK || existsSync(path.join(root, file)))
    return failed.length > 0 ? [resume(phase, attempted.get(phase) ?? new Set(), failed)] : []
  })
  // The retries may need any preparation, so it all comes first and is not repeated.
  const early = retries.length > 0 ? phases.filter(({ isPreparation }) => isPreparation) : []
  const resumeLane = (/** @type {Phase[]} */ lane) =>
    lane
      .filter((phase) => !early.includes(phase))
      .map((phase) => (phase.isPreparation ? prepare(phase) : resume(phase, attempted.get(phase) ?? new Set())))
  return [[[...early.map(prepare), ...retries]], ...stages.map((lanes) => lanes.map(resumeLane))]
}

/**
 * Returns the arguments that run a selection of a phase's files, or undefined if there is nothing to run.
 * @param {Phase} phase @param {import('../phases.mjs').Selection} selection
 */
async function selectArgs(phase, selection) {
  const isEverything = selection.only === undefined && selection.except.length === 0
  if (isEverything) return phase.args
  if (phase.select) return phase.select(selection)
  return selection.except.includes(WHOLE_CHECK) ? undefined : phase.args
}
