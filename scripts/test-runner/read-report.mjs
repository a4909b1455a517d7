import { readFileSync } from 'node:fs'

/** Reads the JSON report of Vitest or Playwright. A runner that crashed leaves none, which gives `undefined`. @param {string} file */
export function readReport(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'))
  } catch {
    return undefined
  }
}
