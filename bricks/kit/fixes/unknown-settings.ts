import type { Brick } from '../brick'
import { nearest } from './nearest'
import { insideOf } from './schema-parts'

/** A setting that a brick does not have, and so does not heed. */
export interface UnknownSetting {
  path: readonly string[]
  /** The name that is likely meant, when that one is not set as well. */
  to?: string
  /** What is wrong, in one or two sentences. */
  message: string
}

/** The settings that a brick’s schema does not know, at every depth. Their values are lost, so that a default takes their place. */
export const unknownSettings = ({ config, title }: Pick<Brick, 'config' | 'title'>, settings: unknown): UnknownSetting[] =>
  [...strangers(config, settings, [])].map(({ path, known, given }) => {
    const name = path.at(-1) ?? ''
    const near = nearest(name, known)
    const free = near === undefined || Object.hasOwn(given, near) ? undefined : near
    const owner = path.length === 1 ? title : `“${path.slice(0, -1).join('.')}”`
    const said = `${owner} has no setting “${name}”, so it does nothing.`
    if (free !== undefined) return { path, to: free, message: `${said} The nearest is “${free}”.` }
    if (near !== undefined) return { path, message: `${said} “${near}” is set as well.` }
    return { path, message: known.length === 0 ? said : `${said} It has ${sayNames(known)}.` }
  })

const sayNames = (names: readonly string[]): string => (names.length > 8 ? `${names.slice(0, 8).join(', ')} and others` : names.join(', '))

interface Stranger {
  path: readonly string[]
  /** The names that stand beside it in the schema. */
  known: readonly string[]
  given: object
}

function* strangers(schema: Parameters<typeof insideOf>[0], value: unknown, path: readonly string[]): Generator<Stranger> {
  if (typeof value !== 'object' || value === null) return
  const inside = insideOf(schema)
  if (!inside) return
  for (const [key, item] of Object.entries(value)) {
    const at = [...path, key]
    if ('each' in inside) yield* strangers(inside.each, item, at)
    else {
      const field = Object.hasOwn(inside.fields, key) ? inside.fields[key] : undefined
      if (field) yield* strangers(field, item, at)
      else if (!inside.open) yield { path: at, known: Object.keys(inside.fields), given: value }
    }
  }
}
