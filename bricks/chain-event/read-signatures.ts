import * as z from 'zod'
import { Fault } from '../kit'

interface AbiParameter {
  type: string
  name?: string | undefined
  indexed?: boolean | undefined
  components?: readonly AbiParameter[] | undefined
}

const parameterSchema: z.ZodType<AbiParameter> = z.lazy(() =>
  z.object({
    type: z.string(),
    name: z.string().optional(),
    indexed: z.boolean().optional(),
    components: z.array(parameterSchema).optional(),
  }),
)
const eventSchema = z.object({ name: z.string(), inputs: z.array(parameterSchema), anonymous: z.boolean().optional() })
const itemsSchema = z.array(z.union([z.string(), z.looseObject({ type: z.string().optional() })]))
/** A compiler’s artifact has the list under `abi`. */
const abiSchema = z.union([itemsSchema, z.object({ abi: itemsSchema }).transform(({ abi }) => abi)])

/** The declarations of a human-readable ABI that are not events. */
const OTHER_DECLARATION = /^(?:function|error)\s|^(?:constructor|fallback|receive)\s*\(/

const badAbi = (message: string): Fault =>
  new Fault('bad_signature', message, { remedy: 'Paste the contract’s JSON ABI, or write one event signature per line.' })

/**
 * Returns the event signatures of a JSON ABI, or of a text with one on each line. Whatever is not clearly another kind of declaration is
 * returned, so that a mistyped event is reported instead of being left out. @throws {Fault} `bad_signature`.
 */
export function readSignatures(text: string): string[] {
  const declarations = /^\s*[[{]/.test(text) ? declarationsOfAbi(text) : declarationsOfLines(text)
  const signatures = declarations.map((one) => one.trim()).filter((one) => one !== '' && !OTHER_DECLARATION.test(one))
  if (signatures.length === 0) throw badAbi('Enter at least one event: paste the contract’s ABI, or write one signature per line.')
  return signatures
}

/** Splits text at semicolons and line ends, but not inside parentheses, because Solidity source wraps long declarations. */
function declarationsOfLines(text: string): string[] {
  const declarations: string[] = []
  let open = ''
  for (const line of text.replace(/\/\/[^\n]*/g, '').split(/[\n;]/)) {
    open += ` ${line}`
    if (open.split('(').length > open.split(')').length) continue
    declarations.push(open)
    open = ''
  }
  return [...declarations, open]
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    throw badAbi('The ABI is not valid JSON. Copy it again, from its first bracket to its last.')
  }
}

function declarationsOfAbi(text: string): string[] {
  const { data: items } = abiSchema.safeParse(parseJson(text))
  if (!items) throw badAbi('The JSON is not an ABI, which is a list of a contract’s events and functions.')
  return items.flatMap((item, index) => {
    if (typeof item === 'string') return [item]
    if (item.type !== 'event') return []
    const { data: event } = eventSchema.safeParse(item)
    if (!event) throw badAbi(`Entry ${index + 1} of the ABI is an event without a valid “name” and “inputs”.`)
    return [`${event.name}(${formatParameters(event.inputs)})${event.anonymous ? ' anonymous' : ''}`]
  })
}

/** Writes parameters as in a Solidity signature. */
export const formatParameters = (parameters: readonly AbiParameter[]): string =>
  parameters
    .map(({ type, name, indexed, components = [] }) =>
      [type.replace(/^tuple/, () => `(${formatParameters(components)})`), indexed && 'indexed', name].filter(Boolean).join(' '),
    )
    .join(', ')
