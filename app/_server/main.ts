// The web process's program: everything that pages, routes and the proxy use of the server. They load it with `loadServer`.
import { releaseMemoryWhenIdle } from '@/engine/server'
import { accessToken } from './access/access-token'
import { requireSignIn } from './access/sign-in'
import { isMissingDocsPage } from './docs/missing-page'
import { problemResponse } from './http/problem'
import { watchRequests } from './monitoring/watch-requests'
import { type GuardedRequest, guard } from './routing/guard'
import { isMissingStatusPage } from './status/find-page'
import { registerWebhookFastPath } from './webhooks/fast-path'

export { bricks } from '@/bricks'
export { serveApi } from './api/router'
export { getBrick, listBricks } from './docs/bricks'
export { serveDocsIndex } from './docs/docs-index'
export { readManual } from './docs/manual'
export { brickSample } from './dry-runs/brick-sample'
export { serveMetrics } from './monitoring/metrics'
export { serveReadiness } from './monitoring/readiness'
export { brickRoles, checkTemplate, largeGraphPicture, listSketches } from './page-data'
export { workflowToShow } from './workflows/workflows'

/** Prepares the process, once, before it takes a request. */
export async function prepareProcess(): Promise<void> {
  await watchRequests()
  registerWebhookFastPath()
  if (process.env.NODE_ENV === 'production') releaseMemoryWhenIdle('waiting')
}

/** Checks a request's Host and Origin, and that its sender has signed in. Returns the refusal, or undefined if the request may pass. */
export async function findRefusal(request: GuardedRequest & { headers: Headers }): Promise<Response | undefined> {
  try {
    guard(request, accessToken())
    await requireSignIn(request.path, request.headers)
    return undefined
  } catch (error) {
    return problemResponse(error)
  }
}

/** Whether a path names a page that does not exist, among the pages that cannot set their own status code. */
export const isMissingPage = async (path: string): Promise<boolean> => isMissingDocsPage(path) || isMissingStatusPage(path)
