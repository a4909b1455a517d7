import { findNewerPatch } from './newer-patch.mjs'

/** @typedef {{ status: number | null, stdout: string | null, error?: Error | undefined }} NpmOutput How a command of npm with `--json` ended. */
/** @typedef {{ outcome: 'passed' | 'failed' | 'unchecked', message: string }} AuditResult */

/** Returns what npm printed as JSON, or undefined if it printed anything else. @param {NpmOutput} output */
function readJson({ stdout }) {
  try {
    return JSON.parse(stdout ?? '')
  } catch {
    return undefined
  }
}

/** Returns npm's own reason for a failure. @param {NpmOutput} output */
function describeFailure(output) {
  const json = readJson(output)
  const reason = output.error?.message || json?.error?.summary || json?.message || `exit code ${output.status}`
  return String(reason).split('\n')[0]
}

/** @param {string} message @returns {AuditResult} */
const unchecked = (message) => ({ outcome: 'unchecked', message })

/**
 * Judges a pinned package by the output of `npm view NAME versions --json`.
 * @param {string} name @param {string} pinned @param {NpmOutput} output @returns {AuditResult}
 */
export function judgeVersions(name, pinned, output) {
  const notChecked = `${name} ${pinned} was not checked, because`
  if (output.status !== 0) return unchecked(`${notChecked} the request to the registry failed (${describeFailure(output)}).`)
  const json = readJson(output)
  // npm prints a list of one version as a string.
  const published = typeof json === 'string' ? [json] : json
  if (!Array.isArray(published) || published.length === 0) return unchecked(`${notChecked} the registry returned no list of versions.`)
  const newer = findNewerPatch(name, pinned, published)
  if (!published.includes(pinned))
    return unchecked(`${notChecked} the registry's list lacks that version. The list is out of date, or the version was withdrawn.`)
  if (newer) return { outcome: 'failed', message: `${name} ${pinned} is outdated. Pin ${newer} in package.json.` }
  return { outcome: 'passed', message: `${name} ${pinned} is the newest release of its major version.` }
}

/**
 * Judges the output of `npm audit --json`. Its exit code is 1 both for an advisory and for a failure, so the report decides.
 * @param {NpmOutput} output @returns {AuditResult}
 */
export function judgeAdvisories(output) {
  const { vulnerabilities, metadata } = readJson(output) ?? {}
  const affected = Object.entries(vulnerabilities ?? {}).map(([name, { severity }]) => `${name} (${severity})`)
  if (affected.length > 0)
    return {
      outcome: 'failed',
      message: `These packages have advisories: ${affected.join(', ')}. Run \`npm audit --include=dev\` for details.`,
    }
  const hasReport = output.status === 0 && metadata?.vulnerabilities?.total === 0
  if (hasReport) return { outcome: 'passed', message: 'No dependency has a known advisory.' }
  return unchecked(`Advisories were not checked, because \`npm audit\` gave no report (${describeFailure(output)}).`)
}
