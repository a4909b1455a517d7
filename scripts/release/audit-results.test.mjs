import { expect, test } from 'vitest'
import { judgeAdvisories, judgeVersions } from './audit-results.mjs'

const printed = (json, status = 0) => ({ status, stdout: JSON.stringify(json) })
const reportOf = (vulnerabilities) => ({ vulnerabilities, metadata: { vulnerabilities: { total: Object.keys(vulnerabilities).length } } })

test.each([
  ['the newest release', printed(['16.4.5', '16.4.6', '17.0.0']), 'passed', 'is the newest release'],
  ['the only release', printed('16.4.6'), 'passed', 'is the newest release'],
  ['a newer minor version', printed(['16.4.6', '16.5.3']), 'failed', 'Pin 16.5.3'],
  ['a registry that is down', printed({ error: { summary: 'connect ECONNREFUSED\nat…' } }, 1), 'unchecked', '(connect ECONNREFUSED)'],
  ['npm that does not start', { status: null, stdout: null, error: new Error('spawn ENOMEM') }, 'unchecked', 'spawn ENOMEM'],
  ['no output', { status: 0, stdout: '' }, 'unchecked', 'no list of versions'],
  ['an empty list', printed([]), 'unchecked', 'no list of versions'],
  ['an object', printed({}), 'unchecked', 'no list of versions'],
  ['a list from before the pinned version', printed(['16.4.5']), 'unchecked', 'lacks that version'],
])('a pinned version is judged with %s', (_, output, outcome, words) => {
  expect(judgeVersions('next', '16.4.6', output)).toEqual({ outcome, message: expect.stringContaining(words) })
})

test.each([
  ['a clean report', printed(reportOf({})), 'passed', 'No dependency'],
  ['an advisory', printed(reportOf({ next: { severity: 'high' } }), 1), 'failed', 'next (high)'],
  ['an advisory below the configured audit level', printed(reportOf({ pg: { severity: 'low' } })), 'failed', 'pg (low)'],
  ['a registry without audits', printed({ message: '405 Method Not Allowed', error: { summary: '' } }, 1), 'unchecked', '405'],
  ['no output', { status: 0, stdout: '' }, 'unchecked', 'gave no report'],
])('advisories are judged with %s', (_, output, outcome, words) => {
  expect(judgeAdvisories(output)).toEqual({ outcome, message: expect.stringContaining(words) })
})
