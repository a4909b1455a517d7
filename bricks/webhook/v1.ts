import type * as z from 'zod'
import { webhookConfig, webhookConfigV1 } from './config'
import { defineWebhook } from './definition'
import { SENDER_IDS, type Sender, type SenderId, senders } from './senders'

const currentDefaults = webhookConfig.parse({})

/** Returns the sender that uses a header, or undefined for a generic header name. */
const senderBy = (header: unknown): SenderId | undefined =>
  SENDER_IDS.find((id) => {
    const { signing }: Sender = senders[id]
    return id !== 'standard' && signing.signature.headers.some((name) => name === header)
  })

/** Version 1 has no sender presets, and the signed text is always the time, a dot and the body. */
export default {
  ...defineWebhook(1, webhookConfigV1, (config) => ({ ...currentDefaults, ...config })),
  settingConditions: {
    fields: { payload: ['fields'] },
    publicKey: { auth: ['ed25519', 'secp256k1', 'p256'] },
    secret: { auth: ['hmac'] },
    trustGateway: { auth: ['hmac'] },
  },
  // Version 2 reads the same messages with the same settings. Only the owner knows the sender, so the upgrade does not choose one.
  replaced: {
    differs({ signatureHeader }: z.output<typeof webhookConfigV1>) {
      const sender = senderBy(signatureHeader)
      if (!sender) return undefined
      const { title } = senders[sender]
      return `${signatureHeader} is a header of ${title}, whose signature format this version does not support. If ${title} sends these messages, upgrade to version 2 and choose ${title} as the sender.`
    },
  },
}
