import { type EffectContext, Fault, type MailRejection, type MailResult, type RecipientProgress, RecipientsFault, truncate } from '../kit'
import type { Message } from './compose'
import type { NotifyConfig } from './config'

type Context = EffectContext<NotifyConfig, 'mail'>

export const MAX_REPLY_LENGTH = 120

/**
 * Sends an e-mail to the recipients that no earlier attempt has finished with. Resolves only if the server has accepted all recipients.
 * @throws {RecipientsFault} `mail_unreachable` while a recipient is deferred, else `mail_refused` if one was refused.
 */
export async function sendMail(context: Context, message: Message): Promise<void> {
  const earlier = context.recipients ?? { accepted: [], refused: [] }
  const { server } = context.config
  const { accepted, rejected } = await sendToRemaining(context, message, earlier).catch((error: unknown) => {
    const fault = Fault.from(error)
    const { remedy, retry } = fault
    throw new RecipientsFault(fault.code, [fault.message, ...describe(server, earlier)].join(' '), { remedy, retry }, earlier)
  })
  const deferred = rejected.filter(({ isPermanent }) => !isPermanent).map(withShortReply)
  const refused = rejected.filter(({ isPermanent }) => isPermanent).map(withShortReply)
  const progress = { accepted: [...earlier.accepted, ...accepted], refused: [...earlier.refused, ...refused] }
  if (deferred.length > 0) {
    const text = [`${server} deferred ${listReplies(deferred)}.`, ...describe(server, progress)].join(' ')
    const remedy = 'Read the server’s response: the mailbox may be full, or the server may delay new senders (greylisting).'
    throw new RecipientsFault('mail_unreachable', text, { remedy, retry: true }, progress)
  }
  if (progress.refused.length === 0) return
  const remedy = 'Correct or remove the rejected addresses, or check that the server relays mail for this user.'
  throw new RecipientsFault('mail_refused', describe(server, progress).join(' '), { remedy }, progress)
}

async function sendToRemaining(
  { config, host, idempotencyKey }: Context,
  { subject, text }: Message,
  earlier: RecipientProgress,
): Promise<MailResult> {
  const { server, security, user, password, from, to, timeoutMs } = config
  const finished = new Set([...earlier.accepted, ...earlier.refused.map(({ address }) => address)].map((one) => one.toLowerCase()))
  const envelopeTo = to.filter((address) => !finished.has(address.toLowerCase()))
  // An alert channel’s last deferred recipient may have been removed since the previous attempt.
  if (finished.size > 0 && envelopeTo.length === 0) return { accepted: [], rejected: [] }
  const messageId = `<${idempotencyKey.slice(2)}@phat-bricks.invalid>`
  return host.mail.send({
    server,
    security,
    user,
    password: user === '' ? '' : password,
    from,
    to,
    envelopeTo,
    subject,
    text,
    messageId,
    timeoutMs,
  })
}

const withShortReply = ({ address, reply }: MailRejection) => ({ address, reply: truncate(reply, MAX_REPLY_LENGTH).toWellFormed() })

const describe = (server: string, { accepted, refused }: RecipientProgress): string[] => [
  ...(refused.length > 0 ? [`${server} rejected ${listReplies(refused)}.`] : []),
  ...(accepted.length > 0 ? [`The message was accepted for ${accepted.join(', ')}.`] : []),
]

const listReplies = (rejections: RecipientProgress['refused']): string =>
  rejections.map(({ address, reply }) => `${address} (“${reply}”)`).join(', ')
