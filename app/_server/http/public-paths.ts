/** A status page and its API routes. They need no sign-in, and respond to every caller alike. */
export const PUBLIC_STATUS_PATH = /^\/(?:status\/[^/]+|api\/v1\/status\/[^/]+(?:\/badge|\/evidence\/[^/]+)?)$/
