import { expect, onTestFinished, test, vi } from 'vitest'
import { command } from '@/engine/cli/commands/failovers'
import { database } from '../database'
import { member, root, serveTeam } from '../team/team.fixture'

const NOON_MS = Date.UTC(2027, 0, 5, 12)
const failoverAt = (minute: number) => ({ intactUntilMs: NOON_MS + minute * 60_000 - 20_000, noticedMs: NOON_MS + minute * 60_000 + 5_000 })

test('the health check reports failovers without changing its state, until an admin dismisses them by the API or the command line', async () => {
  const team = await serveTeam({ isRunning: false })
  onTestFinished(team.close)
  const [first, second] = [failoverAt(1), failoverAt(30)]
  const { state } = await root.does('getHealth')
  await database().instance.updateMany({ data: { failovers: [first, second] } })
  const problem = expect.stringContaining('between 2027-01-05 12:29 UTC and 2027-01-05 12:31 UTC. That is the last of 2 failovers.')
  expect(await root.does('getHealth')).toMatchObject({ state, failover: { state: 'down', problem } })

  const body = { noticedUntilMs: first.noticedMs }
  expect((await (await member('Eve', 'editor')).send('dismissFailovers', { body })).status).toBe(403)
  expect(await root.does('dismissFailovers', { body })).toMatchObject({ failovers: [second], restore: null })

  vi.stubEnv('DATABASE_URL', team.settings.databaseUrl).stubEnv('PHAT_DIR', team.settings.phatDir)
  const log = vi.spyOn(console, 'log').mockReturnValue()
  for (const args of [['--json'], ['--dismiss'], ['--dismiss']]) await command.run(args)
  expect(log.mock.calls.flat()).toEqual([
    JSON.stringify({ ok: true, failovers: [second] }),
    expect.stringMatching(/12:31 UTC.\nDismissed.$/),
    'No failover waits for an admin.',
  ])
  expect(await root.does('getHealth')).not.toHaveProperty('failover')
  expect(await database().auditEntry.count({ where: { action: 'dismissFailovers', who: 'The command line' } })).toBe(1)
})
