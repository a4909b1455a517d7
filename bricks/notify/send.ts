import { canonicalJson, type EffectContext, Fault, type HttpRequest, hostOf, withAuth } from '../kit'
import { receiptRulesOf } from '../kit/access/error-rules'
import { withAccess } from '../kit/access/with-access'
import { installationPolicy, sendRequest } from '../kit/messages/send-request'
import type { Message } from './compose'
import type { NotifyConfig } from './config'
import { sendMail } from './send-mail'

type Context = EffectContext<NotifyConfig, 'http' | 'mail'>

const TELEGRAM = 'api.telegram.org'
const MAX_REPLY_BYTES = 65_536

/** Returns a notification’s destination host, in the form that permissions use. */
export function destinationHost({ channel, url, server }: NotifyConfig): string {
  if (channel === 'telegram') return TELEGRAM
  return channel === 'email' ? server : hostOf(url)
}

/** Returns the chosen channel’s settings that may reference secrets. */
export function secretTexts(config: NotifyConfig): string[] {
  const { channel, url, token, user, password, auth = 'none', authName = '', authValue = '' } = config
  if (channel === 'telegram') return [token]
  if (channel === 'email') return user === '' ? [] : [user, password]
  return channel === 'webhook' && auth !== 'none' ? [url, authName, authValue] : [url]
}

/**
 * Sends one notification and returns where it went. Retries carry the same idempotency key. @throws {Fault} `notify_refused`, and those of
 * the host.
 */
export async function send(context: Context, message: Message): Promise<string> {
  const { config } = context
  const caveat = config.channel === 'email' ? await sendMail(context, message) : await sendHttp(context, message)
  return [`Sent to ${destinationHost(config)}.`, caveat, message.cutNotice].filter(Boolean).join(' ')
}

/** Posts a notification, and returns a sentence on what the reply leaves unknown, if anything. */
async function sendHttp(context: Context, message: Message): Promise<string | undefined> {
  const { config, host } = context
  const { channel, url } = config
  const bodyErrors = channel === 'webhook' ? installationPolicy(context, url) : undefined
  const http = bodyErrors ? withAccess(host.http, config, { errorRules: receiptRulesOf(bodyErrors.isIgnored) }) : host.http
  const options = { code: 'notify_refused', ...(bodyErrors ? { bodyErrors } : { rejectsHtml: true }) }
  const waits = channel === 'discord' && !config.skipConfirmation
  const request = { ...requestOf(context, message), ...(waits && { url: withWait(url) }) }
  const { reply, caveat } = await sendRequest(http, request, options)
  if (waits && !/"id"\s*:\s*"\d+"/.test(reply.body))
    throw new Fault('notify_refused', 'Discord did not confirm the message.', {
      remedy: 'Check that the URL is the one that Discord shows for the webhook.',
    })
  if (channel === 'telegram' && !/"ok"\s*:\s*true/.test(reply.body))
    throw new Fault('notify_refused', 'Telegram did not confirm the message.', {
      remedy: 'Check the chat ID, and that the bot is a member of the chat.',
    })
  return caveat
}

/**
 * Adds Discord’s `wait=true`, without which it replies before it has stored the message, and reports no error if storing fails. The URL is
 * edited as text, because parsing it would escape its secret placeholders.
 */
function withWait(url: string): string {
  const [, path = '', query = ''] = /^([^?#]*)(?:\?([^#]*))?/.exec(url) ?? []
  const others = query.split('&').filter((pair) => pair !== '' && !/^wait(?:=|$)/.test(pair))
  return `${path}?${[...others, 'wait=true'].join('&')}`
}

function requestOf({ config, deployment, run, idempotencyKey, nowMs }: Context, { text }: Message): HttpRequest {
  const post = (url: string, body: unknown): HttpRequest => ({
    method: 'POST',
    url,
    headers: { 'content-type': 'application/json', 'idempotency-key': idempotencyKey },
    body: canonicalJson(body),
    rawBody: true,
    repeatOnRedirect: true,
    timeoutMs: config.timeoutMs,
    maxBytes: MAX_REPLY_BYTES,
  })
  switch (config.channel) {
    case 'slack':
      return post(config.url, { text })
    case 'discord':
      return post(config.url, { content: text, allowed_mentions: { parse: [] } })
    case 'telegram':
      return post(`https://${TELEGRAM}/bot${config.token}/sendMessage`, { chat_id: config.chat, text })
    default:
      return withAuth(post(config.url, { message: text, deployment, run, observedAtMs: nowMs }), config)
  }
}
