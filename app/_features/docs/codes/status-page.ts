import type { CodeGroup } from './entry'

/** Errors of public status pages. */
export const statusPageCodes: CodeGroup = {
  id: 'status-page',
  title: 'Status pages',
  text: 'An owner can create a status page for the consumers of a deployment’s feeds.',
  codes: {
    status_page_unknown: {
      title: 'No such status page',
      cause: 'The link is incomplete, or the page was removed. A page that is created again has a new link.',
      remedy: 'Ask the feed’s owner for the current link.',
    },
    status_page_no_feed: {
      title: 'The deployment writes no feed',
      cause: 'A status page shows feeds, and this deployment only sends messages, answers requests or calls other contracts.',
      remedy: 'Deploy a version with a Feed write brick whose target is a feed, or share a read-only link instead.',
    },
    evidence_private: {
      title: 'The evidence is not public',
      cause:
        'A status page shows a run’s evidence only for recent runs, and only if the owner has made this version’s evidence public. It never shows the evidence of a workflow that uses a secret or receives webhook messages.',
      remedy: 'Create the page without evidence. Visitors can still verify the committee’s signatures.',
    },
    status_unavailable: {
      title: 'The status cannot be determined',
      cause: 'The server could not read the deployment’s state. The response omits the cause, because it may name private hosts.',
      remedy: 'Try again shortly. An admin can find the cause in the server’s log.',
    },
  },
}
