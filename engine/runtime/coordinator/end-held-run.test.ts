import { expect, test } from 'vitest'
import { judgeHeldVersionRun } from './end-held-run'

test('a scheduled run is skipped without an item, because the next one reads its sources again', () => {
  const { end, why, change } = judgeHeldVersionRun({ status: 'due', kind: 'schedule' }, false, 7)
  expect([end, change]).toEqual(['skipped', {}])
  expect(why.remedy).not.toContain('again')
})

test('a price move that would have led to a call becomes an open item', () => {
  const { change } = judgeHeldVersionRun({ status: 'due', kind: 'schedule' }, true, 7)
  expect(change.openItems).toMatchObject([{ kind: 'trigger', cause: 'bricks_held', remedy: expect.stringContaining('submitted again') }])
})

test('a message that was being observed must be sent again', () => {
  const { end, why } = judgeHeldVersionRun({ status: 'observing', kind: 'message' }, false, 7)
  expect([end, why.remedy]).toEqual(['refused', expect.stringContaining('submitted again')])
})

test('a run that may have signatures fails, so that its reports are followed and its state is adopted', () => {
  const { end, why, change } = judgeHeldVersionRun({ status: 'attesting', kind: 'message' }, false, 7)
  expect([end, change, why.remedy]).toEqual(['failed', { wakeMs: 7 }, expect.stringContaining('check its receivers')])
})
