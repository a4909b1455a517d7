import type { Hex } from 'viem'
import { assert, expect, onTestFinished, test } from 'vitest'
import { createStore } from '../../adapters/prisma/store'
import { openVault, recordRestore } from '../../adapters/vault'
import { ask, backUpTo, fingerprint, plainDatabase, restoreFrom, scratch } from '../../host/backup/backup.fixture'
import { epochMs } from '../../protocol/schedule/due'
import { chainOf } from '../deps'
import { openCoordinator, type TestCoordinator } from '../member/coordinator.fixture'
import { deployMinutely, drawnRun, observeRun, prepareRun, settleRun } from '../member/drive.fixture'
import { openAccount } from '../relayer/open-account'
import { bundleOf, feedGraph, termsOf } from '../testing/installation.fixture'
import { ensureTargetReady } from './ensure-target'
import { drawnSetOf } from './handover'
import { findLostSet, readLostSet } from './lost-sets'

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
  const { clock } = original.deps
  const [ran, neverRan] = [await deployMinutely(original, 4), await deployMinutely(original, 4)]
  await settleOne(original, ran)
  const at = scratch()
  const { url } = await plainDatabase()
  await backUpTo(at('file'), { PHAT_DIR: phatDir, DATABASE_URL: databaseUrl })
  await restoreFrom(at('file'), { PHAT_DIR: at('new'), DATABASE_URL: url })
  // The original has recorded its backup, and the copy its restore.
  for (const one of [url, databaseUrl]) await ask(one, 'update instance set backup_ms = null, restore = null')
  // A restore also skips the owners’ nonces.
  await ask(url, 'update owner set min_nonce = default')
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
    recordRestore(phatDir, { fromMs: backedUpMs, toMs: restoredMs, terms: {} })
    return {
      ...original,
      deps: { ...original.deps, store, gaps: openVault(phatDir).gaps, workers: { ...original.restart(), stop: async () => {} } },
    }
  }
  await expect(prepareRun(restoredAt(backedUpMs), ran)).rejects.toThrow(/Another copy of this installation/)

  await original.pass(60_000)
  const copy = restoredAt(clock.nowMs())
  await openAccount(copy.deps, chainOf(copy.deps, copy.deps.homeChain))
  const chain = chainOf(copy.deps, copy.deps.homeChain)
  const place = { chain: chain.settings.id, anchor: chain.settings.anchor.toLowerCase() as Hex, deploymentId: ran, version: 3 }
  const readFrom = (change: (call: string) => Hex | null) =>
    readLostSet(copy.deps, { ...chain, callThatLogged: async (log) => change(String(await chain.callThatLogged(log))) }, place)
  expect((await readFrom((call) => `0x12345678${'00'.repeat(85)}${call.slice(2)}00`)).members).toHaveLength(4)
  await expect(readFrom(() => `0x12345678${ran.slice(2)}`)).rejects.toThrow(/recovery by the registrars/)
  await expect(readFrom(() => null)).rejects.toMatchObject({ remedy: expect.stringContaining('keeps the logs') })

  // The copy has given a number to other workers than the original has.
  const other = { deploymentId: neverRan, epoch: 1, members: [{ index: 0, address: place.anchor }] }
  await store.ensureSignerSets(other, [place], clock.nowMs())
  const drawn = await drawnRun(copy.deps, await prepareRun(copy, neverRan))
  const target = drawn.run.prepared.targets.write?.[0]
  assert(target)
  await expect(ensureTargetReady(copy.deps, drawn, 'write', { ...target, setVersion: 1 })).rejects.toMatchObject({ code: 'original_runs' })

  expect(await settleOne(copy, ran)).toBe(4)
  expect(await settleOne(copy, neverRan)).toBe(2)
  await copy.pass(epochMs)
  expect(await settleOne(copy, ran)).toBe(5)
})

test('a restore excuses no set from before its backup, and no terms older than the backup’s', { timeout: 240_000 }, async () => {
  const original = await openCoordinator()
  onTestFinished(original.close)
  const { deps, installation } = original
  const { engine, owner, settings, source } = installation
  const id = await deployMinutely(original, 4)
  await settleOne(original, id)
  await original.pass(epochMs)
  const { deployment, run } = await drawnRun(deps, await prepareRun(original, id))
  const target = run.prepared.targets.write?.[0]
  assert(target)
  const place = { chain: target.chain, anchor: target.anchor, deploymentId: id }
  const [first, second] = await deps.store.signerSets({ ...place, upTo: 2 })
  assert(first?.members[0] && second)
  const { set: next } = await drawnSetOf(deps, deployment, second)
  const task = { ...place, deployment, next, outgoing: { version: 1, members: first.members }, worker: first.members[0] }

  const bundle = bundleOf(feedGraph(source.origin))
  const signed = owner.upgrade(id, termsOf(bundle, 7))
  await engine.deploy({ signed, bundleText: bundle.text, name: 'Seven' })
  const at = scratch()
  await backUpTo(at('file'), { PHAT_DIR: settings.phatDir, DATABASE_URL: settings.databaseUrl })
  await restoreFrom(at('file'), { PHAT_DIR: at('new'), DATABASE_URL: (await plainDatabase()).url })
  const terms = openVault(at('new')).gaps?.[0]?.terms ?? {}
  expect(terms).toEqual({ [id]: signed.act.nonce })

  const toMs = deps.clock.nowMs()
  recordRestore(settings.phatDir, { fromMs: toMs - 3_600_000, toMs, terms })
  await expect(original.restart().signSet(task)).rejects.toThrow(/no restore has lost/)
  recordRestore(settings.phatDir, { fromMs: toMs - 2 * epochMs, toMs, terms })
  await expect(original.restart().signSet(task)).rejects.toThrow(/older than the backup’s/)
  await ask(settings.databaseUrl, 'delete from signer_set')
  const restored = { ...deps, gaps: openVault(settings.phatDir).gaps }
  await expect(findLostSet(restored, place, next.signedAct.act.nonce)).rejects.toThrow(/replaced this run’s terms/)
  expect(await findLostSet(restored, place, signed.act.nonce)).toMatchObject({ version: 1 })
})
