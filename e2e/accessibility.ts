import AxeBuilder from '@axe-core/playwright'
import type { Page } from '@playwright/test'

const RULES = ['wcag2a', 'wcag2aa', 'wcag21aa', 'wcag22aa']

/** What axe finds serious on a page in either theme, as `theme, rule: first element`. The page is light afterwards. */
export async function findSeriousViolations(page: Page): Promise<string[]> {
  const found: string[] = []
  for (const theme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme: theme, reducedMotion: 'reduce' })
    await page.locator(`html[data-theme="${theme}"]`).waitFor()
    const options = { runOnly: { type: 'tag' as const, values: RULES }, resultTypes: ['violations' as const] }
    // The pages have no frames of other sites, for which each look would open a page of its own.
    const { violations } = await new AxeBuilder({ page }).setLegacyMode().options(options).analyze()
    for (const { id, impact, nodes } of violations)
      if (impact === 'serious' || impact === 'critical') found.push(`${theme}, ${id}: ${nodes[0]?.html.slice(0, 160)}`)
  }
  return found
}
