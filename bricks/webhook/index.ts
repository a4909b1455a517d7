import { webhookConfig } from './config'
import { defineWebhook } from './definition'
import { SENDER_IDS } from './senders'
import v1 from './v1'

const customSender = { sender: ['own'] }
const withSecret = [{ sender: SENDER_IDS }, { auth: ['hmac'] }]

export default {
  ...defineWebhook(2, webhookConfig, (config) => config),
  settingConditions: {
    auth: customSender,
    publicKey: { ...customSender, auth: ['ed25519', 'secp256k1', 'p256'] },
    secret: withSecret,
    trustGateway: withSecret,
    fields: { payload: ['fields'] },
    signed: customSender,
    signatureHeader: customSender,
    signatureMark: customSender,
    timestampHeader: customSender,
    timeMark: customSender,
    idAt: customSender,
    repeats: customSender,
    secretForm: { ...customSender, auth: ['hmac'] },
    // The other senders do not sign a timestamp.
    windowMs: { sender: ['own', 'stripe', 'slack', 'standard'] },
  },
  earlier: [v1],
}
