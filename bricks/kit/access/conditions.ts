import { certificateSettings, hmacSettings, oauthSettings } from './settings'

/**
 * Returns the `settingConditions` of the access settings. `methods` are the options of “Authentication”, and `onlyIf` the values of other
 * settings for which the brick has it.
 */
export function accessConditions(methods: readonly string[], onlyIf: Readonly<Record<string, readonly string[]>> = {}) {
  const shownIf = (settings: object, rule = {}) => Object.fromEntries(Object.keys(settings).map((name) => [name, { ...onlyIf, ...rule }]))
  return {
    authValue: { ...onlyIf, auth: methods.filter((method) => method !== 'none') },
    ...shownIf(oauthSettings, { auth: ['oauth2'] }),
    ...shownIf(hmacSettings, { auth: ['hmac'] }),
    ...(Object.keys(onlyIf).length > 0 && shownIf(certificateSettings)),
  }
}
