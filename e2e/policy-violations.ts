import type { BrowserContext } from '@playwright/test'

// The console is silent about a violation whose error is caught, and about those of workers.
const logViolations = () =>
  addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI, sourceFile }) =>
    console.error(`Content Security Policy: ${violatedDirective} blocks ${blockedURI} of ${sourceFile}`),
  )

/** Adds to a list what the content security policy blocks in the pages and workers of a context. */
export function recordCspViolations(context: BrowserContext, found: string[]): void {
  // A context or a worker may have ended by then.
  const gone = () => {}
  context.addInitScript(logViolations).catch(gone)
  context.on('page', (page) => page.on('worker', (worker) => worker.evaluate(logViolations).catch(gone)))
  context.on('console', (message) => {
    if (/Content.Security.Policy/i.test(message.text())) found.push(`${message.page()?.url()}: ${message.text()}`)
  })
}
