import { CAUSES } from '../../../engine/protocol/health/findings/causes'
import { expect, open, openChanged, withReply } from '../shared-steps'
import type { Stage, State } from '../state'

const deploymentApi = 'deployments/0x[0-9a-f]{64}'
const runApi = 'runs/0x[0-9a-f]{64}'
const someId = `0x${'1'.repeat(64)}`

/** An exchange that no longer lists the pair. */
const lostSource = {
  ...CAUSES.source_gone,
  cause: 'source_gone',
  card: 'finding-oracle-okx',
  isSymptom: false,
  sinceMs: Date.now(),
  message: '',
  headline: 'OKX no longer counts.',
  detail: 'Instrument ID does not exist (51001).',
  fix: { kind: 'edit', title: 'Leave OKX out', node: 'oracle', settings: { sources: ['coinbase', 'kraken', 'bitstamp'] } },
}
/** An alert that could not be sent. */
const stopped = {
  subject: '',
  code: 'feed_stopped',
  text: 'The feed is stale: a write is 15 min overdue, and is expected every 5 min.',
  remedy: 'Check its runs, the chain’s node and the relayer’s balance.',
  sinceMs: 0,
  mend: null,
  problem: 'hooks.slack.com responded with 404: “no_service”.',
}

const failedRun = {
  ...CAUSES.run_failed,
  cause: 'run_failed',
  card: 'finding-runs',
  isSymptom: false,
  sinceMs: Date.now(),
  message: '',
  headline: 'Price oracle failed: The reply is not JSON: “Service restarting”.',
  remedy: 'Open the URL in a browser: the source may require an API key, a captcha or another path.',
  runId: someId,
}

const abandonedFeed = {
  chain: 'eip155:31337',
  chainName: 'Local chain',
  address: `0x${'3f9a'.repeat(10)}`,
  description: 'ETH / USD',
  decimals: 2,
  sinceVersion: 2,
  sinceMs: Date.now() - 3_600_000,
  replacement: { address: `0x${'b42c'.repeat(10)}`, description: 'ETH / USD', decimals: 8 },
}

/** Opens the deployment whose runs are refused. */
async function openRefusing({ page, fixtures }: Stage): Promise<void> {
  const { deploymentId } = await (await page.request.get(`/api/v1/runs/${fixtures.refused}`)).json()
  await open(page, `/deployments/${deploymentId}`)
}

async function openFailureInEditor(stage: Stage): Promise<void> {
  await openRefusing(stage)
  await stage.page.locator('#finding-runs summary').click()
  await stage.page.getByRole('link', { name: 'Open in the editor' }).click()
  await expect(stage.page.getByRole('region', { name: 'Failed in this run' })).toBeVisible()
}

/** The pages of a deployment and of a run. */
export const deployedStates: readonly State[] = [
  {
    name: 'deployment-owner',
    as: 'owner',
    steps: async ({ page, fixtures }) => {
      await open(page, `/deployments/${fixtures.deployment}`)
      await expect(page.locator('[data-feed-value]')).toBeVisible()
    },
  },
  ...['sources', 'integration', 'settings'].map(
    (tab): State => ({
      name: `deployment-${tab}`,
      as: 'owner',
      steps: ({ page, fixtures }) => open(page, `/deployments/${fixtures.deployment}?tab=${tab}`),
    }),
  ),
  { name: 'deployment-signed-out', steps: ({ page, fixtures }) => open(page, `/deployments/${fixtures.deployment}`) },
  { name: 'deployment-webhook', as: 'owner', steps: ({ page, fixtures }) => open(page, `/deployments/${fixtures.webhookDeployment}`) },
  {
    name: 'deployment-alerts',
    as: 'owner',
    steps: ({ page, fixtures }) =>
      openChanged(page, `/deployments/${fixtures.deployment}`, deploymentApi, (reply) => ({
        ...reply,
        findings: [lostSource],
        notices: [stopped],
      })),
  },
  {
    name: 'deployment-run-failed',
    as: 'owner',
    steps: ({ page, fixtures }) =>
      openChanged(page, `/deployments/${fixtures.deployment}`, deploymentApi, (reply) => ({
        ...reply,
        health: { ...Object(reply.health), lastOutcome: 'failed', failureStatuses: ['refused'] },
        findings: [failedRun],
      })),
  },
  {
    name: 'deployment-abandoned-feed',
    as: 'owner',
    steps: ({ page, fixtures }) =>
      openChanged(page, `/deployments/${fixtures.deployment}`, deploymentApi, (reply) => ({ ...reply, abandonedFeeds: [abandonedFeed] })),
  },
  { name: 'failure-in-deployment', as: 'owner', steps: openRefusing },
  { name: 'failure-in-editor', as: 'owner', steps: openFailureInEditor },
  {
    name: 'failure-in-brick-list',
    as: 'owner',
    only: 'phone',
    steps: async (stage) => {
      await openFailureInEditor(stage)
      await stage.page.keyboard.press('Escape')
    },
  },
  {
    name: 'failure-pruned-in-editor',
    as: 'owner',
    steps: async ({ page, fixtures }) => {
      await page.route(/\/evidence$/, (route) => route.fulfill({ status: 410 }))
      await openChanged(page, `/w/new?run=${fixtures.refused}`, runApi, (reply) => ({ ...reply, clearedMs: Date.now() }))
      await expect(page.getByText('it cannot be replayed')).toBeVisible()
    },
  },
  { name: 'deployment-missing', steps: ({ page }) => open(page, `/deployments/${someId}`) },
  { name: 'deployment-loading', steps: withReply(`/deployments/${someId}`, deploymentApi, 'waits') },
  { name: 'deployment-failed', steps: withReply(`/deployments/${someId}`, deploymentApi, 'fails') },
  {
    name: 'run-settled',
    steps: async ({ page, fixtures }) => {
      await open(page, `/runs/${fixtures.settled}`)
      await expect(page.getByRole('region', { name: 'Proof' }).getByRole('heading')).toContainText('Verified')
    },
  },
  { name: 'run-refused', steps: ({ page, fixtures }) => open(page, `/runs/${fixtures.refused}`) },
  { name: 'run-effects', steps: ({ page, fixtures }) => open(page, `/runs/${fixtures.retrying}`) },
  {
    name: 'run-pruned',
    as: 'owner',
    steps: ({ page, fixtures }) =>
      openChanged(page, `/runs/${fixtures.settled}`, runApi, (reply) => ({
        ...reply,
        clearedMs: Date.now(),
        input: null,
        observations: [],
        attestations: [],
        events: (reply.events as { type: string }[]).filter(({ type }) => type.startsWith('settlement.') || type === 'run.ended'),
      })),
  },
  {
    name: 'run-in-progress',
    as: 'owner',
    steps: async ({ page, fixtures }) => {
      await page.route(/\/events(\?|$)/, () => {})
      await openChanged(page, `/runs/${fixtures.settled}`, runApi, (reply) => ({
        ...reply,
        status: 'observing',
        reason: '',
        endedMs: null,
        settlements: [],
        attestations: [],
        events: (reply.events as unknown[]).slice(0, 4),
      }))
    },
  },
  { name: 'run-missing', steps: ({ page }) => open(page, `/runs/${someId}`) },
  { name: 'run-loading', steps: withReply(`/runs/${someId}`, runApi, 'waits') },
  { name: 'run-failed', steps: withReply(`/runs/${someId}`, runApi, 'fails') },
]
