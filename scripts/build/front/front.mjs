import http from 'node:http'
import { scriptHashes } from './content-policy.mjs'
import { setHeaders } from './headers.mjs'

/**
 * Stands before all that the web server answers: sets the headers, and says where the app is to who asks beside it.
 * @param {string} web the built web app @param {string} basePath empty at the root
 */
export function standInFront(web, basePath) {
  const hashesOf = scriptHashes(web)
  const { createServer } = http
  http.createServer = (...given) => {
    const server = createServer(...given)
    const answerers = server.listeners('request')
    if (answerers.length === 0) return server
    return server.removeAllListeners('request').on('request', (request, response) => {
      const [asked = ''] = (request.url ?? '').split('?', 1)
      const isInside = basePath === '' || `${asked}/`.startsWith(`${basePath}/`)
      setHeaders(request, response, isInside ? decoded(asked.slice(basePath.length)) || '/' : '', hashesOf)
      if (isInside) for (const answer of answerers) answer.call(server, request, response)
      // No redirect: behind a proxy that cuts the path off it would never end.
      else
        response
          .writeHead(404, { 'content-type': 'text/plain; charset=utf-8' })
          .end(
            `Phat Bricks is at ${basePath}, as BASE_PATH says. If you asked there, a proxy cut the path off: let it pass the path whole.\n`,
          )
    })
  }
}

/** @param {string} page */
function decoded(page) {
  try {
    return decodeURI(page)
  } catch {
    // No page has such a path, and Next.js says so.
    return page
  }
}
