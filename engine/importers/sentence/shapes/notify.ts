import * as z from 'zod'
import type { GraphNode } from '../../../workflow/graph/graph'
import type { Topic } from '../ask/interview'
import { matching, readTyped, readUrl } from '../ask/typed'
import { channelOf } from '../read/action'
import type { Branch, Drafting, Subject } from './drafting'

/** Notify’s channels, and what each is called. */
export const CHANNELS: Readonly<Record<string, string>> = {
  discord: 'Discord',
  slack: 'Slack',
  telegram: 'Telegram',
  email: 'email',
  webhook: 'a webhook',
}

const HOOKS: Record<string, string> = {
  discord: 'https://discord.com/api/webhooks/{secret:DISCORD_HOOK}',
  slack: 'https://hooks.slack.com/services/{secret:SLACK_HOOK}',
}

/** What a message is about. */
export type MessageSubject = Pick<Subject, 'name' | 'unit' | 'quote'>

/** Adds one Notify brick for each branch and channel. */
export function drawNotify(drafting: Drafting, { name, unit, quote }: MessageSubject, branches: Branch[]): void {
  const { interview, reading, sketch } = drafting
  const [unsent] = reading.all('unsent')
  const channels = interview.settle<string[]>({
    id: 'channel',
    text: `${unsent ? `“${unsent.text}” is not a supported channel. ` : ''}Where should the message be sent?`,
    offers: Object.keys(CHANNELS),
    read: (text) => readTyped('channel', text)?.split(', '),
    format: (chosen) => chosen.map((channel) => CHANNELS[channel]).join(' and '),
  })
  // Notify prints a price with its pair, which is also the subject’s name.
  const valueName = quote === undefined ? name : 'The price'
  for (const channel of channels) {
    const receiver = receiverOf(drafting, channel)
    for (const { eventText, omitsValue, details = {}, ...inputs } of branches) {
      const listed = Object.keys(details).map((port) => `, ${port} {{${port}}}`)
      const lead = eventText ? `${name} ${eventText}:` : `${valueName} is`
      const message = omitsValue ? `${name} ${eventText}.` : `${lead} {{value}}${unit ? ` ${unit}` : ''}${listed.join('')}`
      sketch.add(
        'notify',
        { channel, message, ...receiver, ...(channel === 'email' && { subject: `${name} ${eventText ?? ''}`.trim() }) },
        omitsValue && inputs.run ? { run: inputs.run } : { ...inputs, ...details },
      )
    }
  }
}

/**
 * Returns a channel’s recipient settings. Missing ones are asked for without blocking the graph, which uses a harmless placeholder until
 * then.
 */
function receiverOf({ interview, reading, sketch }: Drafting, channel: string): GraphNode['config'] {
  const askRecipientSetting = (id: string, what: string, placeholder: string, example: string, read: Topic<string>['read']) => {
    const value = interview.settleLater({
      id,
      about: 'receiver',
      text: `Which ${what} should be used?`,
      offers: ['later'],
      example,
      read: (text) => (text === 'later' ? text : read(text)),
      format: (text) => (text === 'later' ? `set the ${what} later` : text),
    })
    if (value !== undefined && value !== 'later') return value
    sketch.note(`Before you deploy, set the ${what} in Notify: “${placeholder}” is a placeholder.`)
    return placeholder
  }
  if (channel === 'telegram')
    return {
      chat: askRecipientSetting('chat', 'Telegram chat', 'your chat', '-1001234567890 or @prices', matching(/^(?:-?\d{1,20}|@\w{4,64})$/)),
    }
  if (channel === 'email') {
    const split = (text: string) => text.split(/[\s,;]+/)
    const to = split(
      askRecipientSetting('mailbox', 'email address', 'you@example.com', 'me@example.com', (text) =>
        z.email().max(200).array().max(20).safeParse(split(text)).success ? text : undefined,
      ),
    )
    const server = askRecipientSetting('server', 'mail server', 'smtp.example.com:587', 'smtp.example.com:587', (text) =>
      matching(/^[a-z\d.-]{1,250}:[1-9]\d{0,4}$/)(text.toLowerCase()),
    )
    const [from = ''] = to
    return { to, from, user: from, server, ...(server.endsWith(':465') && { security: 'tls' }) }
  }
  // The sentence’s address belongs to one channel. Every other channel has its own question.
  const statedHook = reading.slots.get('hook')
  const id = statedHook && (channelOf(statedHook) ?? 'webhook') === channel ? 'hook' : `hook-${channel}`
  const defaultHookUrl = HOOKS[channel]
  if (!defaultHookUrl)
    return { url: askRecipientSetting(id, 'webhook URL', 'https://hooks.example.com/phat', 'https://hooks.example.com/alerts', readUrl) }
  const url = interview.settle<string>(
    {
      id,
      about: 'receiver',
      text: `What is the ${CHANNELS[channel]} webhook URL? Its key is replaced by a secret and is not saved in the workflow.`,
      offers: [defaultHookUrl],
      example: defaultHookUrl,
      read: (text) => (channelOf(text) === channel && text.includes('{secret:') ? readUrl(text) : undefined),
      format: (hook) => `webhook key in secret ${/\{secret:(\w*)/.exec(hook)?.[1]}`,
    },
    defaultHookUrl,
  )
  return { url }
}
