import { safeNext } from '@/app/_client/safe-next'

/**
 * The pages whose fragment is a shared workflow or a secret. The sign-in page passes a share link’s fragment on. `/link` is not one of them,
 * because it loads another document by itself.
 */
const FRAGMENT_PAGES = /^\/(?:s|login|join)$/

/** Whether an address of the app, without its base path, contains a share link, a form’s answers or a secret. */
export function carriesContent(address: string): boolean {
  // A path such as `//other.example/s/a` would lead the router to another site.
  if (safeNext(address) === '/') return false
  const { pathname, search, searchParams, hash } = new URL(address, 'http://app.invalid')
  if (hash !== '' && FRAGMENT_PAGES.test(pathname)) return true
  if (pathname.startsWith('/s/')) return true
  if (pathname.startsWith('/templates/')) return search !== ''
  if (pathname === '/w/new') return searchParams.has('form')
  const next = pathname === '/login' ? searchParams.get('next') : null
  return next !== null && carriesContent(next)
}
