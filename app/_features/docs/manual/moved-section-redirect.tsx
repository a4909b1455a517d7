'use client'
import { useEffect } from 'react'
import { withBasePath } from '@/app/_ui/base-path'

/** Redirects a link to a former section of a page. This runs in the browser, because a server never sees the URL fragment. */
export function MovedSectionRedirect({ hrefs }: { hrefs: Record<string, string> }) {
  useEffect(() => {
    const redirect = () => {
      const href = hrefs[location.hash || '#']
      if (href !== undefined) location.replace(withBasePath(href))
    }
    redirect()
    // After a redirect, the anchors are those of the removed page, and must not apply to the links within this one.
    if ('#' in hrefs) return
    addEventListener('hashchange', redirect)
    return () => removeEventListener('hashchange', redirect)
  }, [hrefs])
  return null
}
