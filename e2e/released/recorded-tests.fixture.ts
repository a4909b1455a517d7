import { renameSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import { openFolder } from '@/engine/host/node/folder'
import { createTestNode } from '@/engine/host/node/node-process.fixture'
import { monitorUrlIn, readMetricNames } from '../../scripts/release/metric-names'
import { connectAsOwner, type Owner, sendPrice, startRun } from '../../scripts/release/owner-actions'
import { LOCAL_CHAIN } from '../../scripts/release/throwaway'
import type { Expected, ReleasedInstallation, Source } from './installation.fixture'
import { readReleased } from './releases.fixture'

/** The `expected.json` that `npm run release:record` writes. */
interface Recorded extends Expected {
  instance: string
  failed: { id: string }[]
  feeds: { deployment: string; address: string; now: object }[]
  pinnedRun: string
  /** The statement of the deployment that is `payList`. Releases have it from 0.6.0 on. */
  statement?: { payments: object[]; totals: object[]; counts: object }
  customBrick: { id: string }
  statusPage: { slug: string }
  operator: { name: string; address: string }
  /** `node` is missing if the release’s nodes had no metrics. */
  metrics: { web: string[]; engine: string[]; node?: string[] }
  members: { id: string; name: string; role: string; apiToken: string }[]
  throwaway: { accessToken: string; backupPassphrase: string; secret: { name: string; value: string }; owner: Owner }
}

interface Deployment {
  versions: object[]
  targets: { address: string; feed: { now: { amount?: string; roundId?: string } } }[]
}

const POLL = { timeout: 120_000, interval: 250 }

/**
 * Registers the tests for an installation that `npm run release:record` recorded. The tests that read come first, because the later ones
 * add runs.
 * @param api returns the running installation, which exists only once the tests run
 */
export function testRecorded(folder: string, source: Source, api: () => ReleasedInstallation): void {
  const expected = readReleased<Recorded>(folder, 'expected.json')
  const { accessToken, owner, secret } = expected.throwaway
  const idOf = (purpose: string) => expected.deployments.find(({ is }) => is === purpose)?.id ?? `no deployment is ${purpose}`
  const deployment = (id: string) => api().json<Deployment>(`deployments/${id}`)
  const feedOf = async (id: string) => (await deployment(id)).targets[0]?.feed.now
  const expectSettled = (runId: string) => expect.poll(() => api().json(`runs/${runId}`), POLL).toMatchObject({ status: 'settled' })

  const expectMetrics = async (origin: string, names: string[]) =>
    expect(await readMetricNames(origin, accessToken)).toEqual(expect.arrayContaining(names))

  /** Runs a deployment that the release has run twice. */
  async function expectThirdRound(id: string) {
    await expectSettled(await startRun(connectAsOwner(api().url, accessToken, owner), owner, id))
    await expect.poll(() => feedOf(id), POLL).toMatchObject({ roundId: '3' })
  }

  async function expectSumToGrow(id: string) {
    const sum = Number((await feedOf(id))?.amount)
    await expectThirdRound(id)
    // The stored sum holds two prices. If it had been lost, the feed would now show a single price.
    expect(Number((await feedOf(id))?.amount)).toBeGreaterThan(sum)
  }

  test('keeps its instance id, versions, feed values, and failed and pinned runs', async () => {
    expect(await api().json('health')).toMatchObject({ instance: expected.instance })
    for (const { id, name, versions = 1 } of expected.deployments) expect((await deployment(id)).versions, name).toHaveLength(versions)
    for (const { deployment: id, address, now } of expected.feeds.filter((feed) => feed.deployment !== idOf('schedule')))
      expect((await deployment(id)).targets.find((target) => target.address.toLowerCase() === address)?.feed.now, id).toMatchObject(now)
    for (const { id } of expected.failed) expect(await api().json(`runs/${id}`)).toMatchObject({ status: 'failed' })
    expect(await api().json(`runs/${expected.pinnedRun}`)).toMatchObject({ pinned: true })
  })

  test('keeps its team’s tokens, its operator, its custom brick and its public status page', async () => {
    for (const { apiToken: token, ...member } of expected.members) expect(await api().json('session', { token })).toMatchObject({ member })
    expect(await api().json(`operators/${expected.operator.address}`)).toMatchObject(expected.operator)
    const { bricks } = await api().json<{ bricks: object[] }>('custom-bricks')
    expect(bricks).toContainEqual(expect.objectContaining(expected.customBrick))
    expect(await api().json(`status/${expected.statusPage.slug}`, { token: '' })).toMatchObject({ deployment: idOf('feed') })
  })

  const { statement } = expected
  if (statement)
    test('gives a pay list’s statement with the same rows and totals', async () =>
      expect(await api().json(`deployments/${idOf('payList')}/payments`)).toMatchObject(statement))

  if (expected.deployments.some(({ is }) => is === 'sources'))
    test('goes on writing the feed of a Sources brick', () => expectThirdRound(idOf('sources')))

  test('writes the price of a webhook message that is signed with the stored secret', async () => {
    await expectSettled(await sendPrice(api().url, idOf('webhookHmac'), secret.value, '12.5'))
    await expect.poll(() => feedOf(idOf('webhookHmac')), POLL).toMatchObject({ roundId: '2', amount: '12.50000000' })
  })

  test('adds the next price to the sum that it stored', () => expectSumToGrow(idOf('stateful')))

  // A backup does not hold the node.
  if (source === 'installation.tar.br')
    test('starts its operator’s node, which continues its own sum', async () => {
      function provideFolder(dir: string) {
        renameSync(api().nodeFolder, dir)
        return openFolder(dir)
      }
      const node = createTestNode({ name: 'released', at: api().url, rpc: { [LOCAL_CHAIN]: api().chainRpcUrl }, provideFolder })
      onTestFinished(() => node.close())
      await node.start()
      await expect.poll(() => api().json(`operators/${node.address}`), POLL).toMatchObject({ isOnline: true })
      await expectSumToGrow(idOf('operator'))
      // The node’s folder remembers --monitor.
      if (expected.metrics.node) await expectMetrics(monitorUrlIn(node.log()), expected.metrics.node)
    })

  test('serves every released metric', async () => {
    await expectMetrics(api().url, expected.metrics.web)
    await expectMetrics(api().engineUrl, expected.metrics.engine)
  })
}
