import * as z from 'zod'
import { type Hex, hexLike, hexSchema } from '../../../bricks/kit/chains/hex'
import { hashOf } from '../observe/witness'

/** A quote with its certificates has about 5 kB. */
export const quoteSchema = hexLike(/^0x(?:[0-9a-f]{2}){432,16384}$/, 'A quote has 432 to 16,384 bytes.')

/** The events that dstack has measured into RTMR3. A name has no colon, because colons separate it from its payload in the digest. */
export const runtimeEventsSchema = z
  .array(
    z.strictObject({
      name: z.string().regex(/^[ -9;-~]{1,64}$/, 'An event’s name has 1 to 64 ASCII characters, and no colon.'),
      payload: hexLike(/^0x(?:[0-9a-f]{2}){0,512}$/, 'An event’s payload is hex of at most 512 bytes.'),
    }),
  )
  .max(64, 'The log may have at most 64 events.')
export type RuntimeEvent = z.output<typeof runtimeEventsSchema>[number]

/** What a node in an enclave reports about itself. It proves nothing until its quote has been verified. */
export const enclaveClaimSchema = z.strictObject({
  sealingKey: hexLike(/^0x(?:[0-9a-f]{2}){32,65}$/),
  quote: quoteSchema,
  events: runtimeEventsSchema,
})
export type EnclaveClaim = z.output<typeof enclaveClaimSchema>

const text = z
  .string()
  .max(65_536)
  .regex(/^[\n\r -~]+$/)
const bareHex = z
  .string()
  .max(1_048_576)
  .regex(/^[0-9a-fA-F]+$/)

/**
 * Intel’s signed revocation lists and ratings, under the verifier’s names. Other fields are dropped: the verifier would prefer a
 * `pck_certificate_chain` to the quote’s own certificates.
 */
export const collateralSchema = z.object({
  root_ca_crl: bareHex,
  pck_crl: bareHex,
  pck_crl_issuer_chain: text,
  tcb_info: text,
  tcb_info_signature: bareHex,
  tcb_info_issuer_chain: text,
  qe_identity: text,
  qe_identity_signature: bareHex,
  qe_identity_issuer_chain: text,
})
export type Collateral = z.output<typeof collateralSchema>

/** An operator’s quote in evidence. Null says that the installation had no claim, or had not fetched its collateral yet. */
export const evidenceEnclaveSchema = z.strictObject({
  operator: hexSchema(20),
  claim: enclaveClaimSchema.nullable(),
  collateral: z.strictObject(collateralSchema.shape).nullable(),
})
export type EvidenceEnclave = z.output<typeof evidenceEnclaveSchema>

/** Returns the 64 bytes that a node has the processor sign. They need no nonce, because a copied quote names keys that the copier lacks. */
export const reportDataOf = (address: Hex, sealingKey: Hex): Hex =>
  `${hashOf('phat.enclave/1', { address: address.toLowerCase(), sealingKey: sealingKey.toLowerCase() })}${'00'.repeat(32)}`
