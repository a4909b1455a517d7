// What the migrations of several bricks know about the arguments of their earlier versions.

import { Fault, type Verdict } from '..'
import type { Shape } from '../codec/shape'
import { amountScales, integerFields } from './amount-fields'
import { shapeOfParameter } from './arguments'
import type { NamedAbiParameter } from './signature'
import { type Decimals, scaleOfField } from './values'

/** Returns what `read` finds in a signature, or nothing if the signature is invalid, which the compiler reports. */
export function unlessInvalid<Item>(read: () => readonly Item[]): readonly Item[] {
  try {
    return read()
  } catch (error) {
    if (error instanceof Fault) return []
    throw error
  }
}

/** Returns the verdict for a brick that has this misreading, or none. */
export const verdictOf = (change: string | undefined): Verdict => (change ? { verdict: 'reinterpreted', change } : { verdict: 'same' })

function hasText(shape: Shape): boolean {
  if (shape.kind === 'record') return shape.fields.some((field) => hasText(field.shape))
  return shape.kind === 'list' ? hasText(shape.of) : shape.kind === 'text'
}

/** Describes the first argument whose JSON has an unquoted number where a text may be meant. That number used to be respelled. */
export function describeMisreadArgument(
  parameters: readonly NamedAbiParameter[],
  args: Readonly<Record<string, string>>,
): string | undefined {
  for (const parameter of parameters) {
    const { name } = parameter
    const shape = shapeOfParameter(parameter)
    if (!Object.hasOwn(args, name) || shape.kind === 'text' || !hasText(shape)) continue
    const numbers = args[name]?.replace(/"(?:[^"\\]|\\.)*"/g, '').match(/-?\d[\d.e+-]*/gi) ?? []
    const respelled = numbers.find((number) => String(Number(number)) !== number)
    if (respelled) return `As a text in “${name}”, it passed ${respelled} as ${Number(respelled)}. A text is now passed as it is entered.`
  }
  return undefined
}

/** Returns the entries of “Decimals by name” under which “Decimals” still applies to every integer, as it did before it spared ids and times. */
export function decimalsOfNonAmounts(fields: readonly NamedAbiParameter[], { decimals, decimalsOf }: Decimals): Record<string, number> {
  const today = amountScales(fields, { decimals, decimalsOf })
  const spared = integerFields(fields).filter((field) => scaleOfField(field, today) !== scaleOfField(field, { decimals, decimalsOf }))
  return Object.fromEntries(spared.map(({ name }) => [name, decimals]))
}
