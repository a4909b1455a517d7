/**
 * The setting that makes a brick read SS58 addresses as accounts, and not as text. It has no default, because one would change the ids of
 * bundles that leave it out.
 */
import * as z from 'zod'
import { isJsonObject } from '../json/json-fields'
import type { Value } from '../types/values'
import { replaceSs58 } from './accounts'

/** The `ss58` setting. */
export const ss58Setting = (description = 'An SS58 address equals its account, under any chain’s prefix and as hex.') =>
  z.boolean().optional().meta({ title: 'Accept SS58 addresses', widget: 'toggle', advanced: true, description })

/** The fix that turns the setting on. */
export const ACCEPT_SS58 = { title: 'Accept SS58 addresses', path: 'ss58', value: true }

/** Replaces the SS58 addresses in all text of a value with hex. Use the result only for comparing. */
export function withoutSs58(value: Value): Value {
  if (typeof value === 'string') return replaceSs58(value)
  if (Array.isArray(value)) return value.map(withoutSs58)
  return isJsonObject(value) ? Object.fromEntries(Object.entries(value).map(([name, field]) => [name, withoutSs58(field)])) : value
}
