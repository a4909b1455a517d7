// Reduces the results of an input to digests, so that a test can tell another value from a new refusal.
import { digestOf } from './run-input.mjs'

/** @typedef {import('./values.mjs').Stored} Stored */
/**
 * @typedef {object} Recorded what a brick version did with one input
 * @property {string} whole the digest of everything, including requests and fault messages
 * @property {string[]} calls for each call, the digest of its value and state, or `REFUSED`
 * @property {string[]} [ports] the outputs that the version had. A later version may have more.
 */

export const REFUSED = '!'

/** @param {Stored[]} results @param {string[]} [ports] @returns {Recorded} */
export function digestResults(results, ports) {
  const atPorts = (/** @type {Stored} */ returns) => (ports ? ports.map((port) => returns[port]) : returns)
  const calls = results.map(({ returns, state }) => (returns === undefined ? REFUSED : digestOf([atPorts(returns), state])))
  return { whole: digestOf(results), calls, ...(ports && { ports }) }
}

/** Returns the wire types that an input gives its brick. @param {string} method @param {any[]} args those of its first call */
export function inputTypesOf(method, args) {
  if (method === 'agree') return args[2] ?? {}
  if (method === 'settle.feed') return args[0] ?? {}
  return (method === 'outputs' ? args[0]?.inputs : args[0]?.inputTypes) ?? {}
}

/**
 * Returns the names of a brick’s outputs, if the input’s method returns a value for each.
 * @param {import('../../../bricks/kit').Brick} brick @param {import('./run-input.mjs').Input} input
 */
export function portsOf(brick, { method, settings, calls }) {
  if (method !== 'execute' && method !== 'outputs') return undefined
  if (typeof brick.outputs !== 'function') return Object.keys(brick.outputs).sort()
  try {
    return Object.keys(brick.outputs({ config: brick.config.parse(settings), inputs: inputTypesOf(method, calls[0] ?? []) })).sort()
  } catch {
    // Without valid types, every output is compared.
    return undefined
  }
}
