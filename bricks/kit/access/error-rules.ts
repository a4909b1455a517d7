import type { Brick } from '../brick'
import type { HttpRequest } from '../host'
import type { AccessSettings } from './settings'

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

/** What a version without error rules risks with OAuth2, as a clause. */
export const KEEPS_REJECTED_TOKEN = 'keeps using an OAuth2 token until it expires if the API rejects it in the body of a 200 response'

/** Adds that warning to the last released version of a brick. */
export function withTokenWarning<Released extends Brick>(released: Released): Released {
  const { replaced }: Brick = released
  const differs: NonNullable<Brick['replaced']>['differs'] = (config: AccessSettings, ...rest) =>
    replaced?.differs(config, ...rest) ?? (config.auth === 'oauth2' ? `This version ${KEEPS_REJECTED_TOKEN}.` : undefined)
  return { ...released, replaced: { ...replaced, differs } }
}
