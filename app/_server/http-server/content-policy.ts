import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import path from 'node:path'

const OTHER_DIRECTIVES = [
  "default-src 'self'",
  // The canvas, the code editor and the menus create inline styles at run time.
  "style-src 'self' 'unsafe-inline'",
  "img-src 'self' data:",
  "object-src 'none'",
  "frame-src 'none'",
  "frame-ancestors 'none'",
  "base-uri 'none'",
  "form-action 'self'",
].join('; ')

/**
 * The Content-Security-Policy header. It allows WebAssembly, which the script sandbox needs.
 * @param inlineSources the hashes and nonces of the inline scripts to allow
 */
export const contentPolicy = (inlineSources: string[]) =>
  `${["script-src 'self' 'wasm-unsafe-eval'", ...inlineSources].join(' ')}; ${OTHER_DIRECTIVES}`

/** Returns the CSP hashes of the inline scripts that a response for this path may contain. */
export type ScriptHashes = (page: string) => string[]

/**
 * Prerendered pages cannot carry a per-request nonce, so their inline scripts are allowed by hash.
 * @param web the folder of the built web app
 */
export function loadScriptHashes(web: string): ScriptHashes {
  const manifest = readFileSync(path.join(web, '.next/prerender-manifest.json'), 'utf8')
  const { routes }: { routes: Record<string, { dataRoute: string | null }> } = JSON.parse(manifest)
  function hashesOf(page: string): string[] {
    const html = readFileSync(path.join(web, '.next/server/app', `${page === '/' ? 'index' : page}.html`), 'utf8')
    return [...html.matchAll(/<script(?![^>]* src=)[^>]*>(.*?)<\/script>/gs)].map(
      ([, code = '']) => `'sha256-${createHash('sha256').update(code).digest('base64')}'`,
    )
  }
  // Any other path may get one of the prerendered error pages. `_not-found` also contains the script that sets the theme on every page.
  const fallback = [...new Set(['/_not-found', '/_global-error'].flatMap(hashesOf))]
  const cache = new Map<string, string[]>()
  return (page) => {
    if (!routes[page]?.dataRoute) return fallback
    const hashes = cache.get(page) ?? hashesOf(page)
    cache.set(page, hashes)
    return hashes
  }
}
