import { Fault } from '../../../bricks/kit'
import { hostToApprove, parseRedirectHosts } from '../../../bricks/kit/access/redirect-hosts'
import type { GraphNode } from '../../workflow/graph/graph'
import { quoteWord } from '../terminal/quote-word'
import { oneLine } from '../terminal/safe-console'
import { maskKeys } from './plain-keys'
import { printSection } from './print-review'

/** A source that cannot be read until the user approves the host to which it redirects. */
export interface Redirect {
  name: string
  host: string
}

/** Returns the redirect because of which a request failed. Any other error is thrown again, with the URL’s keys hidden. */
export function redirectOf(error: unknown, name: string, { url, redirectHosts = '' }: GraphNode['config']): Redirect {
  const host = error instanceof Fault && hostToApprove(error, parseRedirectHosts(String(redirectHosts)))
  if (host) return { name, host }
  if (error instanceof Error) error.message = maskKeys(error.message, String(url))
  throw error
}

const LABEL = 'Follow it, without keys or tokens'
const questionOf = (host: string) => `The source redirects to another host, ${host}. Do you trust that host for the value?`

export function printRedirect({ name, host }: Redirect): void {
  console.log(oneLine(name))
  printSection('Questions', [questionOf(host), `  --redirect-host ${quoteWord(host)}  ${LABEL}`])
}

/** Returns the question as `--json` prints a source. */
export function redirectJson({ name, host }: Redirect) {
  const options = [{ label: LABEL, choices: {}, arguments: ['--redirect-host', host] }]
  return { source: name, rows: [], guards: {}, doubts: [], questions: [{ choice: 'redirectHost', text: questionOf(host), options }] }
}
