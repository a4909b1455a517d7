import { createHmac } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { ed25519 } from '@noble/curves/ed25519.js'
import { blake2b } from '@noble/hashes/blake2.js'
import { bytesToHex } from 'viem'
import { actMessage, ownerActSchema, textBytes } from '../../engine/core'
import { approvalMessage } from '../../engine/protocol/deploy/approvers/approval'
import { type Client, createClient } from '../../engine/sdk/client'

/** An owner’s throwaway ed25519 key. */
export interface Owner {
  key: string
  address: string
  /** In hex, without 0x. */
  seed: string
}

const WAIT_TIMEOUT_MS = 300_000

type Signer = Pick<Owner, 'seed'>

const signAs = ({ seed }: Signer, bytes: Uint8Array) => ed25519.sign(bytes, Buffer.from(seed, 'hex'))

export const publicKeyOf = ({ seed }: Signer) => bytesToHex(ed25519.getPublicKey(Buffer.from(seed, 'hex')))

/** Parses an act, and signs it as its owner. */
export function signAct(owner: Signer, fields: object) {
  const act = ownerActSchema.parse(fields)
  return { act, signature: bytesToHex(signAs(owner, textBytes(actMessage(act)))) }
}

export const approvalOf = (approver: Signer, act: object) => ({
  key: publicKeyOf(approver),
  signature: bytesToHex(signAs(approver, textBytes(approvalMessage(ownerActSchema.parse(act))))),
})

/** Approves as Ledger’s Polkadot app does, which signs the hash of a long text. */
export const ledgerApprovalOf = (approver: Signer, act: object) => ({
  key: publicKeyOf(approver),
  signature: bytesToHex(signAs(approver, blake2b(textBytes(approvalMessage(ownerActSchema.parse(act))), { dkLen: 32 }))),
})

/** Creates an API client that is also signed in as `owner`. */
export const connectAsOwner = (url: string, token: string, owner: Owner): Client =>
  createClient({ url, token, owner: { address: owner.address, sign: (bytes) => signAs(owner, bytes) }, ownerScope: 'status_pages' })

/** Polls `read` until it returns a value. @throws after five minutes */
export async function waitFor<T>(what: string, read: () => Promise<T | false | undefined>): Promise<T> {
  for (const endMs = Date.now() + WAIT_TIMEOUT_MS; Date.now() < endMs; await sleep(500)) {
    const value = await read()
    if (value) return value
  }
  throw new Error(`Timed out waiting for ${what}.`)
}

/** Starts a run as the deployment’s owner, and returns its id. `fields` are added to the act, and may replace its action. */
export async function startRun(client: Client, owner: Owner, deployment: string, fields: object = {}): Promise<string> {
  const [{ instance }, { nextNonce: nonce }] = await Promise.all([client.getHealth(), client.getOwner({ params: { key: owner.key } })])
  const signed = signAct(owner, { action: 'run', instance, owner: owner.key, nonce, expiryMs: Date.now() + 600_000, deployment, ...fields })
  return (await client.runDeployment({ params: { id: deployment }, body: { signed } })).runId
}

function messageOf(payload: object, nowMs: number, sign: (text: string) => Uint8Array) {
  const body = JSON.stringify(payload)
  const signature = Buffer.from(sign(`${nowMs}.${body}`)).toString('hex')
  return { headers: { 'content-type': 'application/json', 'x-timestamp': String(nowMs), 'x-signature': signature }, body }
}

/** Builds a message for a webhook that checks an Ed25519 signature. */
export const signedMessage = (sender: Signer, payload: object, nowMs: number) =>
  messageOf(payload, nowMs, (text) => signAs(sender, Buffer.from(text)))

/** Sends a message to a webhook, and returns the id of its run. */
export async function sendMessage(url: string, deployment: string, message: ReturnType<typeof messageOf>): Promise<string> {
  const response = await fetch(`${url}/api/v1/deployments/${deployment}/hook`, { method: 'POST', ...message })
  if (!response.ok) throw new Error(`The webhook responded with ${response.status}: ${await response.text()}`)
  return (await response.json()).runId
}

/** Sends a price to a webhook that checks an HMAC, and returns the id of its run. */
export function sendPrice(url: string, deployment: string, secret: string, price: string): Promise<string> {
  const message = messageOf({ price }, Date.now(), (text) => createHmac('sha256', secret).update(text).digest())
  return sendMessage(url, deployment, message)
}
