import { json } from 'node:stream/consumers'
import type { Hex } from 'viem'
import { describe, expect, onTestFinished, test } from 'vitest'
import { startLoopback } from '@/engine/adapters/http/loopback.fixture'
import { openAt, type PendingWork, POLL } from './pending-work.fixture'
import { readReleased, recordingsWith } from './releases.fixture'

const HOUR_MS = 3_600_000

describe.each(recordingsWith('proposal.json'))('the alert about the open item of $name', ({ folder }) => {
  const { deployments, queued } = readReleased<PendingWork>(folder, 'expected.json')
  const id = deployments.find(({ is }) => is === 'items')?.id ?? '0x'
  // The recorded owners have no channel, so their alerts are unsent. From 0.6.0 on, the subject ends with the item’s cause.
  const markAsSent = `update notice set state = 'told', told_ms = next_ms where starts_with(subject, '(open items)')`

  test.each([
    ['is not sent again', markAsSent, 0],
    ['is sent once if it was unsent', '', 1],
  ])(
    '%s, and its recovery follows',
    async (_, beforeUpgrade, alerts) => {
      const messages: string[] = []
      const hook = await startLoopback(async (request, response) => {
        messages.push(JSON.stringify(await json(request)))
        response.end('{}')
      })
      const cleanUp: (() => unknown)[] = [hook.close]
      onTestFinished(async () => {
        for (const step of cleanUp) await step()
      })
      const defer = (step: () => unknown) => cleanUp.unshift(step)
      const { engine, clock, database } = await openAt(folder, queued.sinceMs + HOUR_MS, defer, [new URL(hook.origin).host], beforeUpgrade)
      const { rows } = await database.query<{ owner_key: Hex }>('select owner_key from deployment where id = $1', [id])
      await engine.putDestination(rows[0]?.owner_key ?? '0x', id, { channel: 'webhook', url: hook.origin })
      await engine.start()

      async function completeFullScan() {
        await database.query('update instance set first_scan_ms = 0')
        const readMark = () => clock.advance(10_000).then(() => database.query('select first_scan_ms as mark from instance'))
        await expect.poll(readMark, POLL).toMatchObject({ rows: [{ mark: null }] })
      }
      const count = (text: string) => messages.filter((message) => message.includes(text)).length
      const readMigration = () => database.query('select has_payments_to_migrate as pending from instance')
      await expect.poll(readMigration, POLL).toMatchObject({ rows: [{ pending: false }] })
      await completeFullScan()
      await completeFullScan()
      expect([count('Accepted work was not carried out'), count('Recovered')]).toEqual([alerts, 0])

      await database.query(`update open_item set closed_ms = opened_ms, closed_as = 'dismissed' where deployment_id = $1`, [id])
      await expect.poll(() => clock.advance(5_000).then(() => count('No item is open any more.')), POLL).toBe(1)
      expect(count('Accepted work was not carried out')).toBe(alerts)
    },
    240_000,
  )
})
