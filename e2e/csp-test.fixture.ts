import { expect, test as plain } from '@playwright/test'
import { recordCspViolations } from './policy-violations'

/** A journey, which also fails where the content security policy blocks anything in any of its browser’s contexts. */
export const test = plain.extend<{ keepsPolicy: undefined }, { violations: string[] }>({
  violations: [
    async ({ browser }, use) => {
      const found: string[] = []
      browser.on('context', (context) => recordCspViolations(context, found))
      await use(found)
    },
    { scope: 'worker', auto: true },
  ],
  keepsPolicy: [
    async ({ violations }, use) => {
      await use(undefined)
      expect(violations.splice(0), 'blocked by the content security policy').toEqual([])
    },
    { auto: true },
  ],
})
