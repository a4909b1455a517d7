// Sends 100 signed orders within a minute through Webhook → Dedupe → Contract write, on a chain with 2 s blocks that are final after 64
// blocks. One more order always reverts. Payments are counted on chain, once with simulated workers and once with four node processes.
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Hex, publicActions, zeroAddress } from 'viem'
import { providePrograms } from '../../scripts/build/programs.mjs'
import { connect } from '../adapters/prisma/connect'
import { openNodeHub, runBy } from '../host/node/installation.fixture'
import { startEngine } from '../host/start/start-engine'
import type { DeploymentTerms } from '../protocol/deploy/act'
import { compilePayroll, REVERTING_ORDER, readPayments } from '../runtime/chaos/payroll.fixture'
import { webhookGraph } from '../runtime/chaos/webhook-graphs.fixture'
import { deployGraph, FULL_SIZE, openInstallation } from '../runtime/testing/installation.fixture'
import { placeReceiver } from '../runtime/testing/receivers.fixture'
import { minerOf } from '../runtime/testing/saved-chain.fixture'
import { openTestEngine } from '../runtime/testing/test-engine.fixture'
import { signedMessage, started } from '../runtime/testing/webhook.fixture'
import { BLOCK_S, startLaggingChain } from './lagging-chain'
import { print } from './print'

const ORDERS = Array.from({ length: 100 }, (_, at) => at + 1)
/** The reverting order comes early, so that it could hold up most of the others. */
const BURST = [...ORDERS.slice(0, 10), REVERTING_ORDER, ...ORDERS.slice(10)]
const BURST_MS = 59_000
const MAX_WAIT_MS = 600_000

await providePrograms(path.resolve(import.meta.dirname, '../..'))
const [base, { anvil, chain }] = await Promise.all([openInstallation({}, FULL_SIZE), startLaggingChain()])
const engine = openTestEngine({ ...base.settings, chains: [...base.settings.chains, chain] }, { run: startEngine })
const installation = { ...base, engine, anvil }
const [hub, database] = await Promise.all([openNodeHub(installation), connect(base.settings.databaseUrl)])
const reader = minerOf(anvil.url).extend(publicActions)

/** Sends the burst to a new deployment, whose first run must also register its committee on chain. */
async function measure(name: string, committee: Partial<DeploymentTerms>) {
  const { address: contract } = await placeReceiver(installation, compilePayroll())
  const terms = { ...committee, targets: { pay: [{ chain: chain.id, contract }] }, chains: { [chain.id]: { controller: zeroAddress } } }
  const deployment = await deployGraph(installation, webhookGraph({ webhook: 'order', dedupe: 'dedupe', write: 'pay' }), 4, terms)
  const orderOfRun = new Map<Hex, number>()
  const firstMs = Date.now()
  for (const [at, id] of BURST.entries()) {
    await sleep(Math.max(0, firstMs + (at * BURST_MS) / ORDERS.length - Date.now()))
    orderOfRun.set((await started(engine.deliver(deployment, signedMessage(`{"id":"${id}"}`)))).run, id)
  }
  const lastMs = Date.now()
  // A repeated payment could still come while a run is waiting for finality.
  const isActive = async () => (await engine.listRuns({ deployment, limit: BURST.length })).some(({ endedMs }) => endedMs === null)
  while (Date.now() < lastMs + MAX_WAIT_MS && (await isActive())) await sleep(5_000)

  const payments = await readPayments(reader, contract)
  const counts = ORDERS.map((order) => payments.filter(({ id }) => id === order).length)
  const [once, never] = [1, 0].map((times) => counts.filter((count) => count === times).length)
  const isInOrder = payments.every(({ id }, at) => id > (payments[at - 1]?.id ?? 0))
  const { rows } = await database.query<{ run: Hex }>(
    'select run_id as run from open_item where deployment_id = $1 and closed_ms is null',
    [deployment],
  )
  const open = rows.map(({ run }) => orderOfRun.get(run)).map((id) => (id === REVERTING_ORDER ? 'the reverting order' : `order ${id}`))
  print(`${name}: orders paid once`, `${once}`, `of ${ORDERS.length}, which arrived in ${((lastMs - firstMs) / 1_000).toFixed(0)} s`)
  print(`${name}: never paid`, `${never}`)
  print(`${name}: paid more than once`, `${counts.filter((count) => count > 1).length}`)
  print(`${name}: paid in order`, isInOrder ? 'yes' : 'no')
  print(`${name}: last arrival → last payment`, `${(((payments.at(-1)?.atMs ?? Number.NaN) - lastMs) / 1_000).toFixed(0)} s`, 'at most 180')
  print(`${name}: open items`, `${open.length}`, open.join(', '))
  await engine.act(base.owner.act('close', deployment))
}

try {
  await engine.start()
  const [head, final] = await Promise.all([reader.getBlock(), reader.getBlock({ blockTag: 'finalized' })])
  print('blocks until finality', `${head.number - final.number}`, `of ${BLOCK_S} s`)
  await measure('simulated', {})
  const nodes = await Promise.all(['A', 'B', 'C', 'D'].map((name) => hub.add(name, { rpc: { [chain.id]: anvil.url } })))
  await Promise.all(nodes.map((node) => node.start()))
  await measure('four nodes', runBy(nodes))
} finally {
  await hub.close()
  await Promise.all([database.end(), engine.close()])
  await Promise.all([anvil.stop(), base.close()])
}
