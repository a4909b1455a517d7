import { PUBLIC_STATUS_PATH } from '../http/public-paths'
import { type Caller, callerOf, unauthenticatedError } from './caller'

/**
 * The paths that need no sign-in: what signing in needs, what reveals nothing, status pages, proposals, whose ids are secret, and the
 * endpoints of webhooks and nodes, which authenticate requests themselves.
 */
const PUBLIC_PATHS = [
  /^\/api\/v1\/deployments\/0x[0-9a-f]{64}\/hook$/,
  /^\/api\/v1\/nodes\/(?:poll|answer|invitation|join)$/,
  /^\/api\/v1\/session(?:\/[a-z-]+)?$/,
  /^\/(?:login|join|link|healthz|readyz|icon\.svg|favicon\.ico)$/,
  // A share link’s preview is a static page that reads the workflow from the URL’s fragment. `/s/CID` reads the database, and stays closed.
  /^\/s$/,
  // This page has no content, and only leads back to the address that the tab came from.
  /^\/open$/,
  /^\/_next\/(?!data\/)/,
  /^\/(?:approve\/[^/]+|api\/v1\/proposals\/[^/]+(?:\/approvals|\/statements)?)$/,
  /^\/api\/v1\/proposals\/keys\/[^/]+$/,
  PUBLIC_STATUS_PATH,
]

/** The API restricts guests to their links itself, and a run’s page contains no data. */
function isGuestAllowed(path: string, { links }: Caller): boolean {
  const linked = links.map(({ subject }) => subject)
  const [, area, id] = path.split('/')
  if (area === 'w') return linked.includes(`workflow:${id}`)
  if (area === 'deployments') return linked.includes(`deployment:${id}`)
  return area === 'api' || area === 'docs' || (area === 'runs' && id !== undefined)
}

/** Requires a sign-in for every page, file and route that is not open. @throws {Refusal} `token_missing`, `token_wrong`. */
export async function requireSignIn(path: string, headers: Headers): Promise<void> {
  if (PUBLIC_PATHS.some((pattern) => pattern.test(path))) return
  const caller = await callerOf({ headers })
  if (caller.role === null && !(caller.kind === 'guest' && isGuestAllowed(path, caller))) throw unauthenticatedError(headers)
}
