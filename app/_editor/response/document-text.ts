import type { ResponseField } from './response-field'

/** Returns the document among a brick’s outputs as text. The unparsed one is preferred, because it has every digit. */
export function documentTextOf(outputs: Readonly<Record<string, unknown>>, { json, text }: ResponseField['ports']): string | undefined {
  const unparsed = text === undefined ? undefined : outputs[text]
  if (typeof unparsed === 'string') return unparsed
  return outputs[json] === undefined ? undefined : JSON.stringify(outputs[json])
}
