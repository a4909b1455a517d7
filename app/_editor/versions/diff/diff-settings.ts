import { excerptName } from '@/app/_format/format-setting'
import type { Json } from '../../edit/config'
import { isRecord, same } from '../same'

/** One setting that differs; undefined where a side does not have it. */
export interface SettingChange {
  path: readonly (string | number)[]
  before: Json | undefined
  after: Json | undefined
}

/**
 * Returns the settings that differ, recursing as long as both sides have the same shape. Lists of equal length are compared item by item.
 */
export function diffSettings(before: Json | undefined, after: Json | undefined, path: readonly (string | number)[] = []): SettingChange[] {
  if (same(before, after)) return []
  if (isRecord(before) && isRecord(after) && !excerptName(after)) {
    const keys = [...new Set([...Object.keys(before), ...Object.keys(after)])]
    return keys.flatMap((key) => diffSettings(getOwn(before, key), getOwn(after, key), [...path, key]))
  }
  if (Array.isArray(before) && Array.isArray(after) && before.length === after.length)
    return before.flatMap((item, at) => diffSettings(item, after[at], [...path, at]))
  return [{ path, before, after }]
}

const getOwn = (record: { [key: string]: Json }, key: string): Json | undefined => (Object.hasOwn(record, key) ? record[key] : undefined)
