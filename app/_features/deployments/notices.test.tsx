import { expect, test } from 'vitest'
import type { DeploymentStatistics } from '@/app/_schemas'
import { deploymentWith, render, runWith } from './deployment.fixture'
import { Notices } from './notices'
import { earlierFailure, sourcesBehind } from './notices/explain-failure'

const STATUS = 'fetch: rain.example answered 500 (7 of 7 workers).'
const NONSENSE = 'select: Nothing matches “mm” (7 of 7 workers).'
const lastRunId = runWith(3, 'refused').id
const lastFailure = { runs: 1, sinceMs: 0, code: 'agreement_shortfall', reason: NONSENSE, remedy: 'Compare the path.', lastRunId }
const wire = (from: string, to: string) => ({ from: { node: from }, to: { node: to } })
const graph = { wires: [wire('fetch', 'select'), wire('select', 'median'), wire('other', 'median')] }
const sources = [
  { node: 'fetch', name: 'rain.example', path: '/today' },
  { node: 'other', name: 'sun.example' },
] as DeploymentStatistics['sources']['list']
const show = (part: Parameters<typeof deploymentWith>[0]) =>
  render(<Notices deployment={deploymentWith({ graph, ...part })} chains={[]} sources={sources} />)

test('one failed run is explained with its source, its cause, the next step and a link', () => {
  const html = show({ lastFailure })
  expect(html).toMatch(
    new RegExp(`The last run did not succeed.*rain.example/today.*Nothing matches.*Compare the path.*/runs/${lastRunId}`),
  )
  expect(html).not.toContain('sun.example')
  expect(show({ lastFailure: { ...lastFailure, runs: 1_440 } })).toContain('The last 1,440 runs did not succeed')
  expect(show({})).toBe('')
  expect(show({ status: 'closed', lastFailure })).not.toContain('The last run')
})

test('no source is named for a failure that names no brick, and each is named for several bricks', () => {
  expect(sourcesBehind('The call reverted: “fetch: locked”.', graph, sources)).toEqual([])
  expect(sourcesBehind(`${NONSENSE} other: It timed out (7 of 7 workers).`, graph, sources)).toEqual(sources)
})

test('an earlier cause is found only within the streak, whatever the number of workers', () => {
  const runs = [
    runWith(4, 'observing'),
    runWith(3, 'refused', NONSENSE),
    runWith(2, 'refused', NONSENSE.replace('7 of', '5 of')),
    runWith(1, 'refused', STATUS),
  ]
  expect(earlierFailure(runs, { runs: 3, lastRunId })?.reason).toBe(STATUS)
  expect(earlierFailure(runs, { runs: 2, lastRunId })).toBeUndefined()
  expect(earlierFailure([], { runs: 3, lastRunId })).toBeUndefined()
})

test('bad health is explained once, and a failed run does not hide a stale feed', () => {
  const problem = { cause: 'runs_failing', message: 'Two runs in a row failed.', sinceMs: 0 }
  const health = { state: 'failing', problem }
  expect(show({ health })).toContain(problem.message)
  expect(show({ health, lastFailure })).not.toContain(problem.message)
  const stale = { subject: '', code: 'feed_stopped', text: '', remedy: '', mend: null, problem: null }
  expect(show({ lastFailure, notices: [stale] })).toContain('Feed is stale.')
})

test.each([null, { status: 'paused', reason: 'Too costly', atMs: 0 }])(
  'a paused deployment says that a resume may exceed its nodes’ limits (admin’s stop: %j)',
  (operatorStop) => {
    const runtimeWarnings = [{ code: 'node_request_limit', message: 'Nodes may reach their limit.', remedy: 'Run less often.' }]
    expect(show({ status: 'paused', operatorStop, runtimeWarnings })).toContain('Nodes may reach their limit. Run less often.')
  },
)

test('a pending handover is not hidden in a tab', () => {
  expect(show({ handovers: [{ state: 'pending' }] })).toMatch(/must keep running.*\?tab=settings/)
  expect(show({ handovers: [{ state: 'current' }] })).toBe('')
})

test('undeployed changes link to the upgrade, except for a viewer', () => {
  const workflow = { id: 'w1', revision: 2, ahead: true }
  expect(show({ workflow })).toContain('deploy=1')
  expect(show({ workflow, role: 'viewer' })).not.toContain('deploy=1')
})

test('a hold whose value is withheld gets the general health notice', () => {
  const problem = { cause: 'value_held', message: 'A value is held.', sinceMs: 0 }
  expect(show({ health: { ...deploymentWith({}).health, state: 'failing', problem } })).toContain('A value is held.')
})

test('both banners lead to the comparison of a source that failed, except for a viewer', () => {
  const source = { node: 'gold', reader: 'gold', entry: '<b>&', name: '<b>&' }
  const link = `run=${lastRunId}&amp;compare=gold&amp;source=%3Cb%3E%26`
  const notices = [{ subject: 'gold <b>&', code: 'source_gone', text: '', remedy: '', mend: null, problem: null }]
  const lost = { notices, health: { state: 'healthy', lostSources: [{ ...source, runId: lastRunId }] } }
  for (const part of [lost, { lastFailure, failedSources: [source] }]) {
    expect(show(part)).toContain(link)
    expect(show(part)).not.toContain('rain.example')
    expect(show({ ...part, role: 'viewer' })).not.toContain(link)
  }
})
