import { pathToFileURL } from 'node:url'

type Server = typeof import('./main')

/**
 * Loads the server's code, which pages, routes and the proxy reach only through this file. Next.js would compile a copy of it for each
 * of those layers, so a built app loads one program that esbuild has bundled. In development Next.js compiles it, and reloads it on a change.
 */
export function loadServer(): Promise<Server> {
  return process.env.NODE_ENV === 'production' ? import(/* turbopackIgnore: true */ /* @vite-ignore */ programUrl()) : import('./main')
}

/** Loads the part of the server's code that pages use. */
export const loadPageData = async () => (await loadServer()).loadPageData()

function programUrl(): string {
  const program = process.env.PHAT_SERVER_PROGRAM
  if (program) return pathToFileURL(program).href
  throw new Error(
    'PHAT_SERVER_PROGRAM is not set. Start the web app with “phat start” or “phat web”, and call loadServer only for a request.',
  )
}
