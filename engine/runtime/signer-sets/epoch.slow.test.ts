import { afterEach, expect, test, vi } from 'vitest'
import { bricks } from '../../../bricks'
import { verifyEvidence } from '../../analysis/dry-run/verify-evidence'
import type { RunRecord } from '../../interfaces'
import { epochMs, epochOf } from '../../protocol/schedule/due'
import { catalogueOf } from '../../workflow/compile/resolve'
import { chainOf } from '../deps'
import { openCoordinator, type TestCoordinator } from '../member/coordinator.fixture'
import { counterGraph, latestOf, receiverOf } from '../member/counter.fixture'
import { deployMinutely, drawnRun, observeRun, prepareRun, settleRun } from '../member/drive.fixture'
import { firstRoster, packRoster, unpackRoster } from '../simulator/roster'
import { deployGraph, pressRun } from '../testing/installation.fixture'
import { minerOf } from '../testing/saved-chain.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'
import { invalidateReadyTargets } from './ensure-target'
import { invalidateSeals, sealEpoch } from './epoch'

let coordinator: TestCoordinator | undefined
afterEach(() => coordinator?.close())

/** The dependencies, with a home chain that has pruned some blocks. */
function forgetting({ deps }: TestCoordinator, isGone: (block: bigint) => boolean): TestCoordinator['deps'] {
  const chain = chainOf(deps, deps.homeChain)
  const kept = { ...chain, block: async (number: bigint) => (isGone(number) ? null : chain.block(number)) }
  return { ...deps, chains: new Map([[deps.homeChain, kept]]) }
}

test('an epoch begins with its first block on a chain that keeps few old ones, and with none when that one is gone', {
  timeout: 60_000,
}, async () => {
  coordinator = await openCoordinator()
  const { deps } = coordinator
  const chain = chainOf(deps, deps.homeChain)
  // Only the test mines, so no block can come between `last` and the new epoch.
  await minerOf(coordinator.installation.anvil.url).setIntervalMining({ interval: 0 })
  for (let block = 0; block < 20; block++) await coordinator.pass(1_000)
  const last = await chain.head()
  await coordinator.pass(epochMs)
  const epoch = epochOf((await chain.head()).timeMs)
  for (let block = 0; block < 5; block++) await coordinator.pass(1_000)

  const gone = forgetting(coordinator, (block) => block > 0n && block <= last.number)
  await expect(sealEpoch(gone, epoch)).rejects.toMatchObject({ code: 'block_missing' })
  const seal = await sealEpoch(
    forgetting(coordinator, (block) => block > 0n && block < last.number),
    epoch,
  )
  expect(seal.blockNumber).toBe(last.number + 1n)
})

/** A run from its committee to its end, and what a stranger finds in its evidence. */
async function runOnce(at: TestCoordinator, deployment: `0x${string}`) {
  const id = await prepareRun(at, deployment)
  await observeRun(at, id)
  const run: RunRecord = await settleRun(at, id)
  expect(run.status, run.reason).toBe('settled')
  const evidence = await at.installation.engine.getEvidence(id)
  const { checks } = await verifyEvidence(JSON.parse(JSON.stringify(evidence)), catalogueOf(bricks))
  expect(checks.filter(({ ok }) => !ok)).toEqual([])
  return { run, evidence, said: checks.find((check) => check.id === 'committee')?.detail }
}

test('a run’s evidence holds after its epoch was sealed again from the block of another home chain', { timeout: 120_000 }, async () => {
  coordinator = await openCoordinator()
  const { deps, installation } = coordinator
  const { run, evidence } = await runOnce(coordinator, await deployMinutely(coordinator, 4))
  expect(evidence.committee.draw?.roster).toBeTruthy()

  const chain = chainOf(deps, deps.homeChain)
  const ofOther = <Block extends { hash: string }>(block: Block) => ({ ...block, hash: `0x${'ab'.repeat(32)}` as const })
  const other = {
    ...chain,
    head: async () => ofOther(await chain.head()),
    block: async (number: bigint) => {
      const block = await chain.block(number)
      return block && ofOther(block)
    },
  }
  const seal = await sealEpoch({ ...deps, chains: new Map([[deps.homeChain, other]]) }, run.epoch)
  expect(seal.randomness).not.toBe(evidence.committee.randomness)
  expect((await deps.store.epoch(run.epoch))?.randomness).toBe(seal.randomness)

  const later = await installation.engine.getEvidence(run.id)
  expect(later.committee).toEqual(evidence.committee)
  const { checks } = await verifyEvidence(JSON.parse(JSON.stringify(later)), catalogueOf(bricks))
  expect(checks.filter(({ ok }) => !ok)).toEqual([])
})

