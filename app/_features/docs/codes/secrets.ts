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
    oauth_refused: {
      title: 'The OAuth2 server refused the client',
      cause: 'The token URL did not accept the client ID, the secret, the scope or another field of the token request.',
      remedy: 'Compare them with the provider’s settings. Some servers need an audience in “Token fields”, or the credentials in the body.',
    },
    oauth_failed: {
      title: 'The token URL gave no usable token',
      cause: 'The OAuth2 server is down or rate limited, the URL is not its token endpoint, or it does not issue bearer tokens.',
      remedy: 'Check “Token URL”, and the provider’s status.',
    },
    http_client_certificate: {
      title: 'The client certificate is missing or invalid',
      cause: 'The server requires mutual TLS and got no certificate that it accepts, or the certificate or its key cannot be read.',
      remedy:
        'Store the certificate, its chain and its unencrypted key in PEM format as a secret, and enter it under “Client certificate”.',
    },
    secret_sealed: {
      title: 'The secret cannot be decrypted',
      cause: 'The key that encrypted the secret is missing, or the secret’s database row was modified.',
      remedy: 'Restore the key (keys.json or PHAT_SECRETS_KEY), or enter the secret again.',
    },
    seal_needed: {
      title: 'A new seal is needed',
      cause:
        'A sealed secret is encrypted for its operators and hosts. The new version has others, or the installation has lost the ciphertexts.',
      remedy:
        'Run “phat deploy FILE --seal NAME” with all operators and approvers, and with --enclave FILE or off. A removed operator still knows the key, so replace it first.',
    },
    seal_unfit: {
      title: 'The secret cannot be sealed',
      cause:
        'A sealed secret needs named operators and https. No trigger or effect may use it, and its request must not depend on a message that the installation can invent. Its ciphertexts must be those that the owner signed.',
      remedy: 'Change what the message names, and run “phat deploy --seal” again.',
    },
    seal_without_approvers: {
      title: 'A seal is older than the approvers',
      cause:
        'A seal stays bound to the approvers that it was made with, if any. On a node that has not seen the new ones, it opens for any version that the owner’s key and the former approvers sign.',
      remedy: 'Replace the key at its source, and seal the new one.',
    },
    sealed_secret_stored: {
      title: 'The installation stores a secret with a sealed name',
      cause:
        'The owner has also stored a secret with this name under Settings. The deployment ignores it, but the installation can read it.',
      remedy: 'If it is the sealed key, remove it, replace the key at its source, and seal the new one.',
    },
    sealing_key_invalid: {
      title: 'An operator has no valid sealing key',
      cause: 'A secret is sealed to a key that each operator’s node signs. One node has reported none, or the signature is not its own.',
      remedy: 'Its operator must upgrade Phat Bricks and connect the node once. If the signature is wrong, do not trust the installation.',
    },
  },
}
