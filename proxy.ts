import { type NextRequest, NextResponse } from 'next/server'
import { accessToken } from '@/app/_server/access/access-token'
import { requireSignIn } from '@/app/_server/access/sign-in'
import { problemResponse } from '@/app/_server/http/problem'
import { guard } from '@/app/_server/routing/guard'
import { isMissingStatusPage } from '@/app/_server/status/find-page'
import { atBase } from '@/app/_ui/base-path'

/** Stands before every page and route but those of messages and nodes: Host, Origin, and that somebody has signed in. */
export async function proxy(request: NextRequest): Promise<Response> {
  const { pathname, search } = request.nextUrl
  try {
    guard({ method: request.method, path: pathname, headers: request.headers }, accessToken())
    await requireSignIn(pathname, request.headers)
  } catch (error) {
    const refusal = problemResponse(error)
    const isPage = !pathname.startsWith('/api/') && pathname !== '/metrics'
    // Without the database no session is known: the sign-in page says so, and leads on once it is back.
    if (!isPage || (refusal.status !== 401 && refusal.status !== 503)) return refusal
    return NextResponse.redirect(new URL(atBase(`/login?next=${encodeURIComponent(pathname + search)}`), request.url), 303)
  }
  // A status page is one prerendered file for all slugs, so it cannot set its own status code.
  return NextResponse.next((await isMissingStatusPage(pathname)) ? { status: 404 } : {})
}

// Next.js reads the whole body of what passes here, so messages and nodes’ requests, which may be refused unread, guard themselves.
// Under a path the pattern does not match the first page, so that is named by itself.
export const config = { matcher: ['/', '/((?!_next/static/|api/v1/deployments/0x[0-9a-f]{64}/hook$|api/v1/nodes/(?:poll|answer)$).*)'] }
