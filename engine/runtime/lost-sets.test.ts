import type { Hex } from 'viem'
import { expect, onTestFinished, test } from 'vitest'
import { createStore } from '../adapters/prisma/store'
import { noteRestore } from '../adapters/vault'
import { backUpTo, fingerprint, plainDatabase, restoreFrom, scratch } from '../backup/backup.fixture'
import { epochMs } from '../schedule/due'
import { openCoordinator, type TestCoordinator } from './member/coordinator.fixture'
import { deployMinutely, observeRun, prepareRun, settleRun } from './member/drive.fixture'
import { openAccount } from './open-account'
import { chainOf } from './world'

/** Settles a run; the number of the signer set that it had. */
async function settleOne(coordinator: TestCoordinator, deployment: Hex) {
  const id = await prepareRun(coordinator, deployment)
  await observeRun(coordinator, id)
  const run = await settleRun(coordinator, id)
  expect(run.status, run.reason).toBe('settled')
  return run.prepared?.targets.write?.[0]?.setVersion
}

test('a restored installation settles on a chain that has gone on for two days since its backup', { timeout: 240_000 }, async () => {
  const original = await openCoordinator()
  onTestFinished(original.close)
  const { phatDir, databaseUrl } = original.installation.settings
  const { clock } = original.world
  const [ran, neverRan] = [await deployMinutely(original, 4), await deployMinutely(original, 4)]
  await settleOne(original, ran)
  const at = scratch()
  const { url } = await plainDatabase()
  await backUpTo(at('file'), { PHAT_DIR: phatDir, DATABASE_URL: databaseUrl })
  await restoreFrom(at('file'), { PHAT_DIR: at('new'), DATABASE_URL: url })
  expect(await fingerprint(url)).toEqual(await fingerprint(databaseUrl))
  const backedUpMs = clock.nowMs()
  for (let day = 0; day < 2; day++) {
    await original.pass(epochMs)
    await settleOne(original, ran)
  }
  await settleOne(original, neverRan)

  const store = createStore(url)
  onTestFinished(() => store.close())
  const restoredAt = (restoredMs: number): TestCoordinator => {
    noteRestore(phatDir, restoredMs)
    return { ...original, world: { ...original.world, store, restoredMs, workers: { ...original.restart(), stop: async () => {} } } }
  }
  await expect(prepareRun(restoredAt(backedUpMs), ran)).rejects.toThrow(/Another copy of this installation/)

  await original.pass(60_000)
  const copy = restoredAt(clock.nowMs())
  await openAccount(copy.world, chainOf(copy.world, copy.world.homeChain))
  expect(await settleOne(copy, ran)).toBe(4)
  expect(await settleOne(copy, neverRan)).toBe(2)
  await copy.pass(epochMs)
  expect(await settleOne(copy, ran)).toBe(5)
})
