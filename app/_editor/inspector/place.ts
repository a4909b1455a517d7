import { pathText } from '@/bricks/kit'

/** Where a value stands in what reached or left a brick. */
export interface ValueLocation {
  side: 'in' | 'out'
  port: string
  /** Object keys and list indices from the port’s value. */
  path: readonly (string | number)[]
}

/** The ways in which fields spell a place. */
export type PlaceSpelling = 'path' | 'formula' | 'script' | 'template'

const NAME = /^[A-Za-z_$][\w$]*$/

/** A place as a field spells it: a path within its value, a variable of a formula or a script, a placeholder of a template. */
export function spellPlace({ port, path }: ValueLocation, spelling: PlaceSpelling): string {
  switch (spelling) {
    case 'path':
      return pathText(path)
    case 'formula': {
      // A formula reads lists by index; a price counts as its amount, so a field of one is the variable itself.
      const [first] = path
      return typeof first === 'number' ? `${port}[${first}]` : port
    }
    case 'script':
      return ['inputs', port, ...path].reduce<string>((text, key) => (text === '' ? String(key) : text + step(key)), '')
    case 'template':
      return `{{${port}}}`
  }
}

const step = (key: string | number): string =>
  typeof key === 'number' ? `[${key}]` : NAME.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`

/** What a dragged field carries besides its text. */
export const PLACE_MIME = 'application/x-phat-place'

/** The place that something dropped carries; undefined when it is something else. */
export function readPlace(data: Pick<DataTransfer, 'getData'>): ValueLocation | undefined {
  const text = data.getData(PLACE_MIME)
  if (text === '') return undefined
  try {
    const parsed: unknown = JSON.parse(text)
    if (typeof parsed !== 'object' || parsed === null || !('port' in parsed) || !('path' in parsed)) return undefined
    const { port, path } = parsed
    if (typeof port !== 'string' || !Array.isArray(path)) return undefined
    const keys = path.filter((key): key is string | number => typeof key === 'string' || typeof key === 'number')
    return { side: 'side' in parsed && parsed.side === 'out' ? 'out' : 'in', port, path: keys }
  } catch {
    // Another program’s data under our type’s name is no place.
    return undefined
  }
}
