import type { Json } from '@/bricks/kit'
import { isJsonObject, normalizeName } from '@/bricks/kit/json/json-fields'

const MAX_DEPTH = 12
const MAX_OFFERS = 8
const DECIMAL = /^-?\d+(?:\.\d+)?(?:e[+-]?\d+)?$/i

/** The numbers in a response: JSON path → the name of its field. The items of a list share one path with `[*]`. */
export type NumberPaths = ReadonlyMap<string, string>

/** Finds the numbers in a response, including those that are written as text. */
export function findNumberPaths(response: Json): NumberPaths {
  const paths = new Map<string, string>()
  function visit(value: Json | undefined, path: string, field: string, depth: number) {
    if (depth > MAX_DEPTH) return
    if (Array.isArray(value)) for (const item of value) visit(item, `${path}[*]`, field, depth + 1)
    else if (isJsonObject(value)) for (const [key, item] of Object.entries(value)) visit(item, path + segmentOf(key), key, depth + 1)
    else if (DECIMAL.test(String(value))) paths.set(path, field)
  }
  visit(response, '$', '', 0)
  return paths
}

const segmentOf = (key: string): string => (/^[a-z_]\w*$/i.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`)

/** Ranks paths by how well their field matches one of the words. `only` is set if exactly one field has the name of a word. */
export function matchPaths(paths: NumberPaths, words: readonly string[]): { offers: string[]; only: string | undefined } {
  const names = words.map(normalizeName).filter((name) => name !== '')
  const where = (matches: (field: string, name: string) => boolean) =>
    [...paths].filter(([, field]) => names.some((name) => matches(normalizeName(field), name))).map(([path]) => path)
  const exact = where((field, name) => field === name)
  const ranked = new Set([...exact, ...where((field, name) => field.includes(name)), ...paths.keys()])
  return { offers: [...ranked].slice(0, MAX_OFFERS), only: exact.length === 1 ? exact[0] : undefined }
}
