import type { CodeEntry } from '../kit'

/** The codes that only this brick raises. */
export const codes: Readonly<Record<string, CodeEntry>> = {
  bad_public_key: {
    title: 'The public key is invalid',
    cause: 'The sender’s public key is missing or malformed, or belongs to another signature scheme.',
    remedy: 'Paste the key in hex, base64 or PEM, and choose its signature scheme.',
  },
  no_fields: {
    title: 'No fields are defined',
    cause: '“Payload” is set to fields, but no fields are defined.',
    remedy: 'Add the fields with their types, or set “Payload” to json.',
  },
  id_place: {
    title: 'The location of the message ID is missing',
    cause: 'The Webhook trigger’s settings for a custom sender use a message ID, but do not say where in the message that ID is.',
    remedy: 'Set “Message ID” to a header, or to a body field such as body.id.',
  },
  id_unused: {
    title: 'The message ID is not used for deduplication',
    cause:
      '“Message ID” is set, but “Deduplicate by” is not ID. If you deduplicate by time and body, a retry with a new timestamp starts a second run. If you deduplicate by body, two messages with the same body start only one run.',
    remedy: 'Set “Deduplicate by” to ID. An ID in a header should be part of “Signed content”.',
  },
  read_before_call: {
    title: 'A read may not see the previous call',
    cause:
      'The workflow reads a chain at the message’s time, and then calls the same chain. Messages that arrive together therefore all read a block from before the first call.',
    remedy:
      'If the workflow’s calls change the value that it reads, such as a balance that it tops up, set “At block” of its EVM read to finalized. Each message then waits for the previous call.',
  },
  id_unsigned: {
    title: 'The message ID is not signed',
    cause:
      'Duplicates are detected by an ID header that the signature does not cover, so an intercepted message could be replayed with another ID.',
    remedy: 'Deduplicate by body, or have the sender sign the ID.',
  },
  webhook_unsigned: {
    title: 'The message is not signed',
    cause:
      'The message lacks its secret token, or a required header: the timestamp, the ID or the signature. Some senders sign only after you give them a secret.',
    remedy:
      'Give the sender the secret, and choose the right “Sender” in the trigger’s settings. The deployment’s page shows a valid example.',
  },
  webhook_signature: {
    title: 'The signature is invalid',
    cause: 'The message was signed with another key or secret, or the signed content changed in transit. Even a space in the JSON counts.',
    remedy: 'Save the sender’s complete secret again, and make sure that no proxy rewrites the body.',
  },
  webhook_secret: {
    title: 'The secret has the wrong encoding',
    cause: 'This sender’s secrets are base64 or hex, but the saved secret is not.',
    remedy: 'Copy the complete secret from the sender again, and save it under Settings, Secrets.',
  },
  webhook_time: {
    title: 'The timestamp is invalid',
    cause: 'The timestamp header is not Unix time in seconds (10 digits) or milliseconds (13 digits).',
    remedy: 'Send Unix time, digits only.',
  },
  webhook_expired: {
    title: 'The message is too old, or from the future',
    cause: 'The message’s timestamp differs from the server’s clock by more than “Timestamp tolerance”, so it may be a replay.',
    remedy: 'Sign each message when it is sent, and check the sender’s clock.',
  },
  webhook_payload: {
    title: 'The payload is invalid',
    cause: 'The body is not JSON, or a field is missing or has the wrong type.',
    remedy: 'Send a payload that matches the trigger’s settings, or change the settings and deploy again.',
  },
}
