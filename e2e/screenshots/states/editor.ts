import type { Page } from '@playwright/test'
import loopExample from '../../../bricks/loop/example.json' with { type: 'json' }
import { brokenGraph, misspeltGraph, singleBrickGraph } from '../graphs'
import { expect, openWorkflowMenu } from '../shared-steps'
import type { Stage, State } from '../state'
import { offlineStates } from './offline'
import { versionStates } from './versions'

/** Opens the deployed demo workflow in the editor, or another URL. */
async function openEditor({ page, fixtures }: Stage, address = `/w/${fixtures.workflow}`): Promise<void> {
  await page.goto(address)
  await expect(page.locator('.react-flow__node').first()).toBeVisible()
}

/** Creates a workflow for one screenshot, and deletes it afterwards. */
async function withWorkflow(stage: Stage, graph: object, steps: (stage: Stage) => Promise<void>): Promise<void> {
  const reply = await stage.page.request.post('/api/v1/workflows', { data: { graph } })
  const { id } = await reply.json()
  await openEditor(stage, `/w/${id}`)
  await steps(stage)
  await stage.page.request.delete(`/api/v1/workflows/${id}`)
}

const isPhone = (page: Page): boolean => (page.viewportSize()?.width ?? 0) < 768

/** A brick of the workflow, which a phone shows as a list. */
const brickOf = (page: Page, title: string) =>
  (isPhone(page)
    ? page.getByRole('button', { name: new RegExp(`^${title}(?!,)`) })
    : page.getByRole('group', { name: new RegExp(`^${title}(,|$)`) })
  ).first()

async function dryRun(page: Page): Promise<void> {
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByText(/Agreed on|Refused|needed|nothing written/).first()).toBeAttached()
  await expect(page.getByRole('toolbar', { name: 'Seen by' }).getByRole('button', { pressed: true })).toBeVisible()
  await expect(page.getByRole('toolbar', { name: 'Seen by' }).getByRole('status')).toHaveCount(0)
}

async function addWrongValues(page: Page, count: number): Promise<void> {
  await page.getByRole('button', { name: 'Faults', exact: true }).click()
  await page.getByRole('button', { name: 'Per worker', exact: true }).click()
  const slider = page.getByRole('slider', { name: /^Wrong value/ })
  await slider.focus()
  for (let step = 0; step < count; step++) await page.keyboard.press('ArrowRight')
  await dryRun(page)
}

const pressed = (name: string, keys: string, shows: (page: Page) => Promise<void>, only?: 'wide'): State => ({
  name,
  ...(only ? { only } : {}),
  steps: async (stage) => {
    await openEditor(stage)
    await stage.page.keyboard.press(keys)
    await shows(stage.page)
  },
})

const dialog = async (page: Page) => expect(page.getByRole('dialog')).toBeVisible()

/** Bricks whose settings follow from others: name of the picture, brick, title, settings. */
const shownSettings = [
  [
    'pages',
    'http-fetch',
    'HTTP fetch',
    { url: 'https://market.demo.invalid/list', pages: 'cursor', nextPath: '$.next', pageParam: 'cursor' },
  ],
  ['exchange', 'http-fetch', 'HTTP fetch', { url: 'https://market.demo.invalid/balance', auth: 'exchange', authExchange: 'okx' }],
  ['ipfs', 'storage-read', 'Storage read', { from: 'ipfs' }],
  ['write-kubo', 'storage-write', 'Storage write', { to: 'ipfs' }],
  ['write-pinata', 'storage-write', 'Storage write', { to: 'ipfs', service: 'pinata' }],
  ['write-pinning-bucket', 'storage-write', 'Storage write', { to: 'ipfs', service: 's3' }],
  ['write-filecoin', 'storage-write', 'Storage write', { to: 'filecoin' }],
  ['write-arweave', 'storage-write', 'Storage write', { to: 'arweave' }],
  ['telegram', 'notify', 'Notify', { channel: 'telegram' }],
  ['convert', 'convert', 'Convert', { to: 'price' }],
] as const

