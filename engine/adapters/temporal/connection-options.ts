import { readFileSync } from 'node:fs'
import { Fault } from '../../../bricks/kit'
import type { ConnectionOptions } from './sdk'
import type { Pem, TemporalSettings } from './settings'

function readPem(pem: Pem): Buffer {
  const invalid = (problem: string, cause?: unknown) =>
    new Fault('settings_invalid', `${pem.variable} ${problem}.`, {
      remedy: 'Give a certificate or key in PEM format that the engine’s user can read.',
      cause,
    })
  let bytes: Buffer
  try {
    bytes = 'text' in pem ? Buffer.from(pem.text) : readFileSync(pem.file)
  } catch (cause) {
    // The value is not quoted, because it may be a key that was put into the wrong variable.
    throw invalid('names a file that cannot be read', cause)
  }
  if (!bytes.includes('-----BEGIN ')) throw invalid('is not in PEM format')
  return bytes
}

/** Converts the settings for the SDK, and reads the certificates. @throws {Fault} `settings_invalid`. */
export function connectionOptionsOf({ address, apiKey, tls }: TemporalSettings): ConnectionOptions {
  return {
    address,
    ...(apiKey ? { apiKey } : {}),
    tls: tls
      ? {
          ...(tls.serverName ? { serverNameOverride: tls.serverName } : {}),
          ...(tls.serverCa ? { serverRootCACertificate: readPem(tls.serverCa) } : {}),
          ...(tls.client ? { clientCertPair: { crt: readPem(tls.client.cert), key: readPem(tls.client.key) } } : {}),
        }
      : false,
  }
}
