import { setTimeout as sleep } from 'node:timers/promises'
import type { Hex } from 'viem'
import { afterEach, expect, test } from 'vitest'
import { connect } from '../../adapters/prisma/connect'
import { type Claims, createStore, type Store } from '../../adapters/prisma/store'
import { openVault } from '../../adapters/vault'
import type { DispatchSession } from '../../interfaces'
import { DISPATCHERS, settingsFor } from '../testing/dispatchers.fixture'
import { startEngineInProcess } from '../testing/in-process-workers.fixture'
import { deployGraph, feedGraph, type Installation, openInstallation, pressRun, untilEnded } from '../testing/installation.fixture'
import { openTestEngine } from '../testing/test-engine.fixture'

let installation: Installation | undefined
afterEach(async () => {
  await installation?.close()
  installation = undefined
})

async function untilBegun(databaseUrl: string, count: number) {
  const client = await connect(databaseUrl)
  while (((await client.query(`select from run where status <> 'due'`)).rowCount ?? 0) < count) await sleep(50)
  await client.end()
}

test.each(DISPATCHERS)(
  'an engine with more to do than it can gives stakes of 5 : 3 : 2 their part of the workers (%s)',
  { timeout: 600_000 },
  async (dispatcher) => {
    // Every run costs its worker as much, so that runs count as time: what a busy machine makes of single ones says nothing.
    // Temporal takes longer to fill an engine, and the first runs must last until it has.
    const lagMs = dispatcher === 'Temporal' ? 5_000 : 500
    installation = await openInstallation({ ...(await settingsFor(dispatcher)), faults: { lag: 1 }, lagMs })
    const opened = installation
    const { engine, source, settings } = opened
    // So that all can be asked for before the engine begins.
    const vault = openVault(settings.phatDir)
    const store = createStore(settings.databaseUrl, { connections: 1 })
    await store.saveInstance({ id: vault.instance, rosterSeed: vault.rosterSeed, rosterSize: vault.rosterSize }, Date.now())
    await store.close()
    const ids: Hex[] = []
    // More than an engine holds at once, so that however slow the machine is, some wait.
    const asked = [240, 150, 110]
    for (const stakePha of [500, 300, 200]) ids.push(await deployGraph(opened, feedGraph(source.origin), 1, { stakePha }))
    for (const [at, id] of ids.entries()) await Promise.all(Array.from({ length: asked[at] ?? 0 }, () => pressRun(opened, id)))
    const running = await engine.start()
    // By then it has taken as many as it works on side by side.
    while (source.asked.length === 0) await sleep(10)
    // Temporal’s order is approximate among the 64 tasks that wait there, so the sample must be larger than that.
    if (dispatcher === 'Temporal') await untilBegun(settings.databaseUrl, 176)
    // Those under way are taken to their end, and no other begins.
    await running.stop()

    const lists = await Promise.all(ids.map((deployment) => engine.listRuns({ deployment, limit: 1_000 })))
    const begun = lists.map((runs) => runs.filter(({ status }) => status !== 'due').length)
    expect(
      begun.every((count, at) => count > 0 && count < (asked[at] ?? 0)),
      `Each has work waiting: ${begun}`,
    ).toBe(true)
    const all = begun.reduce((sum, count) => sum + count, 0)
    for (const [at, percent] of [50, 30, 20].entries()) {
      expect((100 * (begun[at] ?? 0)) / all, `${begun}`).toBeGreaterThan(percent - 5)
      expect((100 * (begun[at] ?? 0)) / all, `${begun}`).toBeLessThan(percent + 5)
    }
  },
)

// That the queue shares out by what it is told here, whatever runs take, is held in fair-queue.slow.test.ts.
test.each(DISPATCHERS)('an engine charges a run with the time of all its members (%s)', { timeout: 240_000 }, async (dispatcher) => {
  installation = await openInstallation({ ...(await settingsFor(dispatcher)), faults: { lag: 4 }, lagMs: 300 })
  const charges: Parameters<Claims['leave']>[] = []
  const overheard = (store: Store): Store => ({
    ...store,
    async join() {
      const claims = await store.join()
      const leave: Claims['leave'] = (...charge) => {
        charges.push(charge)
        claims.leave(...charge)
      }
      return { ...claims, leave }
    },
    openDispatchSession(onFinished) {
      const session = store.openDispatchSession(onFinished)
      const pick: DispatchSession['pick'] = (limit, nowMs, skip, charged) => {
        for (const charge of charged) charges.push([charge.run, charge])
        return session.pick(limit, nowMs, skip, charged)
      }
      return { ...session, pick }
    },
  })
  const engine = openTestEngine(installation.settings, {
    run: (settings, cases, chains) => startEngineInProcess(settings, { ...cases, store: overheard(cases.store) }, chains),
  })
  try {
    const running = await engine.start()
    const deployment = await deployGraph(installation, feedGraph(installation.source.origin), 4)
    const beganMs = performance.now()
    const { run, events } = await untilEnded(engine, await pressRun(installation, deployment), 180_000)
    await running.stop()
    const at = (type: string) => events.find((event) => event.type === type)?.at ?? Number.NaN
    const own = charges.filter(([id, spent]) => id === run.id && spent?.deployment === deployment)
    const chargedMs = own.reduce((sum, [, spent]) => sum + (spent?.workerMs ?? 0), 0)
    // Each span lies within the next, however slow the machine is.
    expect(chargedMs).toBeGreaterThan(4 * (at('attestation.received') - at('committee.ready')))
    expect(chargedMs).toBeLessThan(4 * (performance.now() - beganMs))
  } finally {
    await engine.close()
  }
})
