import * as z from 'zod'
import type { AuthSettings } from '../http/auth-settings'
import { HMAC_ENCODINGS, HMAC_HASHES, HMAC_KEY_ENCODINGS, HMAC_PARTS } from './hmac-parts'
import { MAX_PEM_LENGTH } from './pem'

const optional = <Schema extends z.ZodType>(schema: Schema, meta: z.GlobalMeta) => schema.optional().meta({ ...meta, advanced: true })
const text = (max: number, meta: z.GlobalMeta) => optional(z.string().max(max), { widget: 'text', ...meta })

/** The settings of OAuth2 client credentials. The client secret is in `authValue`. */
export const oauthSettings = {
  tokenUrl: text(2000, { title: 'Token URL', widget: 'url', placeholder: 'https://auth.example.com/oauth/token' }),
  clientId: text(500, { title: 'Client ID' }),
  scope: text(2000, { title: 'Scope', description: 'Separate several scopes with spaces.' }),
  tokenFields: optional(z.record(z.string(), z.string()), {
    title: 'Token fields',
    widget: 'map',
    description: 'More fields of the token request, such as audience.',
  }),
  clientAuth: optional(z.enum(['basic', 'body']), {
    title: 'Send credentials in',
    widget: 'select',
    placeholder: 'a Basic header',
    names: { basic: 'a Basic header', body: 'the body' },
  }),
}

/** The settings of an HMAC signature. Its key is in `authValue`. */
export const hmacSettings = {
  hmacText: text(2000, {
    title: 'Text to sign',
    placeholder: '{timestamp}{method}{pathAndQuery}{body}',
    description: `Use ${HMAC_PARTS.map((part) => `{${part}}`).join(', ')}, and \\n for a line break.`,
  }),
  hmacHeaders: optional(z.record(z.string(), z.string()), {
    title: 'Signature headers',
    widget: 'map',
    description: 'Their values can use {signature}, and the parts of the text to sign.',
  }),
  hmacQuery: text(2000, { title: 'Signature query', placeholder: 'timestamp={timestampMs}&signature={signature}' }),
  hmacHash: optional(z.enum(HMAC_HASHES), {
    title: 'Hash',
    widget: 'select',
    placeholder: 'SHA-256',
    names: { sha256: 'SHA-256', sha384: 'SHA-384', sha512: 'SHA-512', sha1: 'SHA-1' },
  }),
  hmacKeyEncoding: optional(z.enum(HMAC_KEY_ENCODINGS), { title: 'Key encoding', widget: 'select', placeholder: 'text' }),
  hmacEncoding: optional(z.enum(HMAC_ENCODINGS), {
    title: 'Signature encoding',
    widget: 'select',
    placeholder: 'hex',
    names: { hex: 'hex', upperHex: 'upper-case hex', base64: 'base64', base64url: 'base64url' },
  }),
}

/** The settings of mutual TLS, which can be combined with any choice of `auth`. */
export const certificateSettings = {
  clientCertificate: text(MAX_PEM_LENGTH, {
    title: 'Client certificate',
    widget: 'secret',
    placeholder: '{secret:CLIENT_CERT}',
    description: 'For mutual TLS: the certificate, its chain and its private key, in PEM format.',
  }),
  clientKey: text(MAX_PEM_LENGTH, {
    title: 'Certificate key',
    widget: 'secret',
    placeholder: '{secret:CLIENT_KEY}',
    description: 'The private key, if it is not part of “Client certificate”.',
  }),
}

export const redirectSettings = {
  redirectHosts: text(1000, {
    title: 'Redirect hosts',
    placeholder: 'files.example.com, *.cdn.example.com',
    description: 'Other hosts that a redirect may lead to. They get no key, token or certificate.',
  }),
}

/** Returns a brick’s `auth` setting with the choices OAuth2 and HMAC, their settings, and those of client certificates. */
export const accessSettings = <Method extends string>(auth: z.ZodType & { unwrap(): { options: readonly Method[] } }) => ({
  auth: optional(z.enum([...auth.unwrap().options, 'oauth2', 'hmac']), {
    ...auth.meta(),
    names: { oauth2: 'OAuth2 client credentials', hmac: 'HMAC signature' },
  }),
  ...oauthSettings,
  ...hmacSettings,
  ...certificateSettings,
})

type Shape = typeof oauthSettings & typeof hmacSettings & typeof certificateSettings & typeof redirectSettings

/** The settings that say how a request gets access to its URL. */
export type AccessSettings = z.output<z.ZodObject<Shape>> & Pick<AuthSettings, 'auth' | 'authValue'> & { url: string }
