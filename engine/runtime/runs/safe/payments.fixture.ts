import { type Address, type Hex, pad } from 'viem'
import { vi } from 'vitest'
import { FINALITY_LAG } from '../../../adapters/evm/full-node.fixture'
import { startLoopback } from '../../../adapters/http/loopback.fixture'
import { ANCHOR_ADDRESS, SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import type { RestoreGap } from '../../../interfaces'
import { forwarderAddress } from '../../../protocol/settle/addresses'
import { formatBatchFile } from '../../../protocol/settle/safe-grant/batch-file'
import { importBatchFile } from '../../../protocol/settle/safe-grant/builder.fixture'
import { setupTransactions } from '../../../protocol/settle/safe-grant/transactions'
import { accountOf } from '../../../workflow/compile/accounts'
import { payListGraph, payListSettings } from '../../../workflow/compile/safe-calls.fixture'
import type { Graph } from '../../../workflow/graph/graph'
import { decideWrite } from '../../coordinator/after-write/decide-write'
import { CHAIN, openQueue } from '../../coordinator/queue.fixture'
import { MINUTE_MS, OPERATORS, openQueueSuite } from '../../coordinator/queue-suite.fixture'
import { chainOf } from '../../deps'
import { bundleOf } from '../../testing/installation.fixture'
import type { TestSafe } from '../../testing/safe.fixture'
import { secondGeneration } from '../../testing/second-generation.fixture'
import type { TestEngine } from '../../testing/test-engine.fixture'
import { startWatchers } from '../../testing/watchers.fixture'
import { isPrepared, withVersion } from '../load'

type Detail = Awaited<ReturnType<TestEngine['getRun']>>

/** The recipient of the item with this id. */
export const payeeOf = (id: number): Address => pad(`0xbee${id}`, { size: 20 })

/** Opens a coordinator with four nodes, on a chain that prunes state and whose finality lags, and an API that lists payments. */
export async function openPayments(otherHosts: readonly string[] = []) {
  let list: unknown = []
  const api = await startLoopback((_, response) =>
    response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(list)),
  )
  const suite = await openQueueSuite({ allow: [api.host, ...otherHosts] }, { finalityLag: FINALITY_LAG })
  const { coordinator, query } = suite
  const { installation, clock } = coordinator
  let { deps } = coordinator
  let watchers = await startWatchers(deps)
  const finalize = async () => installation.node?.finalize()

  /** A delivery’s event is searched by its time, so no more blocks are mined at once than are needed. */
  async function awaitsFinality({ run, settlements }: Detail) {
    if (settlements.length === 0) return run.status !== 'due'
    const blocks = settlements.flatMap(({ blockNumber }) => blockNumber ?? [])
    const final = await chainOf(deps, CHAIN).final()
    return blocks.length === settlements.length && blocks.some((block) => block > final.number)
  }

  const listGraph = ({ address, token }: TestSafe, settings = {}) =>
    payListGraph(api.origin, { ...payListSettings({ safe: address, token }), ...settings })

  /** Deploys a workflow whose brick `pay` uses a Safe. By default it pays the API’s list. */
  async function deploy(safe: TestSafe, graph: Graph = listGraph(safe), operators = OPERATORS, existing?: Hex) {
    const queue = await openQueue(
      { ...coordinator, deps },
      graph,
      {
        ...secondGeneration(operators),
        targets: { pay: [{ chain: CHAIN, contract: 'safe' }] },
      },
      existing,
    )
    const forwarder = forwarderAddress({ anchor: ANCHOR_ADDRESS, deployment: queue.id })
    const account = accountOf(bundleOf(graph).content, deps.catalogue, 'pay')
    if (!account) throw new Error('The brick “pay” has no Safe.')

    async function load(run: Hex) {
      const record = await deps.store.run(run)
      const loaded = record && (await withVersion(deps, record))
      if (!loaded || !isPrepared(loaded)) throw new Error(`Run ${run} has no committee.`)
      return loaded
    }

    /** Drives all runs until one meets a condition. Only with `isFinalizing` do the blocks of its transactions become final. */
    const until = (run: Hex, isDone: (detail: Detail) => unknown, isFinalizing = false) =>
      vi.waitFor(
        async () => {
          await queue.step()
          const detail = await installation.engine.getRun(run)
          if (isDone(detail)) return detail
          if (isFinalizing && (await awaitsFinality(detail))) await finalize()
          await clock.advance(isFinalizing ? 5_000 : 500)
          throw new Error(`${detail.run.status} (${detail.run.reason}): ${detail.events.map(({ type }) => type).join(' ')}`)
        },
        { timeout: 120_000, interval: 20 },
      )
    const finish = (run: Hex) => until(run, (detail) => detail.run.endedMs !== null, true)

    /** Lists these rows, or an amount for each id, and starts a run. */
    async function start(amounts: Record<number, string> | object[] = {}) {
      list = Array.isArray(amounts) ? amounts : Object.entries(amounts).map(([id, amount]) => ({ id, to: payeeOf(Number(id)), amount }))
      const { run } = await queue.act('run')
      if (!run) throw new Error('The act started no run.')
      return run
    }

    return {
      queue,
      account,
      forwarder,
      load,
      until,
      finish,
      start,
      run: async (amounts?: Parameters<typeof start>[0]) => finish(await start(amounts)),
      result: async (run: Hex) => decideWrite(deps, await load(run), 'pay'),
      /** Executes the setup file, for a Safe that has not enabled the module. */
      async setUp() {
        const module = (await safe.wallet.client.getCode({ address: SAFE_CALLS_ADDRESS })) ? 'present' : 'absent'
        const transactions = setupTransactions(account, forwarder, { module, isEnabled: false, allowances: [] })
        const file = formatBatchFile({ chain: CHAIN, safe: safe.address, name: 'Setup', description: '', transactions }, 0)
        await safe.exec(...importBatchFile(file))
      },
      openItems: () =>
        query('select run_number as run, can_retry, reason, remedy from current_open_item where deployment_id = $1 order by 1, slot', [
          queue.id,
        ]),
    }
  }

  return {
    coordinator,
    deploy,
    listGraph,
    /** Changes what the API returns, without starting a run. */
    setSource(body: unknown) {
      list = body
    },
    query,
    url: installation.anvil.url,
    pass: suite.pass,
    /** Replaces the engine with one that remembers nothing. `whileDown` may restore the database, and then returns the gap. */
    async restart(whileDown?: () => Promise<RestoreGap>) {
      await watchers.stop()
      const gaps = whileDown ? [await whileDown()] : []
      deps = { ...deps, gaps, sent: new Map(), workers: { ...deps.workers, ...coordinator.restart() } }
      watchers = await startWatchers(deps)
      return deps
    },
    /** Lets all reports expire in a final block. */
    expire: () => suite.pass(5 * MINUTE_MS).then(finalize),
    close: () => watchers.stop().then(coordinator.close).then(api.close),
  }
}
