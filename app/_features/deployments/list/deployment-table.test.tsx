import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { mountHook, setIsPhone } from '@/app/_client/browser.fixture'
import { deploymentSummarySchema } from '@/app/_schemas'
import { DeploymentTable } from './deployment-table'

const hash = (digit: string) => `0x${digit.repeat(64)}`
const run = {
  id: hash('a'),
  number: 2,
  deploymentId: hash('d'),
  deploymentName: 'Feed',
  version: 1,
  status: 'skipped',
  reason: 'moved too little',
  amount: '3438.04',
  dueMs: 2,
  createdMs: 2,
  endedMs: 3,
  lastSeq: 4,
}
const health = { state: 'healthy', problem: null, lastWriteMs: null, heartbeatMs: null, staleSinceMs: null }
const deployment = (change: object) =>
  deploymentSummarySchema.parse({
    operatorStop: null,
    gasSpent: [],
    health,
    id: hash('d'),
    name: 'Feed',
    status: 'running',
    owner: `0x${'1'.repeat(40)}`,
    workflowId: null,
    version: 1,
    bundleId: `bafkrei${'a'.repeat(52)}`,
    stakePha: 1000,
    committee: { n: 7, f: 2, q: 5 },
    chains: ['eip155:31337'],
    createdMs: 1,
    updatedMs: 1,
    nextDueMs: null,
    runs: 2,
    lastRun: run,
    feedValue: null,
    failing: null,
    outdatedBricks: [],
    ...change,
  })
const show = (change: object) => renderToStaticMarkup(<DeploymentTable deployments={[deployment(change)]} chains={[]} />)

it('shows what the feed reads, and not what a skipped run saw', () => {
  const html = show({ feedValue: { runId: hash('b'), atMs: 1, amount: '3441.31000000' } })
  expect(html).toContain('>3,441.31<')
  expect(html).not.toContain('3,438.04')
  expect(show({})).not.toContain('3,438.04')
})

it('marks a deployment that runs outdated bricks, with the warning', () => {
  const round = { node: 'round', brick: 'round', title: 'Round', version: 1, newestVersion: 2, message: 'It keeps 2 digits.' }
  expect(show({ outdatedBricks: [round] })).toMatch(/Round: It keeps 2 digits\..*1 outdated brick/)
  expect(show({})).not.toContain('outdated')
})

it('shows what the last run wrote where there is no feed', () => {
  expect(show({ lastRun: { ...run, status: 'settled' } })).toContain('3,438.04')
})

it('shows the result of a run that waits for finality', () => {
  expect(show({ lastRun: { ...run, status: 'settling', reason: '', result: '3,438.04 written' } })).toContain('3,438.04 written')
})

it('shows no value of a run that agreed on several, because it may be another feed’s', () => {
  expect(show({ lastRun: { ...run, status: 'settled', agreedValues: 20 } })).not.toContain('3,438.04')
})

it('shows a running deployment’s health with its problem, heartbeat and gas', () => {
  const problem = { cause: 'write_overdue', message: 'The next write is overdue.', sinceMs: 1 }
  const html = show({
    health: { state: 'late', problem, lastWriteMs: 1, heartbeatMs: 5_400_000, staleSinceMs: 1 },
    gasSpent: [{ chain: 'eip155:31337', todayWei: '0', last30DaysWei: '2410000000000000' }],
  })
  for (const text of ['Late', problem.message, '90\u00a0min', '0.00241']) expect(html).toContain(text)
  expect(html).not.toContain('Running')
})

it('labels each number on a phone', async () => {
  setIsPhone(true)
  const row = deployment({
    feedValue: { runId: hash('b'), atMs: 1, amount: '62' },
    health: { ...health, lastWriteMs: 1, heartbeatMs: 3_600_000 },
    gasSpent: [{ chain: 'eip155:31337', todayWei: '0', last30DaysWei: '2410000000000000' }],
  })
  const table = await mountHook(() => DeploymentTable({ deployments: [row], chains: [] }))
  const text = renderToStaticMarkup(table.current).replace(/<[^>]+>/g, '')
  expect(text).toMatch(/Last value62Last write \/ heartbeat.* ago.*Gas, 30 days0\.00241/)
})
