import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test, vi } from 'vitest'
import { mountHook, setIsPhone } from '@/app/_client/browser.fixture'
import type { UsageRow } from '@/app/_schemas'
import { figuresOf } from './figures'
import { UsageTable } from './usage-table'

const row: UsageRow = {
  owner: '5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY',
  deployment: null,
  health: null,
  deployments: 3,
  running: 2,
  runs: 1200,
  failed: 4,
  workerMs: 60_000,
  bytes: 2048,
  stakePha: 50,
  gas: {},
}

async function render(isPhone: boolean, shown = row, sums = shown): Promise<string> {
  setIsPhone(isPhone)
  const handlers = { onSort: vi.fn(), onOwner: vi.fn(), onAction: vi.fn() }
  const table = await mountHook(() =>
    UsageTable({ rows: [shown], figures: figuresOf(sums, []), sorting: { sort: 'runs', order: 'desc' }, ...handlers }),
  )
  return renderToStaticMarkup(table.current)
}

test('a wide screen has a column for each figure', async () => {
  const html = await render(false)
  expect(html.match(/<th /g)).toHaveLength(7)
  expect(html).not.toContain('Sort by')
})

test('a phone has one column with every figure, and can still sort', async () => {
  const html = await render(true)
  expect(html.match(/<th /g)).toHaveLength(1)
  expect(html).toMatch(/Sort by.*Sort in ascending order.*Running.*2 of 3.*Runs.*1,200.*Failed or refused.*Worker time.*Storage.*Stake/)
})

test('a chain on which a row spent nothing has a dash, and is left out on a phone', async () => {
  const spender = { ...row, gas: { 'eip155:1': '1500000000000000000' } }
  const sums = { ...row, gas: { ...spender.gas, 'eip155:2': '7' } }
  expect(await render(false, spender, sums)).toMatch(/>1\.5<\/td><td[^>]*>–</)
  const [, list] = (await render(true, spender, sums)).split('<dl')
  expect(list).toContain('Gas on eip155:1')
  expect(list).not.toContain('Gas on eip155:2')
})
