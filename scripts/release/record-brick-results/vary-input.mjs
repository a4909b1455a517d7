// Derives new inputs from known ones.
import * as z from 'zod'
import { METHODS } from './methods.mjs'
import { EXECUTE_DEFAULTS } from './run-input.mjs'
import { pick, varyValue } from './vary-value.mjs'

/** @typedef {import('./run-input.mjs').Input} Input */
/** @typedef {import('./vary-value.mjs').Material} Material */

/** The parts of the context of `execute` that tests usually leave out. */
const OPTIONAL_CONTEXT = [
  { nowMs: EXECUTE_DEFAULTS.nowMs },
  { offChain: true },
  { workflow: { itemUses: ['sums'] } },
  { workflow: { itemUses: ['picks'] } },
]

/** Lists each setting’s options, limits and default. @param {import('../../../bricks/kit').Brick} brick @returns {[string, unknown][]} */
export function listSettingValues(brick) {
  const { properties = {} } = z.toJSONSchema(brick.config, { io: 'input', unrepresentable: 'any' })
  return Object.entries(properties).flatMap(([name, schema]) => {
    if (typeof schema === 'boolean') return []
    const limits = [schema.minimum, schema.maximum, schema.default].filter((value) => value !== undefined)
    return (schema.enum ?? (schema.type === 'boolean' ? [true, false] : limits)).map(
      (value) => /** @type {[string, unknown]} */ ([name, value]),
    )
  })
}

/** @param {Input} input @param {Input} other @param {[string, unknown][]} values @param {Material} material */
function varySettings({ settings }, other, values, material) {
  const [name = '', value] = pick(material, pick(material, [values, Object.entries(other.settings), Object.entries(settings)])) ?? []
  const { [name]: _value, ...rest } = settings
  if (value === undefined || material.random() < 0.15) return rest
  const isKept = value !== settings[name] && material.random() < 0.6
  return { ...rest, [name]: isKept ? value : varyValue(value, material, typeof value === 'object') }
}

/** @param {Input} input @param {Material} material */
function varyCalls({ method, calls }, material) {
  const at = Math.floor(material.random() * calls.length)
  const [first, ...rest] = calls[at] ?? []
  if (method === 'agree') {
    const votes = first.map((/** @type {any} */ vote) => vote.inputs)
    const inputs = pick(material, votes)
    const changed = pick(material, [varyValue(inputs, material, true), varyValue(inputs, material, true), inputs])
    const voter = pick(material, first)
    return [
      [
        first.flatMap((/** @type {any} */ vote) =>
          vote !== voter ? vote : material.random() < 0.1 && first.length > 1 ? [] : { ...vote, inputs: changed },
        ),
        ...rest,
      ],
    ]
  }
  if (method !== 'execute') return calls.with(at, varyValue(calls[at], material))
  return calls.with(at, [varyValue({ ...(material.random() < 0.25 && pick(material, OPTIONAL_CONTEXT)), ...first }, material)])
}

/**
 * Returns an input with one change. `other` is an input of the same method, from which parts are taken.
 * @param {Input} input @param {Input} other @param {{ settingValues: [string, unknown][], isStateful: boolean }} brick
 * @param {Material} material @returns {Input}
 */
export function varyInput(input, other, { settingValues, isStateful }, material) {
  const { method, calls, replies = [] } = input
  const chance = material.random()
  if (METHODS[method] === 'only' || method === 'outputs' || chance < 0.3)
    return { ...input, settings: varySettings(input, other, settingValues, material) }
  if (chance < 0.36) return { ...other, settings: input.settings }
  if (chance < 0.46 && isStateful && method === 'execute' && calls.length < 12) {
    const { nowMs = EXECUTE_DEFAULTS.nowMs } = calls.at(-1)?.[0] ?? {}
    const { state: _state, ...context } = pick(material, [...calls, ...other.calls])[0]
    return { ...input, calls: [...calls, [{ ...context, nowMs: nowMs + pick(material, [0, 1, 1000, 60_000, 3_600_000, 86_400_000]) }]] }
  }
  const entry = pick(material, replies)
  if (!entry || chance > 0.85) return { ...input, calls: varyCalls(input, material) }
  const [need, request, reply] = entry
  const borrowed = pick(material, other.replies ?? [])
  const changed = borrowed?.[0] === need && material.random() < 0.1 ? borrowed[2] : varyValue(reply, material, need === 'chain')
  return { ...input, replies: replies.with(replies.indexOf(entry), [need, request, changed]) }
}
