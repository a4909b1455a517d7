import { type ConfigIssue, Fault } from '../kit'
import type { WebhookConfig } from './config'
import { readBody, readPayload } from './payload'
import { publicKeyOf } from './signature'
import { bodiesOf, signingOf } from './signing-settings'

/** Checks the trigger’s settings. A known sender hides and ignores the settings of a custom one, so they are not checked. */
export function checkSettings(config: WebhookConfig): ConfigIssue[] {
  const issues: ConfigIssue[] = config.sender === 'own' ? checkCustomSender(config) : []
  if (config.payload === 'fields' && Object.keys(config.fields).length === 0)
    issues.push({
      code: 'no_fields',
      path: 'fields',
      message: 'Add the payload’s fields with their types.',
      fix: { title: 'Output it as JSON', path: 'payload', value: 'json' },
    })
  try {
    readPayload(config, readBody(bodiesOf(config), config.sample))
  } catch (error) {
    const { code, message } = Fault.from(error)
    issues.push({ code, severity: 'warning', path: 'sample', message: `The sample payload is invalid: ${message}` })
  }
  return issues
}

function checkCustomSender(config: WebhookConfig): ConfigIssue[] {
  const { auth, publicKey, signed, idAt, repeats } = config
  const issues: ConfigIssue[] = []
  try {
    if (auth !== 'hmac') publicKeyOf(auth, publicKey)
  } catch (error) {
    const { code, message, remedy } = Fault.from(error)
    issues.push({ code, path: 'publicKey', message: `${message} ${remedy}` })
  }
  const inBody = idAt.startsWith('body.')
  const signsId = signed.includes('{id}')
  if (signsId && (idAt === '' || inBody))
    issues.push({
      code: 'id_place',
      path: 'idAt',
      message: '“Signed content” includes {id}, so set “Message ID” to the header that holds the ID.',
    })
  else if (repeats === 'id' && idAt === '')
    issues.push({
      code: 'id_place',
      path: 'idAt',
      message: 'Duplicates are detected by ID, so set “Message ID” to the header or field that holds it.',
    })
  else if (repeats === 'id' && !inBody && !signsId)
    issues.push({
      code: 'id_unsigned',
      severity: auth === 'hmac' ? 'warning' : 'error',
      path: 'repeats',
      message: 'The ID header is not signed, so anyone who intercepts a message can replay it with another ID and start a second run.',
      fix: { title: 'Deduplicate by body', path: 'repeats', value: 'body' },
    })
  else if (repeats !== 'id' && idAt !== '') issues.push(...checkUnusedId(config))
  return issues
}

/** Warns about a message ID that does not decide what a duplicate is. */
function checkUnusedId(config: WebhookConfig): ConfigIssue[] {
  const { auth, signed, idAt, repeats } = config
  const signsId = signed.includes('{id}')
  // The signature needs this ID, and the owner has chosen the body over it.
  if (signsId && repeats === 'body') return []
  const consequence =
    signingOf(config).repeats === 'time'
      ? 'by time and body, so a retry with a new timestamp starts a second run'
      : 'by body, so a message with a new ID and an earlier body starts no run'
  // Deduplicating by an unsigned header is an error with a public key, and otherwise a warning whose fix chooses the body.
  const canUseId = signsId || idAt.startsWith('body.') || (auth === 'hmac' && repeats === 'time')
  return [
    {
      code: 'id_unused',
      severity: 'warning',
      path: 'repeats',
      message: `“Message ID” is set, but duplicates are detected ${consequence}.${canUseId ? '' : ' To deduplicate by this header, have the sender sign it.'}`,
      fix: canUseId
        ? { title: 'Deduplicate by ID', path: 'repeats', value: 'id' }
        : { title: 'Clear the message ID', path: 'idAt', value: '' },
    },
  ]
}
