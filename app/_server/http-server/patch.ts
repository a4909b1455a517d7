// The only patch of Node's HTTP server. scripts/build/assemble-web.mjs bundles it into the built web app, whose server.js calls it before
// loading Next.js.
import http from 'node:http'
import type { ScriptHashes } from './content-policy'
import { type PackedChunks, sendChunk } from './packed-chunks'
import { setSecurityHeaders } from './security-headers'

export { loadScriptHashes } from './content-policy'
export { openPackedChunks } from './packed-chunks'

declare global {
  /** The webhook fast path. The app registers it in app/_server/webhooks/fast-path.ts; it is a global because the app is a separate bundle. */
  var phatWebhookHandler: http.RequestListener | undefined
  /** Writes what the app has buffered. It never rejects, and has its own timeout. The app registers it in app/_server/flush-buffers.ts. */
  var phatFlushBuffers: (() => Promise<unknown>) | undefined
}

const DRAIN_FLUSH_MS = 1_000
const WEBHOOK_PATH = /^\/api\/v1\/deployments\/0x[0-9a-f]{64}\/hook$/

/**
 * Replaces `http.createServer`, because the standalone server of Next.js has no hook that runs before its own routing. For every request, the
 * patched server sets the security headers, responds with 404 outside the base path, serves the packed chunks, and passes webhooks to the
 * fast path once it is registered. All other requests go to Next.js. Closing the server flushes the app’s buffers.
 * @param basePath empty when the app is served at the root
 */
export function patchHttpServer(basePath: string, scriptHashes: ScriptHashes, packedChunks: PackedChunks): void {
  function handle(request: http.IncomingMessage, response: http.ServerResponse, next: () => void): void {
    const [pathname = ''] = (request.url ?? '').split('?', 1)
    const isInside = basePath === '' || `${pathname}/`.startsWith(`${basePath}/`)
    const appPath = pathname.slice(basePath.length)
    setSecurityHeaders(request, response, isInside ? decodePath(appPath) || '/' : '', scriptHashes)
    const fastPath = globalThis.phatWebhookHandler
    const readChunk = packedChunks.get(appPath)
    if (!isInside) respondOutsideBasePath(response, basePath)
    else if (readChunk) void sendChunk(request, response, readChunk)
    else if (fastPath && request.method === 'POST' && WEBHOOK_PATH.test(appPath)) fastPath(request, response)
    else next()
  }

  http.createServer = new Proxy(http.createServer, {
    apply(createServer, self, args) {
      const server: http.Server = Reflect.apply(createServer, self, args)
      const listeners = server.listeners('request')
      if (listeners.length === 0) return server
      flushOnClose(server)
      return server.removeAllListeners('request').on('request', (request, response) =>
        handle(request, response, () => {
          for (const listener of listeners) listener.call(server, request, response)
        }),
      )
    },
  })
}

/**
 * On a stop signal, Next.js closes its server and exits in the callback, so the callback waits for the app’s buffers. They are also flushed
 * while requests are still open, because the process is killed if those take too long.
 */
function flushOnClose(server: http.Server): void {
  const close = server.close.bind(server)
  server.close = (onClosed) => {
    const timer = setInterval(() => {
      // A keep-alive connection that was busy at the signal would otherwise stay open.
      server.closeIdleConnections()
      void globalThis.phatFlushBuffers?.()
    }, DRAIN_FLUSH_MS).unref()
    return close(async (error) => {
      clearInterval(timer)
      await globalThis.phatFlushBuffers?.()
      onClosed?.(error)
    })
  }
}

/** This is not a redirect, because behind a proxy that strips the base path a redirect would loop forever. */
function respondOutsideBasePath(response: http.ServerResponse, basePath: string): void {
  response
    .writeHead(404, { 'content-type': 'text/plain; charset=utf-8' })
    .end(
      `Phat Bricks is at ${basePath}, as set by BASE_PATH. If you requested that path, a proxy stripped it: make the proxy pass the full path.\n`,
    )
}

function decodePath(pathname: string): string {
  try {
    return decodeURI(pathname)
  } catch {
    // No page has a malformed path, so Next.js will respond with an error.
    return pathname
  }
}
