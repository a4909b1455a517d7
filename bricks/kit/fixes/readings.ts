import * as z from 'zod'
import { canonicalDecimal } from '../decimal'
import { readingsOfPath } from './json-paths'
import { readingsOfMoment } from './moments'
import { readingsOfAddress, readingsOfChain, readingsOfChoice, readingsOfPair, readingsOfType, readingsOfUrl } from './names'
import { readingsForNumber } from './numbers'
import { type Attempts, oneByOne, tidy, unquoted } from './reading'
import { readingsOfSchedule } from './schedules'
import { coreOf } from './schema-parts'
import { readingsOfSignature } from './signatures'
import { readingsForSpan } from './spans'

type Schema = z.core.$ZodType

/**
 * What may be meant by a value that a setting refuses. The field’s widget and schema say in which form it is asked for; whoever asks tries the
 * readings, since only the brick knows what it takes.
 */
export function readingsOf(schema: Schema, written: unknown): Attempts {
  const def = coreOf(schema)?._zod.def
  const facts = factsOf(schema)
  if (typeof written === 'number' && def?.type === 'string')
    return facts.widget === 'chain'
      ? readingsOfChain(written)
      : [...readingsOfMoment(written), [{ value: canonicalDecimal(String(written)) }]]
  if (typeof written !== 'string') return []
  switch (def?.type) {
    case 'enum':
      return readingsOfChoice(written, Object.values(def.entries).map(String), facts.names)
    case 'boolean':
      return readingsOfSwitch(written)
    case 'number':
      return facts.widget === 'duration' ? readingsForSpan(written) : readingsForNumber(written, { unit: facts.unit, text: false })
    case 'string':
    case 'union':
      return readingsOfText(written, facts)
    default:
      return []
  }
}

/** What may be meant by a text that is to be read as a wire type. */
export function readingsAs(type: string, written: unknown): Attempts {
  if (typeof written !== 'string') return []
  const [kind] = /^[a-z]+/.exec(type) ?? []
  switch (kind) {
    case 'decimal':
    case 'price':
      return readingsForNumber(written, { text: true })
    case 'time':
      return readingsOfMoment(written, written)
    case 'bool':
      return oneByOne(written, [readingsOfSwitch(written)[0]?.[0]?.value?.toString()])
    case 'address':
      return readingsOfAddress(written)
    default:
      return oneByOne(written, [tidy(written)])
  }
}

function readingsOfText(written: string, { widget, abi = 'write', unit, placeholder = '' }: z.GlobalMeta): Attempts {
  switch (widget) {
    case 'path':
      return readingsOfPath(written)
    case 'abi-function':
      return readingsOfSignature(written, abi)
    case 'cron':
      return readingsOfSchedule(written)
    case 'number':
      return readingsForNumber(written, { unit, text: true })
    case 'pair':
      return readingsOfPair(written)
    case 'chain':
      return readingsOfChain(written)
    case 'contract':
      return readingsOfAddress(written)
    case 'url':
      return readingsOfUrl(written)
    default:
      // A field of plain text may ask for a moment, a type or a name: what does not fit its schema is not offered.
      return [
        ...(/^\d{4}-\d\d-\d\dT/.test(placeholder) ? readingsOfMoment(written, placeholder) : []),
        ...oneByOne(written, [unquoted(written), tidy(written), tidy(written).toLowerCase(), tidy(written).toUpperCase()]),
        ...readingsOfType(written),
      ]
  }
}

const ON = new Set(['true', 'yes', 'on', '1'])
const OFF = new Set(['false', 'no', 'off', '0'])

function readingsOfSwitch(written: string): Attempts {
  const word = tidy(written).toLowerCase()
  return ON.has(word) ? [[{ value: true }]] : OFF.has(word) ? [[{ value: false }]] : []
}

/** What a field says of itself, which may stand at any layer of its schema. */
function factsOf(schema: Schema): z.GlobalMeta {
  const own = z.globalRegistry.get(schema)
  if (own?.widget !== undefined) return own
  const def = (schema as z.core.$ZodTypes)._zod.def
  return 'innerType' in def ? { ...factsOf(def.innerType), ...own } : (own ?? {})
}
