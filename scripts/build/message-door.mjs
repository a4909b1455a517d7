// Loaded by the web server before Next.js: messages go straight to who takes them, once the app has said who that is.
import http from 'node:http'

// After BASE_PATH, where there is one.
const MESSAGE = /^([\w/-]*)\/api\/v1\/deployments\/0x[0-9a-f]{64}\/hook(\?|$)/
const { createServer } = http

/** @param {any[]} given options, or none, and who answers requests */
http.createServer = (...given) => {
  const next = given.pop()
  if (typeof next !== 'function') return createServer(next)
  return createServer(...given, (/** @type {http.IncomingMessage} */ request, /** @type {http.ServerResponse} */ response) => {
    const take = 'phatTakeMessage' in globalThis ? globalThis.phatTakeMessage : undefined
    const [, base] = (request.method === 'POST' && MESSAGE.exec(request.url ?? '')) || []
    if (typeof take !== 'function' || base === undefined || !take(request, response, base)) next(request, response)
  })
}
