import { execFileSync } from 'node:child_process'
import { expect, onTestFinished, test, vi } from 'vitest'
import { ask } from '../../host/backup/backup.fixture'
import { deployGraph, feedGraph, openInstallation, pressRun, readerOf, untilEnded } from './installation.fixture'
import { seedTestFile } from './seed.fixture'

async function drawWith(seed: string) {
  vi.stubEnv('PHAT_TEST_SEED', seed)
  seedTestFile('a.test.ts')
  const installation = await openInstallation()
  try {
    await installation.engine.start()
    const deployment = await deployGraph(installation, feedGraph(installation.source.origin), 4)
    const { run } = await untilEnded(installation.engine, await pressRun(installation, deployment))
    expect(run.status, run.reason).toBe('settled')
    return run.prepared?.committee.members.map(({ address }) => address)
  } finally {
    await installation.close()
  }
}

test('the same seed draws the same committee, and another seed a different one', async () => {
  const first = await drawWith('1')
  expect(await drawWith('2')).not.toEqual(first)
  expect(await drawWith('1')).toEqual(first)
})

test('the database, the chain and child processes share the seeded clock', async () => {
  const fromMs = Date.now() - 1_000
  const installation = await openInstallation()
  onTestFinished(installation.close)
  const [{ clock_ms }] = await ask(installation.settings.databaseUrl, 'select clock_ms()')
  const { timestamp } = await readerOf(installation).getBlock()
  const child = execFileSync(process.execPath, ['--print', 'String(new Date().getTime())'], { encoding: 'utf8' })
  expect([clock_ms, timestamp * 1_000n, child].map(Number).filter((ms) => !(ms >= fromMs && ms <= Date.now()))).toEqual([])
})
