import { type NextRequest, NextResponse } from 'next/server'
import { guard } from '@/app/_server/guard'
import { problemResponse, Refusal } from '@/app/_server/problem'
import { atBase } from '@/app/_ui/base-path'

/** Stands before every page and route but that of messages: Host, Origin and access token. */
export function proxy(request: NextRequest): Response {
  const { pathname, search } = request.nextUrl
  try {
    guard({ method: request.method, path: pathname, headers: request.headers }, process.env.PHAT_ACCESS_TOKEN || undefined)
  } catch (error) {
    const asksForToken = error instanceof Refusal && (error.code === 'token_missing' || error.code === 'token_wrong')
    if (!asksForToken || pathname.startsWith('/api/')) return problemResponse(error)
    return NextResponse.redirect(new URL(atBase(`/login?next=${encodeURIComponent(pathname + search)}`), request.url), 303)
  }
  return NextResponse.next()
}

// Next.js reads the whole body of what passes here, so messages, which may be refused unread, are guarded by their own route.
// Under a path the pattern does not match the first page, so that is named by itself.
export const config = { matcher: ['/', '/((?!_next/static/|api/v1/deployments/0x[0-9a-f]{64}/hook$).*)'] }
