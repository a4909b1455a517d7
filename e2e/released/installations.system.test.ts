import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import path from 'node:path'
import { createPublicClient, getAddress, http, parseAbi } from 'viem'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { ChainInfo, Deployment } from '@/app/_schemas'
import { EXIT } from '@/engine/cli/command'
import { ANCHOR_ADDRESS } from '@/engine/contracts/addresses.gen'
import { IS_FULL_RUN } from '@/engine/contracts/model-share.fixture'
import type { Evidence, Graph } from '@/engine/core'
import { PHAT } from '../instance'
import { testRelease } from './ea396256-tests.fixture'
import { confirmChanges, errorsOf } from './graphs.fixture'
import { type Expected, type ReleasedInstallation, type Source, startReleased } from './installation.fixture'
import { testRecorded } from './recorded-tests.fixture'
import { readReleased, releases } from './releases.fixture'

const SOURCES: Source[] = ['installation.tar.br', 'installation.backup']

/** The released schedules are due every minute, and a busy machine may miss a due time. */
const SCHEDULE_TIMEOUT_MS = 240_000

const aggregator = parseAbi(['function latestRoundData() view returns (uint80, int256, uint256, uint256, uint80)'])

/** The parts of an evidence file that members signed or that their signatures depend on. */
const SIGNED_PARTS = ['bundle', 'targets', 'state', 'observations', 'agreement', 'reports', 'attestations'] as const

const recordings = releases.flatMap(({ commit, folder }) => [
  { name: commit, folder },
  { name: `${commit}/separate`, folder: path.join(folder, 'separate') },
])
const cases = recordings
  .filter(({ folder }) => existsSync(path.join(folder, 'expected.json')))
  .flatMap((release) => SOURCES.filter((source) => existsSync(path.join(release.folder, source))).map((source) => ({ ...release, source })))

// The oldest release has had the most migrations, and the newest has the most features. packed-evidence.slow.test.ts migrates every archive.
const selected = cases.filter(({ name }, at) => IS_FULL_RUN || at === 0 || name === releases.at(-1)?.commit)

describe.each(selected)('release $name, started from its $source', ({ name: release, folder, source }) => {
  const expected = readReleased<Expected>(folder, 'expected.json')
  const recorded = readReleased<Evidence>(folder, 'evidence.json')
  const [target] = Object.values(recorded.targets).flat()
  if (!target) throw new Error(`The evidence of ${release} has no target.`)
  let api: ReleasedInstallation

  beforeAll(async () => {
    // The recorded runs grow older every day, and the installation’s own retention rule would prune their evidence.
    api = await startReleased(folder, source, { PHAT_KEEP_DETAILS: 'all' })
  }, 300_000)
  afterAll(() => api?.stop())

  test('lists its workflows', async () => {
    const { workflows } = await api.json<{ workflows: { name: string }[] }>('workflows')
    expect(workflows.map(({ name }) => name).sort()).toEqual(expected.workflows.toSorted())
  })

  test('shows each deployment with its status, runs, usage and bundle id, and a graph that compiles', async () => {
    const { deployments } = await api.json<{ deployments: { id: string; runs: number }[] }>('deployments')
    expect(deployments).toHaveLength(expected.deployments.length)
    for (const { id, name, status, runs, bundleId = expect.any(String) } of expected.deployments) {
      const listed = deployments.find((deployment) => deployment.id === id)
      expect(listed).toMatchObject({ name, status })
      expect(listed?.runs, name).toBeGreaterThanOrEqual(runs)
      const shown = await api.json<{ graph: Graph; bundleId: string }>(`deployments/${id}`)
      expect(shown.bundleId, name).toEqual(bundleId)
      expect(errorsOf(confirmChanges(shown.graph)), name).toEqual([])
      const { sums } = await api.json<{ sums: { bytes: number } }>(`operator/usage?search=${id}`)
      if (runs > 0) expect(sums.bytes, name).toBeGreaterThan(0)
    }
  })

  test('shows its runs, and the amounts of the settled ones', async () => {
    const { runs: all } = await api.json<{ runs: object[] }>('runs?limit=200')
    expect(all.length).toBeGreaterThanOrEqual(expected.runs)
    const { runs } = await api.json<{ runs: { id: string; amount?: string }[] }>('runs?status=settled&limit=200')
    for (const { id, amount } of expected.settled) {
      expect(runs.find((run) => run.id === id)?.amount, id).toBe(amount)
      expect(await api.json(`runs/${id}`), id).toMatchObject({ id, status: 'settled' })
    }
  })

  test('has the second anchor beside the first, and its feeds keep their addresses', async () => {
    const node = createPublicClient({ transport: http(api.chainRpcUrl) })
    const localChain = async () => (await api.json<{ chains: ChainInfo[] }>('chains')).chains.find(({ id }) => id === target.chain)
    await expect.poll(async () => (await localChain())?.secondAnchor?.toLowerCase(), { timeout: 90_000 }).toBe(ANCHOR_ADDRESS)
    const anchors = [getAddress((await localChain())?.anchor ?? ''), getAddress(ANCHOR_ADDRESS)]
    expect(anchors).toContain(getAddress(target.anchor))
    for (const address of anchors) expect(await node.getCode({ address }), address).toMatch(/^0x.+/)
    for (const { deployment, address } of [{ deployment: recorded.deployment.id, address: target.receiver }, ...(expected.feeds ?? [])]) {
      const { targets } = await api.json<Deployment>(`deployments/${deployment}`)
      expect(
        targets.map((one) => one.address.toLowerCase()),
        deployment,
      ).toContain(address)
    }
    const [roundId] = await node.readContract({ address: getAddress(target.receiver), abi: aggregator, functionName: 'latestRoundData' })
    expect(roundId).toBeGreaterThan(0n)
  })

  test('serves the same evidence for its released runs, and the command line verifies it', async () => {
    for (const file of Object.keys(expected.evidence ?? { 'evidence.json': '' })) {
      const old = readReleased<Evidence>(folder, file)
      const now = await api.json<Evidence>(`runs/${old.run.id}/evidence`)
      for (const part of [...SIGNED_PARTS, 'deployment'] as const) expect(now[part], `${part} of ${file}`).toEqual(old[part])
    }
    const served = await api.json<Evidence>(`runs/${recorded.run.id}/evidence`)
    const { status, stdout } = spawnSync(process.execPath, [PHAT, 'verify', '-'], { input: JSON.stringify(served), encoding: 'utf8' })
    expect([EXIT.ok, EXIT.notReplayed], stdout).toContain(status)
    expect(stdout).toContain('A quorum signed every report')
  })

  // The runs that these tests add come after the checks above, and fill the time until a schedule is due.
  if (release === 'ea396256') testRelease(() => api)
  if ('metrics' in expected && !release.endsWith('/separate')) testRecorded(folder, source, () => api)

  const schedules = expected.deployments.filter(({ is = 'schedule' }) => is === 'schedule')
  if (schedules.length > 0)
    test('runs its schedules again', async () => {
      for (const { id, name, runs } of schedules) {
        const newStatuses = async () =>
          (await api.json<{ runs: { number: number; status: string }[] }>(`runs?deployment=${id}`)).runs
            .filter(({ number }) => number > runs)
            .map(({ status }) => status)
        // A run is skipped when the committee agrees on a price that has not moved enough to be written.
        await expect
          .poll(newStatuses, { message: `${name} runs again`, timeout: SCHEDULE_TIMEOUT_MS, interval: 500 })
          .toEqual(expect.arrayContaining([expect.stringMatching(/^(settled|skipped)$/)]))
      }
    })
})
