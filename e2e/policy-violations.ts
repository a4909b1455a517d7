import type { BrowserContext } from '@playwright/test'

// The console does not report a violation whose error is caught, or one in a worker, so this listener logs them.
const logViolations = () =>
  addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI, sourceFile }) =>
    console.error(`Content Security Policy: ${violatedDirective} blocks ${blockedURI} of ${sourceFile}`),
  )

/** Appends to `found` every violation of the content security policy in the pages and workers of a context. */
export function recordCspViolations(context: BrowserContext, found: string[]): void {
  // The context or the worker may be closed before the script is installed.
  const ignore = () => {}
  context.addInitScript(logViolations).catch(ignore)
  context.on('page', (page) => page.on('worker', (worker) => worker.evaluate(logViolations).catch(ignore)))
  context.on('console', (message) => {
    if (/Content.Security.Policy/i.test(message.text())) found.push(`${message.page()?.url()}: ${message.text()}`)
  })
}
