import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import AxeBuilder from '@axe-core/playwright'
import type { Page } from '@playwright/test'

const WCAG_TAGS = ['wcag2a', 'wcag2aa', 'wcag21aa', 'wcag22aa']
/** The themes differ only in colours, so only these rules have to run in both. */
const COLOUR_RULES = ['color-contrast', 'link-in-text-block']
const DIALOG = '[role=dialog]'

const AXE_SOURCE = readFileSync(createRequire(import.meta.resolve('@axe-core/playwright')).resolve('axe-core/axe.min.js'), 'utf8')

type Options = Parameters<AxeBuilder['options']>[0]

async function scan(page: Page, label: string, options: Options, within?: string): Promise<string[]> {
  // AxeBuilder would send and compile axe's source for every scan; once per document is enough.
  const axeSource = (await page.evaluate(() => 'axe' in window)) ? ';' : AXE_SOURCE
  // Legacy mode does not open a blank page for each scan. It skips cross-origin frames, of which the app has none.
  const axe = new AxeBuilder({ page, axeSource }).setLegacyMode().options({ ...options, resultTypes: ['violations'] })
  const { violations } = await (within === undefined ? axe : axe.include(within)).analyze()
  return violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .map(({ id, nodes }) => `${label}, ${id}: ${nodes[0]?.html.slice(0, 160)}`)
}

/**
 * Returns the serious and critical violations that axe finds in either theme, as `theme, rule: first element`. While a dialog is open,
 * colours are checked only inside it. The page stays in the theme that was checked last, because each switch restyles all of it.
 */
export async function findSeriousViolations(page: Page): Promise<string[]> {
  const hasDialog = (await page.locator(DIALOG).filter({ visible: true }).count()) > 0
  const isDark = await page.evaluate(() => matchMedia('(prefers-color-scheme: dark)').matches)
  const [first, second] = isDark ? (['dark', 'light'] as const) : (['light', 'dark'] as const)
  const allRules: Options = { runOnly: { type: 'tag', values: WCAG_TAGS } }
  const scanColours = (theme: string) =>
    scan(page, theme, { runOnly: { type: 'rule', values: COLOUR_RULES } }, hasDialog ? DIALOG : undefined)
  async function showTheme(colorScheme: 'light' | 'dark') {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
    await page.locator(`html[data-theme="${colorScheme}"]`).waitFor()
  }

  await showTheme(first)
  const withoutColours = Object.fromEntries(COLOUR_RULES.map((rule) => [rule, { enabled: false }]))
  const found = hasDialog
    ? [...(await scan(page, first, { ...allRules, rules: withoutColours })), ...(await scanColours(first))]
    : await scan(page, first, allRules)
  await showTheme(second)
  return [...found, ...(await scanColours(second))]
}
