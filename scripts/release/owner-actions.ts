import { createHmac } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { ed25519 } from '@noble/curves/ed25519.js'
import { actMessage, ownerActSchema, textBytes } from '../../engine/core'
import { type Client, createClient } from '../../engine/sdk/client'

/** An owner’s throwaway ed25519 key. */
export interface Owner {
  key: string
  address: string
  /** In hex, without 0x. */
  seed: string
}

const WAIT_TIMEOUT_MS = 300_000

const signAs = ({ seed }: Owner, bytes: Uint8Array) => ed25519.sign(bytes, Buffer.from(seed, 'hex'))

/** Creates an API client that is also signed in as `owner`. */
export const connectAsOwner = (url: string, token: string, owner: Owner): Client =>
  createClient({ url, token, owner: { address: owner.address, sign: (bytes) => signAs(owner, bytes) }, ownerScope: 'status_pages' })

/** Polls `read` until it returns a value. @throws after five minutes */
export async function waitFor<T>(what: string, read: () => Promise<T | false | undefined>): Promise<T> {
  for (const endMs = Date.now() + WAIT_TIMEOUT_MS; Date.now() < endMs; await sleep(250)) {
    const value = await read()
    if (value) return value
  }
  throw new Error(`Timed out waiting for ${what}.`)
}

/** Starts a run as the deployment’s owner, and returns its id. */
export async function startRun(client: Client, owner: Owner, deployment: string): Promise<string> {
  const [{ instance }, { nextNonce: nonce }] = await Promise.all([client.getHealth(), client.getOwner({ params: { key: owner.key } })])
  const act = ownerActSchema.parse({ action: 'run', instance, owner: owner.key, nonce, expiryMs: Date.now() + 600_000, deployment })
  const signature = `0x${Buffer.from(signAs(owner, textBytes(actMessage(act)))).toString('hex')}` as const
  return (await client.runDeployment({ params: { id: deployment }, body: { signed: { act, signature } } })).runId
}

/** Sends a price to a webhook that checks an HMAC, and returns the id of its run. */
export async function sendPrice(url: string, deployment: string, secret: string, price: string): Promise<string> {
  const [time, body] = [String(Date.now()), JSON.stringify({ price })]
  const signature = createHmac('sha256', secret).update(`${time}.${body}`).digest('hex')
  const headers = { 'content-type': 'application/json', 'x-timestamp': time, 'x-signature': signature }
  const response = await fetch(`${url}/api/v1/deployments/${deployment}/hook`, { method: 'POST', headers, body })
  if (!response.ok) throw new Error(`The webhook responded with ${response.status}: ${await response.text()}`)
  return (await response.json()).runId
}
