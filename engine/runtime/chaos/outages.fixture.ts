import type { Hex } from 'viem'
import { expect } from 'vitest'
import { bricks } from '../../../bricks'
import { judgeEvidence } from '../../analysis/offences/judge-evidence'
import type { SignedAct } from '../../protocol/deploy/act'
import { catalogueOf } from '../../workflow/compile/resolve'
import { openEmitter, PRICE_SET } from '../chain-triggers/watched.fixture'
import { deployGraph, pressRun, type TestOwner } from '../testing/installation.fixture'
import { senderKey, signedMessage } from '../testing/webhook.fixture'
import { gatedGraph, READ_ACCOUNT, startGatedSource } from './gated-source.fixture'
import { type Component, openInterruptible, SOON } from './interruptible.fixture'
import { settledOnChain } from './settled-on-chain.fixture'

const MINUTE_MS = 60_000
/** Longer than the observation deadline, and than the delay before a postponed run is claimed again. */
const STEP_MS = 6_000
/** Makes the members’ journal reject signatures with a retryable error, which keeps runs in `attesting`. */
const HOLD_SIGNATURES = `
  create function hold() returns trigger language plpgsql as $$ begin raise serialization_failure; end $$;
  create trigger hold before insert on workers.attestation for each row execute function hold()`

/** Opens one installation on which a test plays several outages, one after another. */
export async function openOutages() {
  const source = await startGatedSource()
  const { installation, node, query, pass, stop, start, close } = await openInterruptible([source.host])
  const { engine, clock } = installation
  const { miner, receiver, emit } = await openEmitter(installation.anvil.url)
  // The owner’s acts must expire by the shifted clock.
  const renew = ({ act }: SignedAct) => installation.owner.sign({ ...act, expiryMs: clock.nowMs() + 10 * MINUTE_MS })
  const owner: TestOwner = {
    ...installation.owner,
    deploy: (terms) => renew(installation.owner.deploy(terms)),
    act: (action, deployment) => renew(installation.owner.act(action, deployment)),
  }
  const deploy = (trigger: Parameters<typeof gatedGraph>[1]) =>
    deployGraph({ engine, owner }, gatedGraph(source, trigger), 4, { validityMs: 20 * MINUTE_MS })
  const manual = await deploy({ brick: 'manual', config: {} })
  const webhook = await deploy({ brick: 'webhook', config: { auth: 'ed25519', publicKey: senderKey } })
  await deploy({ brick: 'chain-event', config: { contract: receiver, event: PRICE_SET, finality: 'confirmations', confirmations: 0 } })

  const activeRuns = () =>
    query<{ id: Hex; status: string }>(`select id, status, reason, (select count(*)::int from observation where run_id = id) as observed
      from run where ended_ms is null`)
  const untilAll = (state: object) => expect.poll(activeRuns, SOON).toMatchObject(Array(4).fill(state))
  const observationsOf = async (run: Hex) => (await engine.getEvidence(run)).observations.map(({ observation }) => observation.signature)

  /** Starts a scheduled, a manual, a webhook and a chain-triggered run, and holds them half observed. The scheduled one has no feed yet. */
  async function startRuns(): Promise<Hex[]> {
    const due = new Date(clock.nowMs() + 2 * MINUTE_MS)
    await deploy({ brick: 'cron', config: { expression: `${due.getUTCMinutes()} ${due.getUTCHours()} * * *`, timeZone: 'UTC' } })
    source.hold(new Date(clock.nowMs() + MINUTE_MS))
    await pass(2 * MINUTE_MS + 10_000)
    await pressRun({ engine, owner }, manual)
    await engine.deliver(webhook, signedMessage('{}', clock.nowMs()))
    await emit(1)
    await untilAll({ status: 'observing', observed: 2 })
    return (await activeRuns()).map(({ id }) => id)
  }

  /** Lets the held workers continue while `component` is down, and waits until they have met the outage. */
  async function releaseWorkers(component: Component) {
    const reads = node.balanceReads(READ_ACCOUNT)
    source.release()
    // After its chain read, a worker only has to store its observation.
    if (component === 'database') await expect.poll(() => node.balanceReads(READ_ACCOUNT), SOON).toBeGreaterThanOrEqual(reads + 8)
    if (component !== 'chain') return
    await pass(STEP_MS)
    await untilAll({ status: 'observing', reason: expect.stringMatching(/./) })
  }

  /**
   * Takes `component` down for `outageMs` of injected time while four runs are half observed. With `inEveryPhase`, it also does so while
   * they are attested and while they settle. Returns what became of each run.
   */
  async function play(component: Component, outageMs: number, inEveryPhase: boolean) {
    async function outage(whileDown: () => unknown) {
      await stop(component)
      const { refused } = node
      await whileDown()
      await pass(outageMs)
      if (component === 'chain') await expect.poll(() => node.refused, SOON).toBeGreaterThan(refused)
      await start(component)
    }
    if (inEveryPhase) await query(HOLD_SIGNATURES)
    const runs = await startRuns()
    const firstObservations = await Promise.all(runs.map(observationsOf))
    await outage(() => releaseWorkers(component))
    if (inEveryPhase) {
      await untilAll({ status: 'attesting' })
      await miner.setAutomine(false)
      await miner.setIntervalMining({ interval: 0 })
      const releaseSignatures = () => query('drop function if exists hold cascade')
      await outage(() => component !== 'database' && releaseSignatures())
      await releaseSignatures()
      // The scheduled run is the exception: it waits for the block that creates its feed.
      await expect
        .poll(async () => (await activeRuns()).filter(({ status }) => status === 'settling').length, SOON)
        .toBeGreaterThanOrEqual(3)
      await outage(() => miner.setAutomine(true))
      await miner.setIntervalMining({ interval: 1 })
    }
    // Mining confirms the transactions without waiting for the block time.
    await expect.poll(() => miner.mine({ blocks: 1, interval: 0 }).then(activeRuns), { ...SOON, interval: 200 }).toEqual([])

    const onChain = await settledOnChain(installation)
    return Promise.all(
      runs.map(async (id, at) => {
        const { run } = await engine.getRun(id)
        const observations = await observationsOf(id)
        return {
          status: run.status,
          reason: run.reason,
          timesOnChain: onChain.get(id),
          isFirstObservationKept: firstObservations[at]?.every((signature) => observations.includes(signature)),
          // `judgeEvidence` throws if the evidence does not verify.
          strikes: await judgeEvidence(JSON.parse(JSON.stringify(await engine.getEvidence(id))), catalogueOf(bricks)),
        }
      }),
    )
  }
  return { play, close: () => close().finally(source.close) }
}
