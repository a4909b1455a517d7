import http from 'node:http'
import net from 'node:net'

const LOOPBACK = /^(127\.0\.0\.1|localhost|\[::1\])(:\d+)?$/i
// A wallet that somebody installed asks for itself; no page can take such a name.
const EXTENSION = /^[a-z-]+-extension:\/\//
// Asked by these, the chain changes in a way that its blocks do not tell: balances set, blocks taken back, accounts played.
const UNTOLD = /"(?:anvil|evm|hardhat|tenderly)_(?!mine|get|nodeInfo|metadata|dumpState|snapshot|setNextBlockTimestamp|increaseTime)/
const SENT = /"eth_send/

/** Why a request is refused: browsers name the page that asks, and a name that was pointed at this machine stays in `host`. */
function refusal({ headers }) {
  if (headers.origin !== undefined && !EXTENSION.test(headers.origin))
    return 'The local chain answers programs on this machine, not web pages.'
  return LOOPBACK.test(headers.host ?? '') ? undefined : 'The local chain answers at 127.0.0.1 and localhost only.'
}

/** @param {http.IncomingMessage} message @param {(whole: Buffer) => void} then @param {() => void} [cut] when it broke off */
function collect(message, then, cut = () => {}) {
  /** @type {Buffer[]} */
  const chunks = []
  message.on('data', (chunk) => chunks.push(chunk))
  message.on('end', () => then(Buffer.concat(chunks)))
  message.on('error', cut)
}

/**
 * The chain’s address for everybody: keeps web pages out, lets requests wait while `alone` works, and tells what they may have changed.
 * @param {object} options
 * @param {number} options.port
 * @param {string} options.target
 * @param {() => void} options.onSent
 * @param {() => void} options.onUntold
 * @param {(question: Buffer, reply: Buffer) => Promise<Buffer | undefined> | undefined} [options.answer] a better answer than the chain’s, if any
 */
export async function openFront({ port, target, onSent, onUntold, answer = () => undefined }) {
  let to = new URL(target)
  /** @type {Promise<void> | undefined} */
  let held
  /** @type {Set<http.ServerResponse>} */
  const underWay = new Set()
  let onQuiet = () => {}
  const agent = new http.Agent({ keepAlive: true })

  /** @param {http.ServerResponse} response */
  function leave(response) {
    underWay.delete(response)
    if (underWay.size === 0) onQuiet()
  }

  /** @param {http.IncomingMessage} request @param {Buffer} body @param {http.ServerResponse} response */
  function pass({ method, headers }, body, response) {
    const kept = { 'content-type': headers['content-type'] ?? '', 'content-length': body.length }
    const onward = http.request({ agent, host: to.hostname, port: to.port, method, headers: kept })
    onward.on('response', (reply) =>
      collect(
        reply,
        async (told) => {
          const better = answer(body, told)
          // The chain itself is done with it.
          if (better !== undefined) leave(response)
          const whole = (await better) ?? told
          const type = reply.headers['content-type'] ?? 'text/plain'
          response.writeHead(reply.statusCode ?? 502, { 'content-type': type, 'content-length': whole.length }).end(whole)
        },
        () => response.destroy(),
      ),
    )
    onward.on('error', () => response.destroy())
    onward.end(body)
    underWay.add(response)
    response.on('close', () => {
      leave(response)
      const text = body.toString('latin1')
      if (UNTOLD.test(text)) onUntold()
      if (SENT.test(text)) onSent()
    })
  }

  const server = http.createServer((request, response) => {
    const why = refusal(request)
    if (why !== undefined) return void response.writeHead(403, { 'content-type': 'text/plain' }).end(`${why}\n`)
    collect(request, async (body) => {
      while (held !== undefined) await held
      // Whoever left meanwhile closes no more, and would count as under way for ever.
      if (response.destroyed) return
      pass(request, body, response)
    })
  })
  // A subscription: what it sends is not looked into, and its transactions wait for the next second’s block to be written down.
  server.on('upgrade', (request, socket, head) => {
    if (refusal(request) !== undefined) return void socket.end('HTTP/1.1 403 Forbidden\r\n\r\n')
    const onward = net.connect(Number(to.port), to.hostname, () => {
      const lines = request.rawHeaders.flatMap((name, at, all) => (at % 2 === 0 ? [`${name}: ${all[at + 1]}`] : []))
      onward.write(`GET ${request.url} HTTP/1.1\r\n${lines.join('\r\n')}\r\n\r\n`)
      onward.write(head)
      socket.pipe(onward).pipe(socket)
    })
    for (const [one, other] of [
      [socket, onward],
      [onward, socket],
    ]) {
      one.on('error', () => other.destroy())
      one.on('close', () => other.destroy())
    }
  })
  // A chain does not hang up on those who ask rarely.
  server.keepAliveTimeout = 0
  await new Promise((resolve, reject) => {
    server.once('error', reject)
    server.listen(port, '127.0.0.1', () => resolve(undefined))
  })

  return {
    /**
     * Does something while nobody else asks the chain anything; whoever comes meanwhile waits.
     * @template T @param {() => Promise<T>} work @returns {Promise<T>}
     */
    async alone(work) {
      /** @type {() => void} */
      let release = () => {}
      held = new Promise((resolve) => {
        release = resolve
      })
      try {
        if (underWay.size > 0) await new Promise((resolve) => (onQuiet = () => resolve(undefined)))
        return await work()
      } finally {
        held = undefined
        release()
      }
    },
    /** @param {string} url */
    lead(url) {
      to = new URL(url)
    },
    close() {
      server.close()
      server.closeAllConnections()
      agent.destroy()
    },
  }
}
