// The reporters of Vitest and Playwright print a line for each finished file, because their JSON reports exist only after a whole run.
import path from 'node:path'

/** @param {string} file @param {import('../count.mjs').Count} count */
export const formatResultLine = (file, count) =>
  `FILE RESULT ${JSON.stringify({ file: path.relative(process.cwd(), file).replaceAll(path.sep, '/'), count })}`

/** Reads the complete result lines in a runner's output. @param {string} output @returns {import('./ledger.mjs').FileResult[]} */
export const readResultLines = (output) =>
  [...output.matchAll(/FILE RESULT (\{"file":.+\}\})\r?\n/g)].map(([, json = '']) => JSON.parse(json))

/** The line for an error that belongs to no test, such as a failed teardown or an unhandled rejection. */
export const RUN_ERROR_LINE = 'FILE RESULT none, because the run itself had an error'
