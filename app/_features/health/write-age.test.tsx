import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test, vi } from 'vitest'
import { mountHook } from '@/app/_client/browser.fixture'
import { WriteAge } from '../deployments/write-age'

const HOUR = 3_600_000

async function render(writeDueMs: number, staleSinceMs: number | null) {
  vi.spyOn(Date, 'now').mockReturnValue(12 * HOUR)
  const health = { state: 'healthy', problem: null, lastWriteMs: 0, heartbeatMs: HOUR, writeDueMs, staleSinceMs } as const
  const age = await mountHook(() => WriteAge({ health }))
  return renderToStaticMarkup(age.current)
}

test('during a break in the schedule, the bar runs to the next write', async () => {
  const html = await render(48 * HOUR, null)
  for (const text of ['next in 1\u00a0d', 'width:25%']) expect(html).toContain(text)
  expect(html).not.toContain('warn')
})

test('an overdue write fills the bar', async () => expect(await render(HOUR, HOUR)).toMatch(/ \/ 1\u00a0h.*bg-warn-fill.*width:100%/))
