import * as z from 'zod'
import { actTextSchema, ownerKeySchema } from './act'
import { ownAddress } from './second-text'
import { SIGN_IN_VERSIONS, signInText } from './sign-in-text'
import { SITE_PATTERN } from './site'

/** An EIP-4361 text has years of four digits. */
const MAX_ISSUED_MS = Date.UTC(9999, 11, 31)

/** The chain that an Ethereum wallet is on. Its sign-in text names it, and is valid on any chain. */
export const walletChainIdSchema = z.int().positive()

const siteSchema = z.strictObject({
  origin: z.string().regex(SITE_PATTERN, 'Use a scheme and a host in lower case, such as https://oracle.example.com.'),
  /** Unix ms. Only an Ethereum account’s text shows this time and the chain. */
  issuedMs: z.int().min(0).max(MAX_ISSUED_MS),
  chainId: walletChainIdSchema.exactOptional(),
})

/**
 * A signed statement that lets its bearer act as the owner on this installation until it expires. It cannot replace a signed deployment
 * act.
 */
export const signInSchema = z.strictObject({
  instance: z.string().regex(/^[\x21-\x7e]{1,80}$/),
  owner: ownerKeySchema,
  /** Unix ms. */
  expiryMs: z.int().min(0).max(8_640_000_000_000_000),
  /** The version decides the session’s scope: see `scopeOf`. A text without `site` is valid wherever it was signed. */
  text: z
    .strictObject({ version: z.literal([2, 3, 4, 5]), address: actTextSchema.shape.address, site: siteSchema.exactOptional() })
    .exactOptional(),
})
export type SignIn = z.output<typeof signInSchema>

/** What an owner’s session may manage. Each scope includes those before it. */
export const SIGN_IN_SCOPES = ['secrets', 'runs', 'publishing', 'status_pages'] as const
export type SignInScope = (typeof SIGN_IN_SCOPES)[number]

/** Returns the scope of the text that was signed. */
export const scopeOf = ({ text }: SignIn): SignInScope => (text ? SIGN_IN_VERSIONS[text.version].scope : 'secrets')

/**
 * The text that an owner signs to open a session: printable ASCII, one fact a line. Texts of earlier versions stay as they were signed.
 * @throws {Fault} `act_unfit` (the address in it is another owner’s).
 */
export const signInMessage = ({ instance, owner, expiryMs, text }: SignIn): string =>
  text
    ? signInText({ ...text, address: ownAddress(owner, text.address) }, instance, expiryMs)
    : [
        'Phat Bricks sign-in, to manage secrets',
        '',
        `Instance:    ${instance}`,
        `Owner:       ${owner}`,
        `Expires:     ${new Date(expiryMs).toISOString()}`,
      ].join('\n')
