import { existsSync } from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { testRelease } from './ea396256-tests.fixture'
import { type Expected, type ReleasedInstallation, type Source, startReleased } from './installation.fixture'
import { readReleased, releases } from './releases.fixture'

const SOURCES: Source[] = ['installation.tar.br', 'installation.backup']

/** The released schedules are due every minute, and a busy machine may miss a due time. */
const SCHEDULE_TIMEOUT_MS = 240_000

const cases = releases.flatMap((release) =>
  SOURCES.filter((source) => existsSync(path.join(release.folder, source))).map((source) => ({ ...release, source })),
)

describe.each(cases)('release $commit, started from its $source', ({ commit, folder, source }) => {
  const expected = readReleased<Expected>(folder, 'expected.json')
  let api: ReleasedInstallation

  beforeAll(async () => {
    api = await startReleased(folder, source)
  }, 300_000)
  afterAll(() => api?.stop())

  test('lists its workflows', async () => {
    const { workflows } = await api.json<{ workflows: { name: string }[] }>('workflows')
    expect(workflows.map(({ name }) => name).sort()).toEqual(expected.workflows.toSorted())
  })

  test('shows each deployment with its status, runs and usage, and its graph still compiles to its bundle id', async () => {
    const { deployments } = await api.json<{ deployments: { id: string; runs: number }[] }>('deployments')
    expect(deployments).toHaveLength(expected.deployments.length)
    for (const { id, name, status, runs } of expected.deployments) {
      const listed = deployments.find((deployment) => deployment.id === id)
      expect(listed).toMatchObject({ name, status })
      expect(listed?.runs, name).toBeGreaterThanOrEqual(runs)
      const { graph, bundleId } = await api.json<{ graph: object; bundleId: string }>(`deployments/${id}`)
      expect(await api.json('compile', { body: { graph } }), name).toMatchObject({ bundleId })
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

  test('runs its schedules again', async () => {
    for (const { id, name, runs, is = 'schedule' } of expected.deployments) {
      if (is !== 'schedule') continue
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

  if (commit === 'ea396256') testRelease(() => api)
})