test('an epoch that began before rosters were sealed ends as it began, and the next one draws from the network', {
  timeout: 120_000,
}, async () => {
  coordinator = await openCoordinator()
  const { deps } = coordinator
  const chain = chainOf(deps, deps.homeChain)
  const [head, first] = [await chain.head(), await chain.block(0n)]
  if (!first) throw new Error('The chain has no first block.')
  const n = epochOf(head.timeMs)
  // As the version before wrote it, with nothing in the new columns.
  const old = { n, randomness: first.hash, blockNumber: 0n, blockHash: first.hash, roster: null, gatekeepers: [] }
  await deps.store.sealEpoch(old, deps.clock.nowMs())
  const deployment = await deployMinutely(coordinator, 4)
  const before = await runOnce(coordinator, deployment)
  expect(before.evidence.committee.draw).toBeUndefined()

  // Every other worker has left the network since.
  const online = firstRoster(deps.roster).filter(({ index }) => index % 2 === 1)
  const figures = { blocks: 9, workers: 1, online: 1, totalV: 1, paid: 1, treasury: 1, slashed: 1, blockMs: 12_000, atMs: 0 }
  await deps.store.saveNetwork(figures, { state: Uint8Array.of(1), roster: packRoster(online) })
  await coordinator.pass(epochMs)
  const after = await runOnce(coordinator, deployment)
  expect(after.run.epoch).toBe(n + 1)
  expect(after.run.prepared?.committee.members.every(({ index }) => index % 2 === 1)).toBe(true)
  expect(unpackRoster((await deps.store.epoch(n + 1))?.roster ?? Uint8Array.of())).toEqual(online)
  const gatekeepers = deps.registrars.map(({ address }) => address)
  expect(after.said).toContain(`signed by gatekeepers ${gatekeepers.join(', ')}`)

  const forged = JSON.parse(JSON.stringify(after.evidence))
  forged.committee.draw.gatekeepers.splice(1, 1, { ...forged.committee.draw.gatekeepers[0] })
  forged.committee.draw.gatekeepers.pop()
  forged.committee.draw.roster.groups[0].stakePha++
  const { checks } = await verifyEvidence(forged, catalogueOf(bricks))
  expect(checks.at(-1)).toMatchObject({ id: 'committee', ok: false })
})

test.each([
  ['first', {}],
  ['second', secondGeneration()],
])('a %s-generation feed keeps its address and its state whenever its epoch is sealed again', { timeout: 120_000 }, async (_, terms) => {
  const at = await openCoordinator()
  coordinator = at
  const { deps, installation } = at
  const id = await deployGraph(installation, counterGraph(at), 4, terms)
  const chain = chainOf(deps, deps.homeChain)
  const { blockNumber, blockHash } = await sealEpoch(deps, epochOf(deps.clock.nowMs()))
  const { block } = chain
  function replaceBlock(hash: string) {
    vi.spyOn(chain, 'block').mockImplementation(async (number) =>
      number === blockNumber ? { ...(await block(number)), hash } : block(number),
    )
    invalidateSeals(deps)
    invalidateReadyTargets(deps)
    Object.assign(deps.workers, at.restart())
  }
  async function expectWrite(run: `0x${string}`, value: number, setVersion: number) {
    expect(await settleRun(at, run)).toMatchObject({ status: 'settled', prepared: { targets: { write: [{ setVersion }] } } })
    expect(await latestOf(at, await receiverOf(at, id))).toEqual({ round: value, value })
  }
  await expectWrite(await pressRun(installation, id), 1, 1)

  // The committee of the second seal gets a version, and is replaced before it is registered.
  replaceBlock(`0x${'02'.repeat(32)}`)
  const run = await pressRun(installation, id)
  await drawnRun(deps, run)
  replaceBlock(`0x${'03'.repeat(32)}`)
  await expectWrite(run, 2, 3)

  replaceBlock(blockHash)
  await expectWrite(await pressRun(installation, id), 3, 4)
})
