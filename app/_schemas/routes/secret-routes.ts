import { operations } from '../operations'
import { defineRoute } from '../route'
import * as secrets from '../secrets'

/** An owner’s secrets and session. */
export const secretRoutes = {
  listSecrets: defineRoute({
    ...operations.listSecrets,
    tag: 'Secrets',
    summary: 'Lists the signed-in owner’s secrets: names, hosts and times, never values.',
    reply: secrets.secretListSchema,
    problems: ['owner_session_missing'],
  }),
  putSecret: defineRoute({
    ...operations.putSecret,
    tag: 'Secrets',
    summary: 'Adds a secret of the signed-in owner, or replaces it with its hosts. It cannot be read back.',
    params: secrets.secretParams,
    body: secrets.putSecretSchema,
    reply: secrets.secretSchema,
    problems: ['owner_session_missing'],
  }),
  deleteSecret: defineRoute({
    ...operations.deleteSecret,
    tag: 'Secrets',
    summary: 'Deletes a secret of the signed-in owner. Runs that need it are then refused.',
    params: secrets.secretParams,
    reply: secrets.deletedSecretSchema,
    problems: ['owner_session_missing', 'secret_missing'],
  }),
  openOwnerSession: defineRoute({
    ...operations.openOwnerSession,
    tag: 'Secrets',
    summary: 'Exchanges an owner’s signature for a session cookie that manages secrets. Version 3 of the text adds runs, and 4 publishing.',
    body: secrets.ownerSessionRequestSchema,
    reply: secrets.ownerSessionSchema,
    problems: ['act_foreign', 'act_expired', 'act_altered', 'bad_signature'],
  }),
  closeOwnerSession: defineRoute({
    ...operations.closeOwnerSession,
    tag: 'Secrets',
    summary: 'Ends the owner’s session.',
    reply: secrets.closedOwnerSessionSchema,
  }),
} as const
