import { Fault, type Migrate, parseType, serializeValue, TypeSyntaxError } from '../kit'
import { readValueWithAccounts } from '../kit/chains/accounts'
import { describeSecondsIn } from '../kit/time/seconds-in-value'
import { readTypedText, writeStandardText } from '../kit/typed-text'

/** Version 1 took only the standard spelling, read any number as a time in milliseconds, and did not verify an address’s checksum. */
export const migrate: Migrate = (stored) => {
  const settings = { ...stored.settings, value: stored.settings.value ?? '1' }
  const type = attempt(() => parseType(String(stored.settings.type ?? 'decimal')))
  const text = settings.value
  if (type instanceof Error || typeof text !== 'string') return { verdict: 'same', settings }
  const former = attempt(() => readValueWithAccounts(type, text, 0))
  if (former instanceof Error) return { verdict: 'same', settings }

  const standard = attempt(() => writeStandardText(type, former))
  // JSON with a number of more than 400 digits has no standard spelling, and is read as it was.
  if (standard instanceof Error) return { verdict: 'same', settings }
  const givesFormerValue = (spelling: string) =>
    attempt(() => serializeValue(readTypedText(type, spelling)) === serializeValue(former)) === true
  if (givesFormerValue(text)) return { verdict: 'same', settings }

  const seconds = describeSecondsIn(type, former, 'the value')
  if (seconds !== undefined) return { verdict: 'reinterpreted', change: `A time was read as milliseconds: ${seconds}`, settings }
  const refusal = attempt(() => readTypedText(type, text))
  if (refusal instanceof Fault && refusal.code === 'address_checksum')
    return { verdict: 'reinterpreted', change: `Addresses are now verified: ${refusal.message}`, settings }
  if (givesFormerValue(standard)) return { verdict: 'same', settings: { ...settings, value: standard } }
  return { verdict: 'reinterpreted', change: 'Its text no longer gives the same value.', settings }
}

function attempt<Result>(work: () => Result): Result | Error {
  try {
    return work()
  } catch (error) {
    if (error instanceof Fault || error instanceof TypeSyntaxError) return error
    throw error
  }
}
