import { gzipSync } from 'node:zlib'
import { docsIndex } from '@/app/_server/docs/docs-index'

/** Made once, with the app: what it holds changes only with the installation. */
export const dynamic = 'force-static'

/** What the search of the docs looks through. Next.js packs pages alone, so this comes packed and the browser unpacks it. */
export async function GET(): Promise<Response> {
  const packed = gzipSync(JSON.stringify(await docsIndex()))
  return new Response(new Uint8Array(packed), { headers: { 'content-type': 'application/gzip', 'cache-control': 'no-cache' } })
}
