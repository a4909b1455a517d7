import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import type { Retention } from '@/app/_schemas'
import { TooltipProvider } from '@/app/_ui/overlays/tooltip'
import { readLimit } from './read-limit'
import { Storage } from './storage-card'
import { settingsTexts } from './texts'

const retention: Retention = {
  rule: { days: 30, runs: null },
  fixed: false,
  storage: {
    databaseBytes: 16_200_000_000,
    detailBytes: 14_000_000_000,
    detailRows: 4_300_000,
    runs: 129_600,
    monthBytes: 14_300_000_000,
    clears: { runs: 12_800, bytes: 1_400_000_000 },
  },
}
const render = (change: Partial<Retention> = {}) =>
  renderToStaticMarkup(
    <TooltipProvider>
      <Storage retention={{ ...retention, ...change }} onSaved={() => {}} />
    </TooltipProvider>,
  ).replaceAll('\u00a0', ' ')

test('the card shows how large the database is, what a month adds, and what is cleared next', () => {
  const html = render()
  for (const text of [
    '16 GB',
    '14 GB, 4,300,000 rows',
    '129,600',
    'about 14 GB',
    '12,800 runs, about 1.4 GB',
    'value="30"',
    settingsTexts.storage.hint,
  ])
    expect(html).toContain(text)
})

test('a rule that a variable sets is shown and cannot be changed', () => {
  const html = render({ fixed: true, rule: { days: 30, runs: 1000, deleteAfterDays: 90 } })
  expect(html).toContain('deleted after 90 days')
  expect(html).toContain('30 days')
  expect(html).toContain('1,000')
  expect(html).toContain('PHAT_KEEP_DETAILS')
  expect(html).not.toContain('<input')
})

test('an installation without limits says that everything is kept', () => {
  expect(render({ fixed: true, rule: { days: null, runs: null } })).toContain(settingsTexts.storage.rule({ days: null, runs: null }))
})

test('a limit is a whole number within its bounds, or none', () => {
  const bounds = { least: 2, most: 99 }
  expect(['', ' 30 ', '1', '100', '2.5', '1e1', '-3'].map((text) => readLimit(text, bounds))).toEqual([
    null,
    30,
    undefined,
    undefined,
    undefined,
    undefined,
    undefined,
  ])
})
