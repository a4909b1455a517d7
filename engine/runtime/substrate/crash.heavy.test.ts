import { expect, onTestFinished, test } from 'vitest'
import { readCounter } from '../../protocol/polkadot/account-state'
import { deployGraph } from '../testing/installation.fixture'
import { testKey } from '../testing/saved-chain.fixture'
import { type EngineChild, LIGHTWEIGHT, spawnEngine } from '../testing/spawn-engine.fixture'
import { openSubstrateLab, payingGraph, substrateTerms, TOKEN } from './substrate.fixture'

test('kill -9 in each round of opening and of a payment opens one account and pays once', { timeout: 480_000 }, async () => {
  const lab = await openSubstrateLab()
  let engine: EngineChild | undefined
  onTestFinished(async () => {
    engine?.kill('SIGKILL')
    await engine?.ended
    await lab.close()
  })
  /** Runs an engine until it has killed itself at this point. `trigger` gives it work. */
  async function crashAt(point: string, trigger?: () => Promise<unknown>) {
    let signal: string | undefined
    engine = await spawnEngine(lab.installation.settings, point, LIGHTWEIGHT)
    void engine.ended.then((ended) => (signal = ended))
    await trigger?.()
    expect(await lab.until(async () => signal)).toBe('SIGKILL')
  }
  const payee = testKey('payee')
  const graph = await payingGraph(lab, payee)
  let [deployment, run] = [payee, payee]

  await crashAt('extrinsic.deposit', async () => (deployment = await deployGraph(lab.installation, graph, 4, substrateTerms(graph))))
  await crashAt('extrinsic.approve')
  await crashAt('extrinsic.open')
  engine = await spawnEngine(lab.installation.settings, undefined, LIGHTWEIGHT)
  const { address, collection } = await lab.account(deployment)
  engine.kill('SIGKILL')
  await engine.ended
  await lab.node.transfer(address, 100n * TOKEN)

  await crashAt('extrinsic.open', async () => (run = await lab.start(deployment, '1234.5')))
  await crashAt('extrinsic.approve')
  // The payment and the feed are two slots, and the engine dies between recording the first and the second.
  await crashAt('settlement.included')
  engine = await spawnEngine(lab.installation.settings, undefined, LIGHTWEIGHT)
  const ended = await lab.ended(run)

  expect(ended.run.status).toBe('settled')
  expect(ended.settlements.map(({ status, delivered }) => [status, delivered])).toEqual(Array(2).fill(['final', true]))
  expect([await lab.feed(deployment), (await lab.balance(payee)).free]).toEqual([1234.5, TOKEN])
  expect(await readCounter(lab.chain, collection, await lab.head())).toBe(1)
})
