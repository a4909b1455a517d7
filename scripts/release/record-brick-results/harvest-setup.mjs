// A Vitest setup file. It wraps the methods of every brick, and appends each call that a test makes to a file in PHAT_HARVEST_DIR.
import { appendFileSync } from 'node:fs'
import path from 'node:path'
import { afterAll, expect } from 'vitest'
import { bricks } from '../../../bricks'
import { CURRENT_PATHS, METHODS, memberAt, requestKey } from './methods.mjs'
import { encode } from './values.mjs'

/**
 * @typedef {object} Harvested one call that a test made
 * @property {string} test @property {string} id @property {number} version @property {string} method
 * @property {any} config @property {any[]} args @property {any[]} replies @property {any} [remembered]
 */

const IS_WRAPPED = Symbol.for('harvest: is wrapped')
const CALLS = Symbol.for('harvest: calls')
// Vitest runs this file again for each test file, while the wrapped bricks stay loaded.
if (!Reflect.has(globalThis, CALLS)) Reflect.set(globalThis, CALLS, [])
/** @type {Harvested[]} */
const harvested = Reflect.get(globalThis, CALLS)

afterAll(() => {
  const file = path.join(process.env.PHAT_HARVEST_DIR ?? '.', `${process.pid}.jsonl`)
  for (const call of harvested.splice(0)) appendFileSync(file, `${JSON.stringify(call)}\n`)
})

/** @param {any} host @param {any[]} replies */
function recordingHost(host, replies) {
  const record = (/** @type {string} */ need, /** @type {string} */ name) => ({
    [name]: async (/** @type {unknown} */ request) => {
      const entry = [need, requestKey(request), { $: 'error' }]
      replies.push(entry)
      try {
        const reply = await host[need][name](request)
        entry[2] = encode(reply)
        return reply
      } catch (error) {
        entry[2] = encode(error)
        throw error
      }
    },
  })
  return { ...host, http: record('http', 'request'), chain: record('chain', 'request'), mail: record('mail', 'send') }
}

/** Replaces the function at a dotted path, once. @param {any} root @param {string} method @param {(original: Function) => Function} wrap */
function replace(root, method, wrap) {
  const original = memberAt(root, method)
  if (typeof original !== 'function' || IS_WRAPPED in original) return
  const names = (CURRENT_PATHS[method] ?? method).split('.')
  const name = names.pop() ?? ''
  const owner = names.length > 0 ? memberAt(root, names.join('.')) : root
  owner[name] = Object.assign(wrap(original.bind(owner)), { [IS_WRAPPED]: true })
}

/** @param {{ id: string, version: number }} brick @param {string} method @param {unknown} config @param {unknown[]} args */
function begin({ id, version }, method, config, args) {
  const { testPath = '', currentTestName } = expect.getState()
  const test = `${path.relative('.', testPath)}: ${currentTestName}`
  /** @type {Harvested} */
  const call = { test, id, version, method, config: {}, args: [], replies: [] }
  try {
    harvested.push(Object.assign(call, { config: encode(config), args: encode(args) }))
  } catch (error) {
    // Some tests pass values that are cyclic or nested too deeply to store.
    if (!(error instanceof RangeError)) throw error
  }
  return call
}

/** @param {import('../../../bricks/kit').Brick} brick @param {string} method @param {Function} original @param {any} context */
function callWithContext(brick, method, original, context) {
  // The evaluator’s context has getters, which a spread would miss.
  const descriptors = Object.entries(Object.getOwnPropertyDescriptors(Object.getPrototypeOf(context)))
  const getters = Object.fromEntries(descriptors.flatMap(([name, { get }]) => (get && name !== '__proto__' ? [[name, context[name]]] : [])))
  const { config, host, prepared: _step, given: _run, remembered: _all, ...rest } = { ...context, ...getters }
  const call = begin(brick, method, config, [rest])
  const remember = (/** @type {unknown} */ state) => {
    call.remembered = encode(state, true)
    context.remember(state)
  }
  return original({ ...rest, config, host: recordingHost(host, call.replies), remember })
}

for (const brick of bricks) {
  replace(brick, 'trigger.watch', (original) => (/** @type {unknown} */ config) => {
    begin(brick, 'trigger.watch', config, [])
    const watch = original(config)
    for (const method of Object.keys(METHODS).filter((name) => METHODS[name] === 'watch'))
      replace(watch, method, (inner) => (/** @type {any[]} */ ...args) => {
        if (method === 'proof.fetch') return inner(args[0], recordingHost(args[1], begin(brick, method, config, [args[0]]).replies))
        begin(brick, method, config, args)
        return inner(...args)
      })
    return watch
  })
  for (const [method, style] of Object.entries(METHODS))
    replace(brick, method, (original) => (/** @type {any[]} */ ...args) => {
      if (style === 'context') return callWithContext(brick, method, original, args[0])
      const at = style === 'second' ? 1 : 0
      begin(brick, method, style === 'none' ? {} : args[at], style === 'none' ? args : args.toSpliced(at, 1))
      return original(...args)
    })
  replace(brick, 'check', (original) => (/** @type {any} */ context) => {
    begin(brick, 'outputs', context.config, [{ inputs: context.inputs }])
    return original(context)
  })
}
