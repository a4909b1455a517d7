import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import type { RequestListener } from 'node:http'
import { createServer, type ServerOptions } from 'node:https'
import { tmpdir } from 'node:os'
import path from 'node:path'
import tls from 'node:tls'
import { onTestFinished, vi } from 'vitest'

/** Issues certificates with `openssl`. The root is also the server’s certificate, and the clients need their intermediate. */
export function issueCertificates() {
  const cwd = mkdtempSync(path.join(tmpdir(), 'phat-tls-'))
  const read = (file: string) => readFileSync(path.join(cwd, file), 'utf8')
  function issue(name: string, issuer?: string, kind = 'ec -pkeyopt ec_paramgen_curve:P-256') {
    const command = `req -x509 -nodes -days 2 -newkey ${kind} -subj /CN=${name} -addext subjectAltName=IP:127.0.0.1 -keyout ${name}.key -out ${name}`
    execFileSync('openssl', [...command.split(' '), ...(issuer ? ['-CA', issuer, '-CAkey', `${issuer}.key`] : [])], { cwd, stdio: 'pipe' })
    return { cert: read(name), key: read(`${name}.key`) }
  }
  const issued = {
    root: issue('root'),
    middle: issue('middle', 'root'),
    ann: issue('ann', 'middle', 'rsa:3072'),
    bob: issue('bob', 'middle'),
  }
  rmSync(cwd, { recursive: true })
  return issued
}

/** Starts a server that requires a client certificate, and returns its origin. Clients trust its root until the test ends. */
export async function startMutualTls(options: ServerOptions & { cert: string }, answer: RequestListener): Promise<string> {
  const server = createServer({ ...options, ca: options.cert, requestCert: true }, answer).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { createSecureContext } = tls
  vi.spyOn(tls, 'createSecureContext').mockImplementation((given) => createSecureContext({ ...given, ca: options.cert }))
  onTestFinished(() => server.close().closeAllConnections())
  const address = server.address()
  return `https://127.0.0.1:${typeof address === 'string' ? '' : address?.port}`
}
