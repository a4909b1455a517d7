import { expect, type Locator, type Page } from '@playwright/test'
import { brick, openEmpty, pasteText, savedGraph, wireWords } from './editor.fixture'
import { test } from './test.fixture'

const node = (id: string, name: string, version: number, config: object, x: number, y: number) => ({
  id,
  brick: name,
  version,
  config,
  position: { x, y },
})

const wire = (text: string) => {
  const [from, to] = text.split(' → ').map((end) => ({ node: end.split('.')[0], port: end.split('.')[1] }))
  return { from, to }
}

const GUARDED_FEED = {
  format: 'phat.graph/1',
  name: 'Above 9000',
  nodes: [
    node('start', 'manual', 1, {}, 0, 0),
    node('price', 'price-oracle', 6, { pair: 'ETH/USD', demo: true }, 0, 240),
    node('agree', 'median', 1, {}, 280, 240),
    node('above', 'condition', 3, { operator: 'gt', right: '9000' }, 560, 0),
    node('moved', 'deviation', 3, {}, 560, 240),
    node('feed', 'feed-write', 1, {}, 840, 480),
  ],
  wires: [
    'start.run → price.run',
    'price.price → agree.value',
    'agree.value → above.left',
    'agree.value → moved.value',
    'agree.value → feed.value',
    'above.true → feed.run',
  ].map(wire),
  meta: { summary: '', tags: [], targets: {} },
}

async function dragOntoCard(page: Page, source: Locator, port: string, target: Locator): Promise<void> {
  await source.locator(`.react-flow__handle.source[data-handleid="${port}"]`).hover()
  await page.mouse.down()
  const box = await target.boundingBox()
  if (!box) throw new Error('The card is not visible.')
  await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2, { steps: 8 })
  await page.mouse.up()
}

test('a write keeps its conditions, or the editor says which one it lost', async ({ page }) => {
  await openEmpty(page)
  await pasteText(page, JSON.stringify(GUARDED_FEED))
  const [condition, feed] = [brick(page, 'Condition'), brick(page, 'Feed write')]
  const expectChain = () =>
    expect
      .poll(async () => wireWords((await savedGraph(page)) ?? { name: '', nodes: [], wires: [], meta: {} }))
      .toEqual(expect.arrayContaining(['above.true → moved.run', 'moved.pass → feed.run']))

  await test.step('a second control wire adds its condition', async () => {
    await dragOntoCard(page, brick(page, 'Deviation'), 'pass', feed)
    await expectChain()
  })
  await test.step('the opposite signal needs an answer, and replacing gives a notice with Undo', async () => {
    await dragOntoCard(page, condition, 'false', feed)
    const question = page.getByRole('dialog', { name: 'When should Feed write run?' })
    await expect(question).toContainText('These two never happen in the same run.')
    await question.getByRole('button', { name: /^Only on the new signal/ }).click()
    const notice = page.locator('[data-sonner-toast]', { hasText: 'Feed write lost a condition' })
    await expect(notice).toContainText('“True” of Condition')
    await notice.getByRole('button', { name: 'Undo' }).click()
    await expect(page.locator('.react-flow__edge[data-id="feed.run<moved.pass"]')).toBeAttached()
    await expectChain()
  })
  await test.step('a right-click on the empty canvas opens its menu', async () => {
    await page.locator('.react-flow__pane').click({ button: 'right', position: { x: 12, y: 12 } })
    await expect(page.getByRole('menuitem', { name: /^Select all/ })).toBeVisible()
  })
})
