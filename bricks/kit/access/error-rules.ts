import type { HttpRequest } from '../host'

export type ErrorRules = NonNullable<HttpRequest['errorRules']>

/** Returns the rules of a brick that reads a response. Without settings, that is JSON whose envelope may report an error. */
export function errorRulesOf({ expect = 'json', errorBody, errorField }: Readonly<Record<string, unknown>> = {}): ErrorRules {
  const expectsJson = expect === 'json'
  return {
    expectsJson,
    findsErrors: expectsJson && errorBody !== 'accept',
    errorField: expectsJson && typeof errorField === 'string' ? errorField : '',
  }
}

/** Returns the rules of a brick that sends a message. */
export const receiptRulesOf = (ignoresErrors: boolean): ErrorRules => ({ expectsJson: false, findsErrors: !ignoresErrors, errorField: '' })