/** The editor, from an empty canvas to a refused dry run. */
export const editorStates: readonly State[] = [
  {
    name: 'editor-empty',
    steps: async ({ page }) => {
      await page.goto('/w/new')
      await expect(page.getByText('What should the chain know?')).toBeVisible()
    },
  },
  { name: 'editor-template', steps: (stage) => openEditor(stage, '/w/new?template=eth-usd-demo') },
  ...['governance-vote', 'liquidation-alert'].map(
    (slug): State => ({
      name: `editor-chain-trigger-${slug}`,
      steps: async ({ page }) => {
        await page.goto(`/w/new?template=${slug}`)
        await expect(page.getByText('Notify', { exact: true }).filter({ visible: true }).first()).toBeVisible()
      },
    }),
  ),
  {
    name: 'editor-brick-selected',
    steps: async (stage) => {
      await openEditor(stage)
      await brickOf(stage.page, 'Price oracle').click()
      await expect(stage.page.locator('[data-field]:visible').first()).toBeVisible()
    },
  },
  {
    name: 'editor-problems',
    only: 'wide',
    steps: (stage) =>
      withWorkflow(stage, brokenGraph, async ({ page }) => {
        await page.keyboard.press('p')
        await expect(page.getByRole('button', { name: /^Next/ })).toBeVisible()
      }),
  },
  {
    name: 'editor-invalid-settings',
    steps: (stage) =>
      withWorkflow(stage, misspeltGraph, async ({ page }) => {
        if (!isPhone(page)) await page.keyboard.press('p')
        await brickOf(page, 'JSON select').click()
        await expect(page.getByRole('button', { name: 'Use $.RAW.ETH.USD' }).first()).toBeVisible()
      }),
  },
  pressed('editor-palette', 'ControlOrMeta+k', dialog),
  pressed('editor-help', 'Shift+?', dialog),
  pressed(
    'editor-find',
    'ControlOrMeta+f',
    async (page) => expect(page.getByRole('combobox', { name: 'Find in this workflow' })).toBeVisible(),
    'wide',
  ),
  {
    name: 'editor-dry-run',
    steps: async (stage) => {
      await openEditor(stage)
      await dryRun(stage.page)
    },
  },
  ...(
    [
      ['editor-dry-run-outliers', 2],
      ['editor-dry-run-refused', 3],
    ] as const
  ).map(
    ([name, faultyWorkers]): State => ({
      name,
      only: 'wide',
      steps: async (stage) => {
        await openEditor(stage)
        await dryRun(stage.page)
        await addWrongValues(stage.page, faultyWorkers)
      },
    }),
  ),
  ...offlineStates,
  {
    name: 'editor-undeployed-changes',
    steps: async (stage) => {
      await openEditor(stage, `/w/${stage.fixtures.webhookWorkflow}`)
      const liveBar = stage.page.getByRole('region', { name: 'Deployment status' })
      await expect(liveBar.getByRole('button', { name: 'Undeployed changes' })).toBeVisible()
    },
  },
  {
    name: 'editor-share',
    steps: async (stage) => {
      await openEditor(stage)
      await stage.page.getByRole('button', { name: 'Share' }).click()
      await expect(stage.page.getByRole('textbox', { name: 'Link' })).toBeVisible()
    },
  },
  {
    name: 'editor-import',
    steps: async (stage) => {
      await openEditor(stage)
      await openWorkflowMenu(stage.page)
      await stage.page.getByRole('menuitem', { name: /^Import/ }).click()
      await dialog(stage.page)
    },
  },
  ...versionStates,
  ...shownSettings.map(
    ([name, brick, title, config]): State => ({
      name: `editor-brick-${name}`,
      steps: (stage) =>
        withWorkflow(stage, singleBrickGraph(brick, config), async ({ page }) => {
          await brickOf(page, title).click()
          await expect(page.locator('[data-field]:visible').first()).toBeVisible()
        }),
    }),
  ),
  {
    name: 'editor-loop-items',
    only: 'wide',
    steps: (stage) =>
      withWorkflow(stage, loopExample, async ({ page }) => {
        await dryRun(page)
        await brickOf(page, 'Formula').click()
        await expect(page.getByRole('table', { name: 'Each item of the loop' })).toBeVisible()
      }),
  },
  {
    name: 'editor-missing',
    steps: async ({ page }) => {
      await page.goto('/w/no-such-workflow')
      await expect(page.locator('main').getByRole('link').first()).toBeVisible()
    },
  },
]
