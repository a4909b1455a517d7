import * as z from 'zod'

const quoteFileSchema = z.looseObject({ quote: z.string(), format: z.undefined().optional() })
const operatorFileSchema = z.looseObject({ enclave: quoteFileSchema, format: quoteFileSchema.shape.format })

/** A file with a quote, whose other fields are not parsed yet. */
export type QuoteFile = z.output<typeof quoteFileSchema>

/** A quote starts with its version, from 3 to 5, and the type of its key, 2, as little-endian 16-bit numbers. */
const HEADER = /^0[345]000200/
const MAX_BARE_BYTES = 65_536

/** Returns the quote in a file that holds nothing else, in binary or as hex. */
export function findBareQuote(bytes: Uint8Array): QuoteFile | undefined {
  if (bytes.length > MAX_BARE_BYTES) return undefined
  const buffer = Buffer.from(bytes)
  const quote = [buffer.toString('hex'), buffer.toString('latin1').replace(/^\s*0x|\s/g, '')].find((hex) => HEADER.test(hex))
  return quote === undefined ? undefined : { quote }
}

/**
 * Returns the quote in JSON: an object with the field `quote`, or the API’s description of an operator, which has one under `enclave`. A
 * file with a `format` claims to be something else, such as evidence, so it is never a quote.
 */
export function findQuote(json: unknown): QuoteFile | undefined {
  const flat = quoteFileSchema.safeParse(json).data
  const operator = flat ? undefined : operatorFileSchema.safeParse(json).data
  if (!operator) return flat
  const { enclave, address = enclave.address, appCompose = enclave.appCompose } = operator
  return { ...enclave, address, appCompose }
}
