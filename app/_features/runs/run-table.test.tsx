import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { mountHook, setIsPhone } from '@/app/_client/browser.fixture'
import type { RunSummary } from '@/app/_schemas'
import { RunTable } from './run-table'

const run = (number: number, amount: string): RunSummary => ({
  id: `0x${String(number).repeat(64)}`,
  number,
  deploymentId: `0x${'d'.repeat(64)}`,
  deploymentName: 'Feed',
  version: 1,
  status: 'settled',
  reason: '',
  amount,
  dueMs: 1,
  createdMs: 1,
  endedMs: 2,
  lastSeq: 1,
})

it('gives the values of a deployment equal decimals', () => {
  const html = renderToStaticMarkup(<RunTable runs={[run(1, '3441.31'), run(2, '3438.046'), run(3, '3440')]} />)
  expect(html.match(/3,4\d\d[.\d]*/g)).toEqual(['3,441.310', '3,438.046', '3,440.000'])
})

it('has one column on a phone, with the deployment, state, reason and value', async () => {
  setIsPhone(true)
  const runs = [{ ...run(1, '3441.31'), reason: 'the heartbeat was due' }]
  const table = await mountHook(() => RunTable({ showDeployment: true, runs }))
  const html = renderToStaticMarkup(table.current)
  expect(html.match(/<td/g)).toHaveLength(1)
  expect(html).toMatch(/Run 1.*Feed.*Settled.*The heartbeat was due.*Value.*3,441\.31/)
})

it('says neither a written value on a phone nor a message’s recipient twice', async () => {
  setIsPhone(true)
  const runs = [
    { ...run(1, '3441.31'), result: '3,441.31 written' },
    { ...run(2, '1'), amount: undefined, result: 'Sent a message to example.com', reason: 'Sent to example.com.' },
  ]
  const table = await mountHook(() => RunTable({ runs }))
  expect(renderToStaticMarkup(table.current).match(/3,441\.31|example\.com/g)).toEqual(['3,441.31', 'example.com'])
})

it('says that a written value is not final while its run is settling', () => {
  const settling: RunSummary = { ...run(1, '5'), status: 'settling', result: '5 written', endedMs: null }
  expect(renderToStaticMarkup(<RunTable runs={[settling]} />)).toMatch(/5 written.*Not final yet/)
})

it('folds consecutive runs that had nothing to write into the newest of each deployment, and no other run', () => {
  const skipped = (number: number, deployment: string, isIdle = true): RunSummary => ({
    ...run(number, '1'),
    status: 'skipped',
    deploymentId: `0x${deployment.repeat(64)}`,
    ...(isIdle && { nothingToWrite: true }),
  })
  const runs = [skipped(9, 'a'), skipped(8, 'b'), skipped(7, 'a'), skipped(6, 'a'), skipped(5, 'a', false), skipped(4, 'a', false)]
  runs.push(skipped(3, 'a'), skipped(2, 'a'), run(1, '1'))
  const rowsOf = (isFiltered: boolean) =>
    renderToStaticMarkup(<RunTable runs={runs} isFiltered={isFiltered} />).match(/(?<=\/runs\/0x)\d|\d earlier runs?/g)
  expect(rowsOf(false)).toEqual(['9', '2 earlier runs', '8', '5', '4', '3', '1 earlier run', '1'])
  expect(rowsOf(true)).toEqual([...'987654321'])
})
