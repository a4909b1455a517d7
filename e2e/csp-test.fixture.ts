import { test as base, expect } from '@playwright/test'
import { recordCspViolations } from './policy-violations'

/** Playwright's `test`, which also fails if the content security policy blocks anything in any context of the browser. */
export const test = base.extend<{ checkCsp: undefined }, { violations: string[] }>({
  violations: [
    async ({ browser }, use) => {
      const found: string[] = []
      browser.on('context', (context) => recordCspViolations(context, found))
      await use(found)
    },
    { scope: 'worker', auto: true },
  ],
  checkCsp: [
    async ({ violations }, use) => {
      await use(undefined)
      expect(violations.splice(0), 'blocked by the content security policy').toEqual([])
    },
    { auto: true },
  ],
})
