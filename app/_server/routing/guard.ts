import { checkOrigin, isLoopbackName } from '../http/origin'
import { Refusal } from '../http/problem'
import { PUBLIC_STATUS_PATH } from '../http/public-paths'

/** The parts of a request that `guard` checks. */
export interface GuardedRequest {
  method: string
  /** Path, without query. */
  path: string
  headers: Pick<Headers, 'get'>
}

/**
 * Rejects cross-site requests and DNS rebinding. Without an access token only loopback host names are served. With one any name is, because
 * everyone must sign in.
 * @throws {Refusal} `host_refused`, `origin_refused`.
 */
export function guard({ method, path, headers }: GuardedRequest, token: string | undefined): void {
  const host = headers.get('host') ?? ''
  if (!token && !isLoopbackName(host))
    throw new Refusal(
      'host_refused',
      `This server accepts only loopback host names, but the request was for “${host.slice(0, 80)}”.`,
      'Open it as http://127.0.0.1, or set PHAT_ACCESS_TOKEN to serve other names.',
    )
  // Other sites may read a status page’s JSON and embed its badge. These routes ignore cookies and change nothing.
  if (PUBLIC_STATUS_PATH.test(path) && ['GET', 'HEAD', 'OPTIONS'].includes(method)) return
  checkOrigin(headers, host, method, path)
}
