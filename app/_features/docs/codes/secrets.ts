import type { CodeGroup } from './entry'

/** Errors of secrets and owner sessions. */
export const secretCodes: CodeGroup = {
  id: 'secrets',
  title: 'Secrets',
  text: 'A secret belongs to an owner and is restricted to specific hosts. It is decrypted only when a worker sends a request.',
  codes: {
    owner_session_missing: {
      title: 'Not signed in as an owner',
      cause: 'Secrets and runs belong to an owner. This browser has no owner session, or the session has expired.',
      remedy: 'Sign in under Settings with the owner’s account. This takes one signature a day.',
    },
    secret_missing: {
      title: 'Secret not found',
      cause: 'A brick refers to {secret:NAME}, but the deployment’s owner has no secret with that name.',
      remedy: 'As the owner, add it under Settings → Secrets, or with “phat secrets set”. For “phat dry-run”, set PHAT_SECRET_NAME.',
    },
    secret_in_use: {
      title: 'The secret is in use',
      cause: 'A running or paused deployment uses the secret that “phat secrets remove” was asked to remove.',
      remedy: 'Upgrade or close that deployment first, or add --force.',
    },
    alert_channel_missing: {
      title: 'Alert channel not found',
      cause: 'An alert threshold belongs to an alert channel, and the owner has not added that channel.',
      remedy: 'Add the channel under Settings → Alerts, then set its threshold.',
    },
    secret_host: {
      title: 'The secret is not allowed for this host',
      cause: 'The request’s host is not one of the secret’s hosts, or the secret would be part of the host name.',
      remedy: 'Replace the secret under Settings or with “phat secrets set” and include this host, or use a different secret.',
    },
    secret_sealed: {
      title: 'The secret cannot be decrypted',
      cause: 'The key that encrypted the secret is missing, or the secret’s database row was modified.',
      remedy: 'Restore the key (keys.json or PHAT_SECRETS_KEY), or enter the secret again.',
    },
    sealing_key_invalid: {
      title: 'An operator has no valid sealing key',
      cause: 'A secret is sealed to a key that each operator’s node signs. One node has reported none, or the signature is not its own.',
      remedy: 'Its operator must upgrade Phat Bricks and connect the node once. If the signature is wrong, do not trust the installation.',
    },
  },
}
