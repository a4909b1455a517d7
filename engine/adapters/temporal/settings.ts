import { Fault } from '../../../bricks/kit'

/** A PEM text, or the file that contains it. `variable` is the environment variable that gave it. */
export type Pem = { variable: string } & ({ text: string } | { file: string })

/** How to reach Temporal. */
export interface TemporalSettings {
  /** `host:port`. */
  address: string
  namespace: string
  apiKey?: string | undefined
  /** Absent for a connection without TLS. */
  tls?: { serverName?: string | undefined; serverCa?: Pem | undefined; client?: { cert: Pem; key: Pem } | undefined }
}

const DEFAULT_PORT = 7233

const invalid = (message: string, remedy: string) => new Fault('settings_invalid', message, { remedy })

function parseAddress(text: string): string {
  const [, host, port = DEFAULT_PORT] = /^([\w.-]+|\[[\da-f:.]+\])(?::(\d{1,5}))?$/i.exec(text.trim()) ?? []
  if (host !== undefined && Number(port) > 0 && Number(port) < 65_536) return `${host}:${port}`
  // The value is not quoted, because a URL may contain a password.
  throw invalid(
    'TEMPORAL_ADDRESS is not a host and port.',
    'Write it as temporal.example.com:7233, without a scheme or path. For TLS, set TEMPORAL_TLS to true.',
  )
}

function parsePem(name: string, text: string | undefined, file: string | undefined): Pem | undefined {
  if (text && file) throw invalid(`${name}_DATA and ${name}_PATH are both set.`, 'Unset one of them.')
  if (text) return { variable: `${name}_DATA`, text }
  return file ? { variable: `${name}_PATH`, file } : undefined
}

/**
 * Reads the variables that Temporal’s own tools use. Returns undefined if `TEMPORAL_ADDRESS` is unset. An API key or any TLS setting turns
 * TLS on, unless `TEMPORAL_TLS` is false.
 * @throws {Fault} `settings_invalid`.
 */
export function temporalSettingsFromEnv(env: Record<string, string | undefined>): TemporalSettings | undefined {
  if (!env.TEMPORAL_ADDRESS) return undefined
  const cert = parsePem('TEMPORAL_TLS_CLIENT_CERT', env.TEMPORAL_TLS_CLIENT_CERT_DATA, env.TEMPORAL_TLS_CLIENT_CERT_PATH)
  const key = parsePem('TEMPORAL_TLS_CLIENT_KEY', env.TEMPORAL_TLS_CLIENT_KEY_DATA, env.TEMPORAL_TLS_CLIENT_KEY_PATH)
  const serverCa = parsePem('TEMPORAL_TLS_SERVER_CA_CERT', env.TEMPORAL_TLS_SERVER_CA_CERT_DATA, env.TEMPORAL_TLS_SERVER_CA_CERT_PATH)
  const serverName = env.TEMPORAL_TLS_SERVER_NAME || undefined
  const apiKey = env.TEMPORAL_API_KEY?.trim() || undefined
  if (!cert !== !key)
    throw invalid(
      `${(cert ?? key)?.variable} is set, but the client’s ${cert ? 'key' : 'certificate'} is not.`,
      'Set both TEMPORAL_TLS_CLIENT_CERT_PATH and TEMPORAL_TLS_CLIENT_KEY_PATH, or neither.',
    )
  const tlsSwitch = env.TEMPORAL_TLS
  if (tlsSwitch && !/^(true|false|1|0)$/i.test(tlsSwitch)) throw invalid(`TEMPORAL_TLS is “${tlsSwitch}”.`, 'Set it to true or false.')
  const hasTls = tlsSwitch ? /^(true|1)$/i.test(tlsSwitch) : Boolean(apiKey ?? cert ?? serverCa ?? serverName)
  return {
    address: parseAddress(env.TEMPORAL_ADDRESS),
    namespace: env.TEMPORAL_NAMESPACE || 'default',
    apiKey,
    ...(hasTls ? { tls: { serverName, serverCa, client: cert && key && { cert, key } } } : {}),
  }
}
