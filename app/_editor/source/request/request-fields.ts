import * as z from 'zod'
import { namesSecret, signedAuthSettings } from '@/bricks/kit'
import { checkAccess } from '@/bricks/kit/access/check-access'
import { accessSettings, certificateSettings, hmacSettings, oauthSettings, redirectSettings } from '@/bricks/kit/access/settings'
import { explainWebSocket } from '@/bricks/kit/http/web-socket'
import { sourceTexts } from '../texts'
import type { SourceRequest } from './fetch-response'

const texts = sourceTexts.request
const accessSchema = z.object({ ...accessSettings(signedAuthSettings().auth), ...redirectSettings })
const FIELD_NAMES = [...accessSchema.keyof().options, 'url', 'authName', 'authValue'] as const

export type FieldName = (typeof FIELD_NAMES)[number]

/** The request form, by the names of the settings. A key is as typed, or a reference to a secret. A map has one entry on each line. */
export type RequestFields = Partial<Record<FieldName, string>>

const MAPS: readonly FieldName[] = ['tokenFields', 'hmacHeaders']
const ENTRY = /^\s*([^\s:=]+)\s*[:=]\s*(.*?)\s*$/
const linesOf = (text = '') => text.split('\n').filter((line) => line.trim() !== '')

/** A one-line field drops line breaks, so they are written as `\n`, which a text to sign and PEM text both accept. */
const textOf = (value: unknown): string =>
  typeof value === 'object' && value !== null
    ? Object.entries(value)
        .map((entry) => entry.join(': '))
        .join('\n')
    : String(value ?? '').replaceAll('\n', '\\n')

/** Returns the fields for those settings that the form has. */
export function fieldsOf(request: SourceRequest): RequestFields {
  return Object.fromEntries(FIELD_NAMES.filter((name) => request[name] !== undefined).map((name) => [name, textOf(request[name])]))
}

/** Returns the settings that the form has no field for. */
export const withoutFields = (request: SourceRequest): SourceRequest =>
  Object.fromEntries(Object.entries(request).filter(([name]) => !FIELD_NAMES.some((field) => field === name)))

const HOST_FIELDS = ['authValue', 'clientCertificate', 'clientKey', 'redirectHosts'] as const
/** These may hold a plain-text key beside a reference, and describe the scheme of one API. */
const SIGNATURE_FIELDS = ['hmacHeaders', 'hmacQuery'] as const
const normalize = (fields: RequestFields): RequestFields => ({ ...fields, ...fieldsOf(settingsOf(fields)) })
const originOf = (url = '') => (URL.canParse(url) ? new URL(url).origin : undefined)

/**
 * Returns the form with another URL. The plain-text keys and approved redirects of the `earlier` request do not go to another origin. A
 * reference may stay, because a secret is sent only to its own hosts.
 */
export function withUrl(fields: RequestFields, url: string, earlier: SourceRequest): RequestFields {
  const old = normalize(fieldsOf(earlier))
  const now = normalize(fields)
  const [from, to] = [originOf(old.url), originOf(url)]
  const next = { ...fields, url }
  if (!from || !to || from === to) return next
  for (const name of SIGNATURE_FIELDS) if (now[name] === old[name]) delete next[name]
  for (const name of HOST_FIELDS) if (now[name] === old[name] && !namesSecret(old[name] ?? '')) delete next[name]
  return next
}

function namesInUse({ auth, authValue, authName }: RequestFields): string[] {
  if (auth === 'oauth2' || auth === 'hmac') return ['auth', 'authValue', ...Object.keys(auth === 'hmac' ? hmacSettings : oauthSettings)]
  if (!authValue?.trim() && !(auth === 'basic' && authName)) return []
  return auth === 'bearer' ? ['auth', 'authValue'] : ['auth', 'authValue', 'authName']
}

/** Returns the settings of a form, without empty fields and those of another kind of authentication. */
export function settingsOf(fields: RequestFields): SourceRequest {
  const used = ['url', 'redirectHosts', ...Object.keys(certificateSettings), ...namesInUse(fields)]
  const settings: SourceRequest = {}
  for (const name of FIELD_NAMES) {
    const text = fields[name]?.trim()
    if (!text || !used.includes(name)) continue
    settings[name] = MAPS.includes(name) ? Object.fromEntries(linesOf(text).map((line) => ENTRY.exec(line)?.slice(1) ?? ['', ''])) : text
  }
  return settings
}

/** Returns a message for each invalid field, or undefined if the request can be sent. */
export function checkFields(fields: RequestFields): RequestFields | undefined {
  const settings = settingsOf(fields)
  const { url = '', auth, authName, authValue } = fieldsOf(settings)
  if (!/^https?:\/\//i.test(url) || !URL.canParse(url)) return { url: explainWebSocket(url) ?? texts.badUrl }
  if ((auth === 'header' || auth === 'query') && !authName) return { authName: texts.nameMissing }
  const badMap = MAPS.find((name) => name in settings && linesOf(fields[name]).some((line) => !ENTRY.test(line)))
  if (badMap) return { [badMap]: texts.entryPerLine }
  const parsed = accessSchema.safeParse(settings)
  const issues = parsed.success
    ? checkAccess({ ...parsed.data, url, authValue }).filter(({ severity }) => severity !== 'warning')
    : parsed.error.issues
  return issues.length > 0 ? Object.fromEntries(issues.map(({ path, message }) => [String(path), message])) : undefined
}
