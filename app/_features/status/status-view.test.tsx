import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import type { PublicStatus } from '@/app/_schemas'
import { AS_OF_MS, signedStatus } from './status.fixture'
import { StatusView } from './status-view'

async function render(afterMs: number, isUnreachable = false, change: Partial<PublicStatus> = {}) {
  const { status } = await signedStatus('substrate')
  return renderToStaticMarkup(
    <StatusView slug="a" status={{ ...status, ...change }} nowMs={AS_OF_MS + afterMs} isUnreachable={isUnreachable}>
      {null}
    </StatusView>,
  )
}

test('a fresh reply is green, and names its operators and its collection', async () => {
  const html = await render(29_999)
  for (const text of ['Healthy', 'text-ok', 'Operator 4', 'Collection']) expect(html).toContain(text)
  expect(html).not.toContain('Simulated')
})

test.each([
  ['the value has become stale since', 30_000, false, 'Stale'],
  ['it has expired', 90_001, false, 'Unknown'],
  ['the browser’s clock is far behind', -90_001, false, 'Unknown'],
  ['the server no longer responds', 0, true, 'Unknown'],
])('a reply that was healthy is not green if %s', async (_, afterMs, isUnreachable, label) => {
  const html = await render(afterMs, isUnreachable)
  expect(html).toContain(label)
  expect(html).not.toMatch(/Healthy|text-ok|bg-ok/)
})

test.each([
  ['none', 'Waiting for first run'],
  ['failed', 'Last run failed'],
] as const)('a fresh value is not green if the last outcome is “%s”', async (lastOutcome, label) => {
  const html = await render(0, false, { lastOutcome })
  expect(html).toContain(label)
  expect(html).not.toMatch(/Healthy|text-ok|bg-ok/)
})

test('a value that is older than its heartbeat is explained by a break in the schedule', async () => {
  const { feed } = await signedStatus()
  const feeds = [{ ...feed, resumesAtMs: AS_OF_MS + 86_400_000, staleAtMs: AS_OF_MS + 86_460_000 }]
  expect(await render(5_000, false, { feeds })).not.toContain('on a break')
  expect(await render(60_000, false, { feeds })).toMatch(/Healthy.*The next write is due at .*2027-01-16 08:00:00 UTC/)
})

test('a feed whose sources are closed says until when, and is not called up to date', async () => {
  const { status } = await signedStatus('substrate')
  const availability = { state: 'closed', message: 'Closed until Mon 09:30.', opensAtMs: AS_OF_MS + 1 }
  const html = await render(0, false, { feeds: status.feeds.map((feed) => ({ ...feed, availability })) })
  expect(html).toContain(availability.message)
  expect(html).not.toContain('up to date')
})
