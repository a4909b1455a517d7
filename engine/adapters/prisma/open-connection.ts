import { type Client, escapeIdentifier } from 'pg'
import { type ConnectOptions, connect } from './connect'
import { isQueryTimeout } from './connection'
import { UnusableDatabaseError } from './schema/check-database'
import { POOLER_WAIT_MS } from './timeouts'

const DATABASE_MISSING = '3D000'
const INSUFFICIENT_PRIVILEGE = '42501'
const TOO_MANY_CONNECTIONS = '53300'
const UNTRUSTED_CERTIFICATE = /SELF_SIGNED_CERT|UNABLE_TO_VERIFY_LEAF_SIGNATURE|UNABLE_TO_GET_ISSUER_CERT/

const codeOf = (error: unknown) => (error instanceof Error && 'code' in error ? String(error.code) : '')

function namesIn(databaseUrl: string) {
  const { pathname, username } = new URL(databaseUrl)
  return { database: escapeIdentifier(decodeURIComponent(pathname.slice(1))), role: escapeIdentifier(decodeURIComponent(username)) }
}

/** Converts a connection error to an `UnusableDatabaseError` with a remedy. The message never contains the password. */
function explainConnectError(error: unknown, databaseUrl: string, variable: string): UnusableDatabaseError {
  if (!URL.canParse(databaseUrl) || !/^postgres(ql)?:/.test(databaseUrl))
    return new UnusableDatabaseError(
      `${variable} is not a valid database URL.`,
      'Write it as postgresql://ROLE:PASSWORD@HOST:5432/DATABASE, with # / ? in the password as %23 %2F %3F.',
    )
  const { database, role } = namesIn(databaseUrl)
  const { hostname, port } = new URL(databaseUrl)
  const at = `${hostname}:${port || 5432}`
  if (codeOf(error) === INSUFFICIENT_PRIVILEGE)
    return new UnusableDatabaseError(
      `The role ${role} may not connect to the database ${database}.`,
      `As the database’s administrator, run:\n  GRANT CONNECT ON DATABASE ${database} TO ${role};`,
    )
  if (error instanceof Error && codeOf(error.cause) === 'ECONNREFUSED')
    return new UnusableDatabaseError(`No database responds at ${at}.`, `Start it, or correct ${variable}.`)
  if (isQueryTimeout(error))
    return new UnusableDatabaseError(
      `The database accepted the login, but did not respond within ${POOLER_WAIT_MS / 1_000} seconds. A pooler does this when all its connections are in use.`,
      'Stop the pooler’s other clients, or raise its pool size.',
    )
  const detail = error instanceof Error ? error.message : String(error)
  if (UNTRUSTED_CERTIFICATE.test(codeOf(error)))
    return new UnusableDatabaseError(
      `The TLS certificate of the database at ${at} is not trusted: ${detail}.`,
      `Download the certificate of its authority from your provider, and end ${variable} with ?sslmode=verify-full&sslrootcert=/path/ca.pem`,
    )
  if (/CERT/.test(codeOf(error)))
    return new UnusableDatabaseError(
      `The TLS certificate of the database at ${at} is not valid: ${detail}.`,
      `In ${variable}, use a host name that the certificate lists, and name its authority with sslrootcert. Renew an expired certificate.`,
    )
  if (error instanceof Error && 'syscall' in error && error.syscall === 'open')
    return new UnusableDatabaseError(
      `A file that ${variable} names cannot be read: ${detail}.`,
      'Give sslrootcert, sslcert and sslkey as absolute paths of files that this user may read.',
    )
  if (codeOf(error) === TOO_MANY_CONNECTIONS)
    return new UnusableDatabaseError(
      `The database at ${at} has no free connection: ${detail}.`,
      'Stop its other clients or raise its limit. To make the installation open fewer, set PHAT_DB_CONNECTIONS.',
    )
  return new UnusableDatabaseError(
    `The role ${role} cannot log in to the database at ${at}: ${detail}.`,
    `Correct ${variable}, or allow that role on the server.`,
  )
}

/** Connects to a database. `variable` is the environment variable that the URL came from, for error messages. @throws {UnusableDatabaseError} */
export const connectOrExplain = (databaseUrl: string, variable = 'DATABASE_URL', options?: ConnectOptions): Promise<Client> =>
  connect(databaseUrl, options).catch((error: unknown) => Promise.reject(explainConnectError(error, databaseUrl, variable)))

/** Connects to the database of `DATABASE_URL`, creating it first if it does not exist. @throws {UnusableDatabaseError} */
export async function connectOrCreate(databaseUrl: string, options?: ConnectOptions): Promise<Client> {
  try {
    return await connect(databaseUrl, options)
  } catch (error) {
    if (codeOf(error) !== DATABASE_MISSING) throw explainConnectError(error, databaseUrl, 'DATABASE_URL')
  }
  await createDatabase(databaseUrl)
  return connectOrExplain(databaseUrl, 'DATABASE_URL', options)
}

async function createDatabase(databaseUrl: string) {
  const { database, role } = namesIn(databaseUrl)
  const url = new URL(databaseUrl)
  url.pathname = '/postgres'
  try {
    const admin = await connect(url.toString())
    await admin.query(`create database ${database}`).finally(() => admin.end())
  } catch (error) {
    // Another process created the database, either earlier (42P04) or concurrently (23505).
    if (['42P04', '23505'].includes(codeOf(error))) return
    if (![INSUFFICIENT_PRIVILEGE, DATABASE_MISSING, '28000'].includes(codeOf(error))) throw error
    throw new UnusableDatabaseError(
      `There is no database ${database}, and the role ${role} may not create it.`,
      `Correct its name in DATABASE_URL, or as the server’s administrator, run:\n  CREATE DATABASE ${database} OWNER ${role};`,
    )
  }
}
