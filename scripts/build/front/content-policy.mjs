import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import path from 'node:path'

const BESIDE_SCRIPTS = [
  "default-src 'self'",
  // The canvas, the code editor and the menus write styles as they go.
  "style-src 'self' 'unsafe-inline'",
  "img-src 'self' data:",
  "object-src 'none'",
  "frame-src 'none'",
  "frame-ancestors 'none'",
  "base-uri 'none'",
  "form-action 'self'",
].join('; ')

/** The content security policy. WebAssembly runs the sandbox of scripts. @param {string[]} inline hashes and nonces */
export const contentPolicy = (inline = []) => `${["script-src 'self' 'wasm-unsafe-eval'", ...inline].join(' ')}; ${BESIDE_SCRIPTS}`

/**
 * Pages that were made at the build can carry no nonce, so their scripts are allowed by hash.
 * @param {string} web a built web app @returns {(page: string) => string[]} for a path of the app
 */
export function scriptHashes(web) {
  const { routes } = JSON.parse(readFileSync(path.join(web, '.next/prerender-manifest.json'), 'utf8'))
  /** @param {string} page */
  function hashesOf(page) {
    const html = readFileSync(path.join(web, '.next/server/app', `${page === '/' ? 'index' : page}.html`), 'utf8')
    return [...html.matchAll(/<script(?![^>]* src=)[^>]*>(.*?)<\/script>/gs)].map(
      ([, code]) => `'sha256-${createHash('sha256').update(code).digest('base64')}'`,
    )
  }
  // Any other address may be answered with one of these. The first also has the script that sets the theme of every page.
  const elsewhere = [...new Set(['/_not-found', '/_global-error'].flatMap(hashesOf))]
  /** @type {Map<string, string[]>} */
  const known = new Map()
  return (page) => {
    if (!routes[page]?.dataRoute) return elsewhere
    if (!known.has(page)) known.set(page, hashesOf(page))
    return known.get(page)
  }
}
