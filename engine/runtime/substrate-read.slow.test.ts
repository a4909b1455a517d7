import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { bricks } from '../../bricks'
import { LOCAL_SUBSTRATE_CHAIN } from '../../bricks/kit/chains/chain-id'
import { encodeSs58 } from '../../bricks/kit/chains/ss58'
import { fakeHttp, runBrick } from '../../bricks/kit/run-brick.fixture'
import { assetHubEntry } from '../../bricks/kit/substrate/asset-hub.fixture'
import { decodeMetadata } from '../../bricks/kit/substrate/metadata'
import substrateRead from '../../bricks/substrate-read'
import { withChainReads } from '../adapters/evm'
import { verifyEvidence } from '../analysis/dry-run/verify-evidence'
import { startTestSubstrate } from '../host/supervisor/substrate/test-node.fixture'
import { chainOverHttp } from '../protocol/observe/chain-reads'
import { catalogueOf } from '../workflow/compile/resolve'
import { graphSchema } from '../workflow/graph/graph'
import { deployGraph, type Installation, openInstallation, pressRun, untilEnded } from './testing/installation.fixture'

const PAYEE = `0x${'7a'.repeat(32)}` as const
const UNIT = { decimals: 12, unit: 'UNIT' }
const example = readFileSync(new URL('../../bricks/substrate-read/example.json', import.meta.url), 'utf8')

/** The brick’s example, reading the payee on the local chain. Its stored types are those of Polkadot’s Asset Hub, not of this runtime. */
function balanceGraph(text = example, results = ['data_free']) {
  const graph = graphSchema.parse(JSON.parse(text))
  const settings = { chain: LOCAL_SUBSTRATE_CHAIN, arguments: { key: encodeSs58(PAYEE, 2) }, amounts: { data_free: UNIT }, results }
  for (const node of graph.nodes) if (node.id === 'read') Object.assign(node.config, settings)
  return graph
}

let node: Awaited<ReturnType<typeof startTestSubstrate>>
let installation: Installation
beforeAll(async () => {
  node = await startTestSubstrate()
  installation = await openInstallation({ substrateChains: [node.settings] })
  await installation.engine.start()
})
afterAll(async () => {
  await installation.close()
  await node.close()
})

async function runOnce(deployment: `0x${string}`) {
  const id = await pressRun(installation, deployment)
  const { run } = await untilEnded(installation.engine, id)
  return { run, evidence: await installation.engine.getEvidence(id) }
}

test('reads a constant from the node’s runtime, not from the stored one', async () => {
  const entry = assetHubEntry('constant', 'Balances', 'ExistentialDeposit')
  const chain = chainOverHttp(withChainReads(fakeHttp(() => ({})).http, { nodes: [node.settings], clock: installation.clock }))
  const { outputs } = await runBrick(substrateRead, { config: { entry, block: 'finalized' }, chain })
  const { decoded, build } = decodeMetadata(await node.rpc('state_getMetadata'))
  const constant = decoded.pallets.find(({ name }) => name === 'Balances')?.constants.find(({ name }) => name === entry.name)
  expect(outputs.value).toBe(String(build.buildConstant('Balances', entry.name).dec(constant?.value ?? '0x')))
})

test('stops with runtime_changed if an output is not in the chain’s runtime', async () => {
  const graph = balanceGraph(example.replace('"reserved"', '"held"'), ['data_free', 'data_held'])
  const { run, evidence } = await runOnce(await deployGraph(installation, graph, 4))
  expect(run.status).toBe('refused')
  expect(run.reason).toContain('“data_held” is gone')
  expect(evidence.reports).toEqual([])
})

test('four workers read a balance before and after a transfer, and the evidence replays without the node', async () => {
  const deployment = await deployGraph(installation, balanceGraph(), 4)
  const before = await runOnce(deployment)
  await node.transfer(PAYEE, 1_500_000_000_000n)
  const block = await node.build()
  const after = await runOnce(deployment)
  await node.close()

  for (const [{ run, evidence }, balance] of [
    [before, '0'],
    [after, '1.5'],
  ] as const) {
    expect(run.status, run.reason ?? '').toBe('settled')
    expect(evidence.observations.map(({ observation }) => observation.body.values)).toEqual(Array(4).fill({ agree: { value: balance } }))
    expect(new Set(evidence.attestations.filter(({ slot }) => slot === 0).map(({ digest }) => digest)).size).toBe(1)
    const { checks } = await verifyEvidence(JSON.parse(JSON.stringify(evidence)), catalogueOf(bricks))
    expect(checks.filter(({ ok }) => !ok)).toEqual([])
  }
  expect(after.evidence.observations.filter(({ exchanges }) => JSON.stringify(exchanges).includes(block))).toHaveLength(4)
})
