import type { Compose } from './compose'
import type { NotifyConfig } from './config'
import { defineNotify, describeUnconfirmed } from './definition'
import { ESCAPES, fillTemplate, placeholdersOf } from './template'

const MAX_LENGTH = 1900

const compose: Compose = ({ config: { channel, message, subject }, inputs }) => {
  const whole = fillTemplate(message, inputs)
  const preview = `“${whole}”`
  if (channel === 'email') return { preview, text: whole, subject: fillTemplate(subject, inputs).replace(/\s+/g, ' ').slice(0, 200) }
  const text = fillTemplate(message, inputs, ESCAPES[channel])
  return { preview, subject: '', text: (text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text).toWellFormed() }
}

/** Version 1 prints times as Unix ms, and silently cuts every message except an e-mail at 1,900 characters. */
export default {
  ...defineNotify(1, compose),
  replaced: {
    differs(config: NotifyConfig) {
      const { channel, message, subject } = config
      const isEmail = channel === 'email'
      const mayDiffer = isEmail
        ? placeholdersOf(`${message} ${subject}`).length > 0
        : placeholdersOf(message).length > 0 || message.length > MAX_LENGTH
      const cut = isEmail ? 'a subject at 200' : 'a message at 1,900'
      return mayDiffer
        ? `This version prints times as Unix milliseconds and silently cuts ${cut} characters; version 2 prints dates, cuts only at the channel’s own limit, and reports a cut.`
        : describeUnconfirmed(config)
    },
  },
}
