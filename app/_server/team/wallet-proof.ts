import { randomBytes } from 'node:crypto'
import type { WalletProof } from '@/app/_schemas'
import { hostOfSite, isEthereumAddress, type OwnerKey, ownerKeyOf, siweText, verifyText } from '@/engine/core'
import { constantTimeEqual } from '../access/access-token'
import { hashSecret } from '../access/credential-rows'
import { requestedSite, signInSite } from '../access/sign-in-site'
import type { Transaction } from '../database'
import { Refusal } from '../http/problem'
import type { Call, Reply } from '../http/use-case'
import { installation } from '../installation'
import { newId } from '../new-id'

const CHALLENGE_TTL_MS = 10 * 60_000
const TITLE = 'Phat Bricks: sign in to your team account'
const NO_FUNDS = 'It deploys nothing and moves no funds.'

interface Challenge {
  address: string
  text: string
  /** The site that the text names. */
  site: string
  untilMs: number
}

/** A seal is valid only at the address that issued it, and only while sign-ins there name the same site. */
const challengeMacs = ({ address, text, site, untilMs }: Challenge, request: Request): string[] =>
  installation()
    .authenticate(JSON.stringify(['challenge', address, text, untilMs, hostOfSite(site), hostOfSite(requestedSite(request))]))
    .map((code) => `${untilMs}.${code}`)

function challengeText({ address, chainId }: Call<'makeChallenge'>['body'], site: string, instance: string, untilMs: number): string {
  const nonce = randomBytes(16).toString('hex')
  if (isEthereumAddress(address)) {
    const statement = `${TITLE}. ${NO_FUNDS} Installation: ${instance}`
    return siweText({ site, address, chainId, statement, nonce, issuedMs: untilMs - CHALLENGE_TTL_MS, expiryMs: untilMs })
  }
  return [
    TITLE,
    `Sign this only at: ${site}`,
    NO_FUNDS,
    `Account: ${address}`,
    '',
    `Installation: ${instance}`,
    `Good once, until: ${new Date(untilMs).toISOString()}`,
    `Nonce: ${nonce}`,
  ].join('\n')
}

/**
 * Issues a sign-in challenge for a wallet to sign. The route is public, so it stores nothing and does not reveal whether the wallet is
 * known. `seal` is the expiry time and a MAC, by which the server recognises its own challenge.
 */
export async function makeChallenge({ body }: Call<'makeChallenge'>, request: Request): Reply<'makeChallenge'> {
  const { address } = body
  ownerKeyOf(address)
  const [site, instance] = await Promise.all([signInSite(request), installation().instance()])
  const untilMs = Date.now() + CHALLENGE_TTL_MS
  const text = challengeText(body, site, instance.id, untilMs)
  const [seal = ''] = challengeMacs({ address, text, site, untilMs }, request)
  return { address, text, seal, site }
}

/**
 * Verifies the signature of an unexpired challenge that this server issued at the request’s address, and returns the signer’s key.
 * @throws {Fault} `act_expired`, `act_altered`, `bad_signature`.
 */
export async function verifyWalletProof({ address, text, seal, signature }: WalletProof, request: Request): Promise<OwnerKey> {
  const untilMs = Number.parseInt(seal, 10)
  const site = await signInSite(request)
  const isAuthentic = challengeMacs({ address, text, site, untilMs }, request).some((expected) => constantTimeEqual(expected, seal))
  if (!(untilMs > Date.now()) || !isAuthentic)
    throw new Refusal(
      'act_expired',
      'This challenge has expired, or was not issued at this address.',
      `Try again, and sign the new one. It must name ${site}.`,
    )
  const key = ownerKeyOf(address)
  await verifyText(text, signature.toLowerCase(), key)
  return key
}

/** Marks a challenge as used, to prevent replays. @throws {Refusal} `act_replayed`. */
export async function consumeChallenge(tx: Transaction, { text }: WalletProof): Promise<void> {
  const createdMs = Date.now()
  const data = {
    id: newId(),
    kind: 'challenge',
    hash: hashSecret(text),
    name: '',
    createdMs,
    endedMs: createdMs,
    expiresMs: createdMs + CHALLENGE_TTL_MS,
  }
  const { count } = await tx.pass.createMany({ data, skipDuplicates: true })
  if (count === 0) throw new Refusal('act_replayed', 'This signature was used already.', 'Try again, and sign the new text.')
}
