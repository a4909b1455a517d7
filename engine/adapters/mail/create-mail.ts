import type { Socket } from 'node:net'
import * as z from 'zod'
import { Fault, type Host, type MailRejection, type MailRequest } from '../../../bricks/kit'

const MAX_TIMEOUT_MS = 30_000

/** The replies to RCPT TO that nodemailer attaches to its result or, if no recipient was accepted, to its error. */
const rejectionsSchema = z.object({
  rejectedErrors: z.array(z.object({ recipient: z.string(), response: z.string().default(''), responseCode: z.number().default(0) })),
})

/** Creates the SMTP client that bricks send mail with. All connections come from `open`, so that its SSRF guard applies to mail too. */
export function createMail({ open }: { open(host: string, port: number): Promise<Socket> }): Host['mail'] {
  return {
    async send(message) {
      const { host, port } = parseServer(message.server)
      const timeoutMs = Math.min(message.timeoutMs, MAX_TIMEOUT_MS)
      // nodemailer is loaded lazily, because few workflows send mail.
      const [{ createTransport }, { default: addresses }] = await Promise.all([
        import('nodemailer'),
        import('nodemailer/lib/addressparser'),
      ])
      const from = singleSender(addresses(message.from), message.from)
      let socket: Socket | undefined
      let hasEnded = false
      const transport = createTransport({
        host,
        port,
        secure: message.security === 'tls',
        requireTLS: message.security === 'starttls',
        ignoreTLS: message.security === 'none',
        ...(message.user === '' ? {} : { auth: { user: message.user, pass: message.password } }),
        disableFileAccess: true,
        disableUrlAccess: true,
        greetingTimeout: timeoutMs,
        socketTimeout: timeoutMs,
        getSocket(_: unknown, done: (error: Error | null, found?: { connection: Socket }) => void) {
          open(host, port).then(
            (connection) => {
              // A connection that opens after the deadline must send nothing, because the message already counts as failed.
              if (hasEnded) return void connection.destroy()
              socket = connection
              done(null, { connection })
            },
            (error: unknown) => done(error instanceof Error ? error : new Error(String(error))),
          )
        },
      })
      let timer: NodeJS.Timeout | undefined
      const deadline = new Promise<never>((_, reject) => {
        timer = setTimeout(() => reject(new Error('The request timed out.')), timeoutMs)
      })
      try {
        const { to, envelopeTo = to, subject, text, messageId } = message
        const envelope = { from: from.address, to: [...envelopeTo] }
        const sent = await Promise.race([transport.sendMail({ from, to: [...to], envelope, subject, text, messageId }), deadline])
        return { accepted: z.array(z.string()).parse(sent.accepted), rejected: rejectionsOf(sent) }
      } catch (error) {
        const rejected = rejectionsOf(error)
        if (rejected.length > 0) return { accepted: [], rejected }
        throw toFault(error, message)
      } finally {
        hasEnded = true
        clearTimeout(timer)
        transport.close()
        socket?.destroy()
      }
    },
  }
}

const rejectionsOf = (result: unknown): MailRejection[] =>
  (rejectionsSchema.safeParse(result).data?.rejectedErrors ?? []).map(({ recipient, response, responseCode }) => ({
    address: recipient,
    reply: response.replace(/\s+/g, ' '),
    isPermanent: responseCode >= 500,
  }))

function parseServer(server: string): { host: string; port: number } {
  const [, host = '', port = ''] = /^(.+):(\d{1,5})$/.exec(server) ?? []
  if (host === '')
    throw new Fault('mail_refused', `“${server}” is not a mail server address.`, {
      remedy: 'Write host and port, such as smtp.example.com:587.',
    })
  return { host: host.replace(/^\[|\]$/g, ''), port: Number(port) }
}

/**
 * Returns the single address in a From value. A list or a group is rejected, because the envelope sender could then differ from the one
 * that recipients see.
 */
function singleSender(found: readonly { name: string; address?: string | undefined }[], text: string): { name: string; address: string } {
  const [{ name, address } = { name: '' }, ...more] = found
  if (address && more.length === 0) return { name, address }
  throw new Fault('mail_refused', `The sender ${JSON.stringify(text.slice(0, 100))} is not one address.`, {
    remedy: 'Write it on one line, such as Oracle <oracle@example.com>.',
  })
}

function toFault(error: unknown, { server }: MailRequest): Fault {
  for (let cause: unknown = error; cause instanceof Error; cause = cause.cause) if (cause instanceof Fault) return cause
  const { responseCode, message } =
    error instanceof Error ? { responseCode: undefined, ...error, message: error.message } : { responseCode: 0, message: String(error) }
  if (typeof responseCode === 'number' && responseCode >= 500)
    return new Fault('mail_refused', `${server} refused the message: ${message}.`, {
      remedy: 'Check user, password, sender and recipients, as the reply says.',
    })
  return new Fault('mail_unreachable', `${server} did not accept the message: ${message}.`, {
    remedy: 'Check host, port and encryption. If they are right, the server or the network is down.',
    retry: true,
  })
}
