import * as z from 'zod'
import type { ConfigIssue } from '../definition/config-issue'
import type { HttpRequest } from '../host'
import { parseUrl, withQuery } from '../standards/url/url'
import { checkExchangeAuth, type ExchangeAuth, exchangeAuthSettings } from './exchange-auth'
import { plaintextKeyIssue } from './plaintext-key'
import { refuseHeader } from './request-parts'
import { secretNames } from './secret'

const AUTH_METHODS = ['none', 'bearer', 'basic', 'header', 'query'] as const

/**
 * Authentication settings for bricks that call a URL. All are optional, so a bundle holds them only if they are
 * set. The credential is a `{secret:NAME}` reference, which the worker resolves when it sends the request.
 */
export const authSettings = () => ({
  auth: z.enum(AUTH_METHODS).optional().meta({
    title: 'Authentication',
    widget: 'select',
    placeholder: 'none',
    description: 'How the request proves its identity to the API.',
    advanced: true,
  }),
  authName: z.string().max(100).optional().meta({
    title: 'Name',
    widget: 'text',
    placeholder: 'x-api-key',
    description: 'The name of the header or query parameter, or the username for basic authentication.',
    advanced: true,
  }),
  authValue: z.string().max(500).optional().meta({
    title: 'Key or secret',
    widget: 'secret',
    placeholder: '{secret:API_KEY}',
    description: 'A reference to one of your stored secrets.',
    advanced: true,
  }),
})

/** The `settingConditions` for {@link authSettings}: the `auth` choices for which the form shows each field. */
export const authConditions = {
  authName: { auth: ['basic', 'header', 'query'] },
  authValue: { auth: ['bearer', 'basic', 'header', 'query'] },
}

/** {@link authSettings} plus the `exchange` choice, for requests that a crypto exchange requires to be signed. */
export const signedAuthSettings = () => {
  const { auth, ...others } = authSettings()
  return {
    auth: z
      .enum([...AUTH_METHODS, 'exchange'])
      .optional()
      .meta(auth.meta() ?? {}),
    ...others,
    ...exchangeAuthSettings(),
  }
}

/** The `settingConditions` for {@link signedAuthSettings}. */
export const signedAuthConditions = {
  ...authConditions,
  authValue: { auth: [...authConditions.authValue.auth, 'exchange'] },
  authExchange: { auth: ['exchange'] },
  authKey: { auth: ['exchange'] },
  authPhrase: { auth: ['exchange'], authExchange: ['coinbase', 'okx'] },
}

/** The parsed values of {@link authSettings} or {@link signedAuthSettings}. */
export interface AuthSettings extends ExchangeAuth {
  /** `withAccess` and `checkAccess` handle `oauth2` and `hmac`. */
  auth?: (typeof AUTH_METHODS)[number] | 'exchange' | 'oauth2' | 'hmac' | undefined
  authName?: string | undefined
  authValue?: string | undefined
}

/** Returns the request with its authentication added, replacing any header or query parameter of the same name. */
export function withAuth(request: HttpRequest, settings: AuthSettings): HttpRequest {
  const { auth = 'none', authName = '', authValue = '', authExchange, authKey = '', authPhrase = '' } = settings
  switch (auth) {
    case 'none':
    case 'oauth2':
    case 'hmac':
      return request
    case 'bearer':
      return { ...request, headers: { ...request.headers, authorization: `Bearer ${authValue}` } }
    case 'header':
      return { ...request, headers: { ...request.headers, [authName.toLowerCase()]: authValue } }
    case 'basic':
      return { ...request, sign: { kind: 'basic', user: authName, password: authValue } }
    case 'exchange':
      return authExchange
        ? { ...request, sign: { kind: 'exchange', exchange: authExchange, key: authKey, secret: authValue, passphrase: authPhrase } }
        : request
    case 'query': {
      const url = withQuery(parseUrl(request.url), [[authName, authValue]])
      return { ...request, url: url.href }
    }
  }
}

/** Returns the authentication settings that may contain secret references. */
export function authTexts({ auth = 'none', authName = '', authValue = '', authKey = '', authPhrase = '' }: AuthSettings): string[] {
  if (auth === 'none' || auth === 'oauth2' || auth === 'hmac') return []
  return auth === 'exchange' ? [authKey, authValue, authPhrase] : [authName, authValue]
}

/** Validates the authentication settings. */
export function checkAuth(settings: AuthSettings): ConfigIssue[] {
  const { auth = 'none', authName = '', authValue = '' } = settings
  if (auth === 'none' || auth === 'oauth2' || auth === 'hmac') return []
  if (auth === 'exchange') return checkExchangeAuth(settings)
  const issues: ConfigIssue[] = []
  const incomplete = (path: string, message: string) => issues.push({ code: 'auth_incomplete', path, message })
  if ((auth === 'header' || auth === 'query') && authName === '')
    incomplete('authName', `Enter the name of the ${auth === 'query' ? 'query parameter' : 'header'}.`)
  if (authValue === '' && !(auth === 'basic' && authName !== ''))
    incomplete('authValue', 'Enter a secret reference, such as {secret:API_KEY}.')
  const problem = auth === 'header' && authName !== '' ? refuseHeader(authName, authValue) : undefined
  if (problem) issues.push({ code: 'bad_header', path: 'authName', message: `Header not allowed: ${problem}.` })
  if (authValue !== '' && secretNames([authName, authValue]).length === 0)
    issues.push(plaintextKeyIssue('authValue', { from: 0, to: authValue.length }))
  return issues
}
