import type { Migrate, StoredBrick } from '../kit/definition/migration'
import { EXAMPLE_SERVER, EXAMPLE_URL } from './config'
import { placeholdersOf } from './template'

/** The kinds of value that version 1 printed as today, and that are too short to be cut. */
const SHORT_KINDS = ['decimal', 'price', 'bool', 'address']
/** Version 1 cut a message at 1,900 characters and a subject at 200. Texts of half that length leave room for short values. */
const SHORT_LENGTHS = { message: 950, subject: 100 }

const CHANGE = 'It prints times as dates instead of Unix milliseconds, and cuts a text only at the channel’s own limit.'

export const migrate: Migrate = (stored) => {
  const settings = { ...stored.settings }
  const { channel = 'webhook' } = settings
  // Versions 1 and 2 ran with the examples.
  if (stored.version <= 2 && channel === 'email') settings.server ??= EXAMPLE_SERVER
  else if (stored.version <= 2 && channel !== 'telegram') settings.url ??= EXAMPLE_URL
  // Versions 1 to 3 needed no confirmation. Requiring one would fail a message that a compatible service has accepted.
  if (stored.version <= 3 && channel === 'discord') settings.skipConfirmation = true
  return stored.version === 1 && !hasShortText(stored) ? { verdict: 'corrected', change: CHANGE, settings } : { verdict: 'same', settings }
}

function hasShortText({ settings, inputs }: StoredBrick): boolean {
  const message = String(settings.message ?? '{{value}}')
  const subject = settings.channel === 'email' ? String(settings.subject ?? '') : ''
  const hasShortValues = placeholdersOf(`${message} ${subject}`).every((name) => SHORT_KINDS.includes(inputs[name]?.kind ?? ''))
  return hasShortValues && message.length <= SHORT_LENGTHS.message && subject.length <= SHORT_LENGTHS.subject
}
