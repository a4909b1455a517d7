import pg from 'pg'
import { expect, onTestFinished, test, vi } from 'vitest'
import { bricks } from '../../../../bricks'
import { ANCHOR_ADDRESS } from '../../../contracts/addresses.gen'
import { forwarderAddress } from '../../../protocol/settle/addresses'
import { accountOf } from '../../../workflow/compile/accounts'
import { catalogueOf } from '../../../workflow/compile/resolve'
import { manualCallsGraph } from '../../../workflow/compile/safe-calls.fixture'
import { CHAIN } from '../../coordinator/queue.fixture'
import { payeeOf } from '../../runs/safe/payments.fixture'
import { bundleOf, deployGraph, openInstallation, pressRun, untilEnded } from '../../testing/installation.fixture'
import { openSafe } from '../../testing/safe.fixture'
import { secondGeneration } from '../../testing/second-generation.fixture'

test('a running engine records a payment without an id on the local chain within seconds', async () => {
  const installation = await openInstallation()
  const { engine, anvil, settings } = installation
  const client = new pg.Client(settings.databaseUrl)
  onTestFinished(() => client.end().then(installation.close))
  await Promise.all([client.connect(), engine.start()])
  const safe = await openSafe(anvil.url)
  const calls = [{ action: 'transfer', contract: safe.token, decimals: 6, to: payeeOf(1), amount: '3', allowance: '1000' }]
  const graph = manualCallsGraph({ safe: safe.address, job: 'tips', calls })
  const deployment = await deployGraph(installation, graph, 4, {
    ...secondGeneration(),
    targets: { pay: [{ chain: CHAIN, contract: 'safe' }] },
  })
  await safe.grant(accountOf(bundleOf(graph).content, catalogueOf(bricks), 'pay'), forwarderAddress({ anchor: ANCHOR_ADDRESS, deployment }))
  const { run, settlements } = await untilEnded(engine, await pressRun(installation, deployment))

  const paid = { run_id: run.id, tx_hash: settlements[0].txHash, transfers: [{ to: payeeOf(1), amount: '3000000' }] }
  const paidRows = async () => (await client.query(`select * from payment where state = 'paid'`)).rows
  await vi.waitFor(async () => expect(await paidRows()).toMatchObject([paid]), { timeout: 15_000, interval: 200 })
  expect(await safe.tokensOf(payeeOf(1))).toBe(3_000_000n)
})
