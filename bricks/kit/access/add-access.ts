import * as z from 'zod'
import type { Brick } from '../brick'
import type { Host } from '../host'
import { checkAccess } from './check-access'
import type { ErrorRules } from './error-rules'
import { type AccessSettings, accessSettings, certificateSettings, hmacSettings, oauthSettings, redirectSettings } from './settings'
import { accessPermissions, withAccess } from './with-access'

type Config = AccessSettings & Record<string, unknown>
type ContextOf<Method extends ((context: never) => unknown) | undefined> = Parameters<NonNullable<Method>>[0] & { config: Config }

interface AccessOptions {
  /** Also adds “Redirect hosts”. */
  followsRedirects?: boolean
  /** Returns how the version recognises an error in a response’s body, after which it replaces an OAuth2 token. */
  errorRules?: (context: { config: Config; ignoreBodyErrors?: readonly string[] | undefined }) => ErrorRules
  /** Replaces the released `execute`. */
  execute?: Brick['execute']
  /** The values of other settings for which the brick has “Authentication”. */
  onlyIf?: Readonly<Record<string, readonly string[]>>
}

/** Adds a version to a released brick that has “Authentication”. It differs only by OAuth2, HMAC signatures and client certificates. */
export function addAccess<Released extends Brick>(
  released: Released,
  { followsRedirects = false, onlyIf = {}, errorRules, execute = released.execute }: AccessOptions = {},
): Released {
  const { earlier = [], ...last }: Brick = released
  const { effect, config: schema } = last
  const added = accessSettings<string>(schema.shape.auth)
  const fields = Object.entries<z.ZodType>(schema.shape)
  // Forms show settings in the schema’s order, so the new ones follow those of authentication.
  const leading = Object.fromEntries(fields.slice(0, fields.findLastIndex(([name]) => name.startsWith('auth')) + 1))
  const applies = (config: Config) => Object.entries(onlyIf).every(([name, values]) => values.includes(String(config[name])))
  function connect<Context extends { config: Config; host: Pick<Host, 'http'> }>(context: Context): Context {
    if (!applies(context.config)) return context
    const options = { offersRedirects: followsRedirects, errorRules: errorRules?.(context) }
    const host = { ...context.host, http: withAccess(context.host.http, context.config, options) }
    // A run’s context has getters, which spreading it would lose.
    return new Proxy(context, { get: (target, key) => (key === 'host' ? host : Reflect.get(target, key)) })
  }
  return {
    ...released,
    version: released.version + 1,
    earlier: [...earlier, { ...last, replaced: { differs: () => undefined } }],
    keywords: [...(last.keywords ?? []), 'oauth2', 'hmac', 'client certificate'],
    config: z.object({ ...leading, ...added, ...(followsRedirects && redirectSettings), ...schema.shape, auth: added.auth }),
    settingConditions: {
      ...last.settingConditions,
      ...accessConditions(added.auth.unwrap().options, onlyIf),
    },
    check: (context: ContextOf<Brick['check']>) => [
      ...(last.check?.(context) ?? []),
      ...(applies(context.config) ? checkAccess(context.config) : []),
    ],
    permissions(config: Config) {
      const own = last.permissions?.(config) ?? {}
      return applies(config) ? accessPermissions(own, config) : own
    },
    ...(effect
      ? { effect: { ...effect, perform: (context: ContextOf<typeof effect.perform>) => effect.perform(connect(context)) } }
      : { execute: (context: ContextOf<Brick['execute']>) => execute?.(connect(context)) ?? {} }),
  }
}

/** Returns the `settingConditions` of the access settings. `methods` are the options of “Authentication”. */
export function accessConditions(methods: readonly string[], onlyIf: AccessOptions['onlyIf'] = {}) {
  const shownIf = (settings: object, rule = {}) => Object.fromEntries(Object.keys(settings).map((name) => [name, { ...onlyIf, ...rule }]))
  return {
    authValue: { ...onlyIf, auth: methods.filter((method) => method !== 'none') },
    ...shownIf(oauthSettings, { auth: ['oauth2'] }),
    ...shownIf(hmacSettings, { auth: ['hmac'] }),
    ...(Object.keys(onlyIf).length > 0 && shownIf(certificateSettings)),
  }
}
