import { mkdirSync, renameSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { readReport } from '../read-report.mjs'

/**
 * @typedef {import('../count.mjs').Count} Count
 * @typedef {{ file: string, count: Count }} FileResult the result of one test file, or of a check, whose `file` is empty
 * @typedef {Record<string, { fingerprint: string, count: Count }>} PhaseResults the newest result of each file
 */

/** A file whose tests were all skipped may lack something that has been installed since. @param {Count} count */
const isPass = ({ passed, failed }) => passed > 0 && failed === 0

/** Opens the record of each test file's newest result, by phase. A missing or damaged record is empty. @param {string} ledgerFile */
export function openLedger(ledgerFile) {
  /** @type {Record<string, PhaseResults>} */
  const phases = readReport(ledgerFile) ?? {}
  const entriesOf = (/** @type {string} */ phase) => Object.entries(phases[phase] ?? {})

  function save() {
    mkdirSync(path.dirname(ledgerFile), { recursive: true })
    // The rename is atomic, so a run that is killed leaves the previous record.
    writeFileSync(`${ledgerFile}.new`, JSON.stringify(phases))
    renameSync(`${ledgerFile}.new`, ledgerFile)
  }

  return {
    /** The files that have passed under these conditions. @param {string} phase @param {string} fingerprint @returns {FileResult[]} */
    passes: (phase, fingerprint) =>
      entriesOf(phase)
        .filter(([, result]) => result.fingerprint === fingerprint && isPass(result.count))
        .map(([file, { count }]) => ({ file, count })),
    /** The files that failed when they last ran, under any conditions. @param {string} phase */
    failures: (phase) => entriesOf(phase).flatMap(([file, { count }]) => (count.failed > 0 ? [file] : [])),
    /** A later result replaces an earlier one. @param {string} phase @param {string} fingerprint @param {FileResult[]} results */
    record(phase, fingerprint, results) {
      const recorded = Object.fromEntries(results.map(({ file, count }) => [file, { fingerprint, count }]))
      phases[phase] = { ...phases[phase], ...recorded }
      save()
    },
    /** @param {string} phase @param {string[]} files */
    forget(phase, files) {
      for (const file of files) delete phases[phase]?.[file]
      save()
    },
  }
}
