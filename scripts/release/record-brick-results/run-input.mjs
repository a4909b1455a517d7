import { createHash } from 'node:crypto'
import { METHODS, memberAt, requestKey } from './methods.mjs'
import { createDecoder, encode } from './values.mjs'

/** @typedef {import('./values.mjs').Stored} Stored */
/** @typedef {import('./load-release.mjs').Release} Release */
/** @typedef {import('../../../bricks/kit').Brick} Brick */
/**
 * @typedef {object} Input consecutive calls of one method of a brick
 * @property {string} method a key of `METHODS`
 * @property {Stored} settings as in a graph, without defaults
 * @property {Stored[][]} calls the arguments of each call, without config and host. `execute` gets the state that the last call left.
 * @property {[need: string, request: string, reply: Stored][]} [replies] what the host answers
 */

const NO_REPLY = { $: 'fault', of: { code: 'http_unreachable', message: 'The input has no reply for this request.', retry: false } }

/** @param {unknown} result */
export const digestOf = (result) => createHash('sha256').update(JSON.stringify(result)).digest('base64url').slice(0, 6)

/** Returns a function that runs an input on a brick of this release, and resolves with the result of each call. @param {Release} release */
export function createRunner(release) {
  const decode = createDecoder(release)

  /**
   * A request gets the replies that were stored for it in turn, and then the last one again. An HTTP request without any gets the next
   * unused reply, so that an input still reaches the parser of a version that builds its URL differently.
   * @param {Input['replies']} replies @param {(request: Stored) => void} onRequest
   */
  function createHost(replies = [], onRequest) {
    const unused = new Set(replies)
    const answer = (/** @type {string} */ need) => async (/** @type {unknown} */ request) => {
      onRequest(encode(request, true))
      const key = requestKey(request)
      const ofNeed = replies.filter((entry) => entry[0] === need)
      const own = ofNeed.filter((entry) => entry[1] === key)
      const entry = (own.length > 0 || need === 'chain' ? own : ofNeed).find((each) => unused.has(each)) ?? own.at(-1)
      if (entry) unused.delete(entry)
      const reply = decode(entry ? entry[2] : NO_REPLY)
      if (reply instanceof Error) throw reply
      return reply
    }
    return {
      http: { request: answer('http') },
      chain: { request: answer('chain') },
      mail: { send: answer('mail') },
      script: release.script,
    }
  }

  /** @param {Brick} brick @param {Input} input @returns {Promise<Stored[]>} */
  return async function runInput(brick, { method, settings, calls, replies }) {
    const { success, data: config } = brick.config.safeParse(decode(settings))
    if (!success) return ['The brick refuses these settings.']
    /** @type {Stored[]} */
    const results = []
    /** @type {Stored[]} */
    let requests = []
    const host = createHost(replies, (request) => requests.push(request))
    /** @type {Stored} */
    let state
    for (const stored of calls) {
      /** @type {Stored} */
      const result = {}
      const args = decode(stored)
      const remember = (/** @type {unknown} */ value) => {
        result.state = encode(value, true)
      }
      if (method === 'execute')
        args[0] = { ...EXECUTE_DEFAULTS, ...args[0], ...(state !== undefined && { state: decode(state) }), remember }
      try {
        result.returns = encodeReturned(method, await callMethod(brick, method, config, args, host))
        if (result.state !== undefined) state = result.state
      } catch (error) {
        result.throws = encode(error)
      }
      // Concurrent requests have no fixed order.
      if (requests.length > 0) result.requests = requests.toSorted((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1))
      requests = []
      results.push(result)
    }
    return results
  }
}

/** What `execute` gets unless the input says otherwise. The digests depend on these values. */
export const EXECUTE_DEFAULTS = {
  failures: {},
  nowMs: 1_795_357_920_214,
  trigger: null,
  state: null,
  settled: null,
  explain: () => {},
  note: () => {},
}

/** @param {Brick} brick @param {string} method @param {any} config @param {any[]} args @param {object} host */
function callMethod(brick, method, config, args, host) {
  if (method === 'config') return config
  if (METHODS[method] === 'watch') return memberAt(brick.trigger?.watch?.(config), method)(...args, host)
  const member = memberAt(brick, method)
  if (typeof member !== 'function') return member
  if (METHODS[method] === 'context') return member({ ...args[0], config, host })
  if (METHODS[method] === 'second') return member(args[0], config, ...args.slice(1))
  return METHODS[method] === 'none' ? member(...args) : member(config, ...args)
}

/** Reduces what a method returns to the part that is a result. @param {string} method @param {any} returned */
function encodeReturned(method, returned) {
  const mapPorts = (/** @type {(value: any) => Stored} */ map) =>
    Object.keys(returned)
      .sort()
      .flatMap((port) => (returned[port] === undefined ? [] : [[port, map(returned[port])]]))
  switch (method) {
    // The order of keys inside an output is kept, because later bricks can write it into text.
    case 'execute':
      return Object.fromEntries(mapPorts((value) => encode(value)))
    // A port’s title is a label, and a port may come to accept more types.
    case 'inputs':
      return Object.fromEntries(mapPorts(({ absent = 'skip' }) => absent))
    // An effect’s summary and the reason of a wake check are explanations.
    case 'effect.perform':
      return encode({ document: returned.document }, true)
    case 'trigger.wake.check':
      return encode({ ...returned, reason: undefined }, true)
    case 'trigger.delivery.greet':
      return encode(returned && { ...returned, what: undefined }, true)
    default:
      return encode(returned, true)
  }
}
