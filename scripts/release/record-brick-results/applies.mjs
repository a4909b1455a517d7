// Decides whether an input is run on a brick version. It is asked only while recording: the test runs whatever has a digest.
import { METHODS, memberAt } from './methods.mjs'
import { createDecoder } from './values.mjs'

/** @typedef {import('./run-input.mjs').Input} Input */
/** @typedef {import('./load-release.mjs').Release} Release */
/** @typedef {import('../../../bricks/kit').Brick} Brick */

/** Whether parsing kept every setting. A schema may drop those that it does not know. @param {any} given @param {any} parsed @returns {boolean} */
const keepsKeys = (given, parsed) =>
  typeof given !== 'object' ||
  given === null ||
  typeof parsed !== 'object' ||
  Object.keys(given).every((key) => parsed?.[key] !== undefined && keepsKeys(given[key], parsed[key]))

/** Whether the brick has the input’s method and accepts all of its settings. @param {Brick} brick @param {Input} input */
export function hasFeatures(brick, { method, settings }) {
  const { success, data } = brick.config.safeParse(settings)
  if (!success || !keepsKeys(settings, data)) return false
  if (METHODS[method] !== 'watch') return memberAt(brick, method) !== undefined
  return succeeds(() => memberAt(brick.trigger?.watch?.(data), method) !== undefined)
}

/** @param {() => boolean} attempt */
function succeeds(attempt) {
  try {
    return attempt()
  } catch {
    return false
  }
}

/** The types that are tried for a value at a port that accepts any. */
const ANY = ['decimal', 'text', 'bool', 'price', 'list<decimal>', 'list<text>', 'json']

/** Returns the values at the ports in one call. @param {string} method @param {any[]} args @returns {Record<string, any>[]} */
function portValuesOf(method, [first]) {
  if (method === 'agree') return first.map((/** @type {any} */ vote) => vote.inputs)
  if (method === 'effect.answer.of') return [first]
  return ['execute', 'settle.call', 'effect.perform'].includes(method) ? [first.inputs] : []
}

/**
 * Returns a function that tells whether a graph of this release could lead to an input: its settings pass the brick’s checks, and its
 * values fit the ports. The brick must have the input’s features.
 * @param {Release} release
 */
export function createReachabilityCheck(release) {
  const { parseType, refuseValue } = release
  const decode = createDecoder(release)

  /** @param {Brick} brick @param {any} config @param {any} inputs the types */
  function compiles(brick, config, inputs) {
    if (typeof brick.outputs === 'function') brick.outputs({ config, inputs })
    return (brick.check?.({ config, inputs }) ?? []).every(({ severity }) => (severity ?? 'error') !== 'error')
  }

  /** @param {Brick} brick @param {any} config @param {Record<string, any>} values @param {any} types */
  function fitsPorts(brick, config, values, types) {
    const ports = typeof brick.inputs === 'function' ? brick.inputs(config) : brick.inputs
    if (Object.entries(ports).some(([name, port]) => !port.optional && port.absent !== 'omit' && values[name] === undefined)) return false
    const guessed = Object.entries(values).flatMap(([name, value]) => {
      if (name === 'run') return []
      const accepted = (ports[name]?.accepts ?? []).flatMap((text) => (text === 'any' ? ANY : text)).map((text) => parseType(text))
      // The end of a loop gets the list of its items’ values.
      const fits = (/** @type {any} */ type) => brick.loop?.end === 'closes' || refuseValue(type, value) === undefined
      const isAny = ports[name]?.accepts.includes('any')
      return [[name, types?.[name] ? fits(types[name]) && (isAny || accepted.some(fits)) && types[name] : accepted.find(fits)]]
    })
    if (guessed.some(([, type]) => !type)) return false
    return succeeds(() => compiles(brick, config, types ?? Object.fromEntries(guessed))) || (!types && compiles(brick, config, {}))
  }

  /** @param {Brick} brick @param {Input} input */
  return (brick, { method, settings, calls }) =>
    method === 'config' ||
    succeeds(() => {
      const config = brick.config.parse(settings)
      return decode(calls).every((/** @type {any[]} */ args) => {
        const values = portValuesOf(method, args)
        const types = method === 'agree' ? args[2] : method === 'outputs' ? args[0].inputs : args[0]?.inputTypes
        if (values.length > 0) return values.every((each) => fitsPorts(brick, config, each, types))
        return compiles(brick, config, method === 'settle.feed' ? args[0] : (types ?? {}))
      })
    })
}
