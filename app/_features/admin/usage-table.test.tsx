import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test, vi } from 'vitest'
import type { UsageRow } from '@/app/_schemas'
import * as media from '@/app/_ui/use-media-query'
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

function render(isPhone: boolean): string {
  vi.spyOn(media, 'useIsPhone').mockReturnValue(isPhone)
  const handlers = { onSort: vi.fn(), onOwner: vi.fn(), onAction: vi.fn() }
  return renderToStaticMarkup(
    <UsageTable rows={[row]} figures={figuresOf(row, [])} sorting={{ sort: 'runs', order: 'desc' }} {...handlers} />,
  )
}

test('a wide screen has a column for each figure', () => {
  expect(render(false).match(/<th /g)).toHaveLength(7)
  expect(render(false)).not.toContain('Sort by')
})

test('a phone has one column with every figure, and can still sort', () => {
  const html = render(true)
  expect(html.match(/<th /g)).toHaveLength(1)
  expect(html).toMatch(/Sort by.*Sort in ascending order.*Running.*2 of 3.*Runs.*1,200.*Failed or refused.*Worker time.*Storage.*Stake/)
})
