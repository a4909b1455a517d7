import { createHash, createPrivateKey, X509Certificate } from 'node:crypto'
import type { Agent } from 'undici'
import { Fault } from '../../../bricks/kit'

/** A certificate chain and its private key, as `tls.connect` takes them. */
export interface ClientIdentity {
  cert: string
  key: string
}

const MAX_IDENTITIES = 256

const unusable = (problem: string, remedy: string): Fault =>
  new Fault('http_client_certificate', `The “Client certificate” ${problem}.`, { remedy })

/** Returns the PEM blocks of a kind. Their line breaks are restored, because text fields and .env files drop or escape them. */
const blocksOf = (text: string, kind: string): string[] =>
  [...text.matchAll(/-----BEGIN ([A-Z ]+)-----([^-]*)-----END \1-----/g)].flatMap(([, label = '', content = '']) => {
    const lines = content.replace(/\\[rn]|\s/g, '').match(/.{1,64}/g) ?? []
    return label.endsWith(kind) ? `-----BEGIN ${label}-----\n${lines.join('\n')}\n-----END ${label}-----\n` : []
  })

/** Reads a key and its certificates, which may come in any order. @throws {Fault} `http_client_certificate`. */
function readIdentity(pem: string): ClientIdentity {
  if (/BEGIN ENCRYPTED|4,ENCRYPTED/.test(pem))
    throw unusable('has a key that needs a passphrase', 'Decrypt the key with “openssl pkey -in key.pem”, and store the result.')
  const [key] = blocksOf(pem, 'PRIVATE KEY')
  const chain = blocksOf(pem, 'CERTIFICATE')
  if (!key || chain.length === 0)
    throw unusable(
      `has no ${chain.length === 0 ? 'certificate' : 'private key'} in PEM format`,
      'Store both in its secret, or the key under “Certificate key”. “openssl pkcs12 -in FILE -nodes” converts a .p12 or .pfx file.',
    )
  let leaf: string | undefined
  try {
    leaf = chain.filter((block) => new X509Certificate(block).checkPrivateKey(createPrivateKey(key)))[0]
  } catch {
    throw unusable('is damaged', 'Store the complete content of the PEM files again.')
  }
  if (!leaf) throw unusable('does not belong to its private key', 'Store the key with which the certificate was requested.')
  return { key, cert: [...new Set([leaf, ...chain])].join('') }
}

/** Keeps one connection pool, with its own TLS sessions, for each client certificate, so that no request inherits another’s identity. */
export function createAgents(create: (identity?: ClientIdentity) => Agent) {
  const anonymous = create()
  const agents = new Map<string, Agent>()
  return {
    of(pem: string | undefined): Agent {
      if (pem === undefined || anonymous.destroyed) return anonymous
      const id = createHash('sha256').update(pem).digest('hex')
      const agent = agents.get(id) ?? create(readIdentity(pem))
      agents.delete(id)
      agents.set(id, agent)
      // An evicted pool finishes its requests, and its sockets close when their keep-alive ends.
      const [oldest = ''] = agents.keys()
      if (agents.size > MAX_IDENTITIES) agents.delete(oldest)
      return agent
    },
    async destroy() {
      await Promise.all([anonymous, ...agents.values()].map((agent) => agent.destroy()))
    },
  }
}

/** Returns the TLS alert by which a server refused a client’s identity. TLS 1.2 has only “handshake failure” for a missing certificate. */
export const certificateAlertOf = (message: string): string | undefined =>
  /alert ((?:bad|unsupported) certificate|certificate (?:required|expired|revoked|unknown)|unknown ca|handshake failure)/.exec(message)?.[1]
