import * as z from 'zod'
import { hexSchema } from '../../../bricks/kit/chains/hex'
import { requestSourceSchema } from '../../../bricks/kit/requests/protocol'

/** The bundle format this version reads and writes. */
export const BUNDLE_FORMAT = 'phat.bundle/1'

const portRef = z.strictObject({ node: z.string(), port: z.string() })

const stepSchema = z.strictObject({
  id: z.string(),
  brick: z.string(),
  version: z.int().min(1),
  kind: z.enum(['trigger', 'observe', 'transform', 'state', 'flow', 'agree', 'settle', 'effect']),
  part: z.enum(['trigger', 'head', 'frontier', 'tail']),
  config: z.record(z.string(), z.json()),
  inputs: z.record(z.string(), portRef),
  loop: z.string().optional(),
  guards: z.array(z.string()).optional(),
  /** The write whose result a step of the tail waits for. */
  after: z.string().optional(),
})

/** A bundle as parsed JSON: what the id commits to. */
export const bundleSchema = z.strictObject({
  format: z.literal(BUNDLE_FORMAT),
  plan: z.strictObject({ steps: z.array(stepSchema).min(1) }),
  types: z.record(z.string(), z.string()),
  permissions: z.strictObject({
    hosts: z.array(z.string()),
    chainsRead: z.array(z.string()),
    gatewayTrust: z.boolean(),
    secrets: z.array(z.string()).min(1).optional(),
    /** The extrinsics that the workflow may send, as `Pallet.call`. */
    calls: z.array(z.string()).min(1).optional(),
  }),
  limits: z.strictObject({ requests: z.int(), bytes: z.int(), timeMs: z.int() }),
  settlements: z.array(
    z.strictObject({
      slot: z.int().min(0),
      node: z.string(),
      interface: z.string(),
      feed: z.strictObject({ decimals: z.int(), description: z.string() }).optional(),
      /** Set for an extrinsic: the Substrate chain whose metadata it is encoded for, and its `Pallet.call`. */
      call: z.strictObject({ chain: z.string(), name: z.string() }).optional(),
      /** Set for an answer: the chain and contract that the trigger watches, which are its only target. */
      answer: requestSourceSchema.extend({ chain: z.string() }).optional(),
      /** Set for calls from a Safe: its chain, its address and the job’s id. Their only target is the Safe module on that chain. */
      account: z.strictObject({ chain: z.string(), safe: hexSchema(20), job: hexSchema(32) }).optional(),
      /** Set if an output is wired that also reports unpaid work, and the result of a call that is signed again. */
      outcomePort: z.string().optional(),
    }),
  ),
})

type SignedStep = z.output<typeof stepSchema>

/** A step. `migrateBundle` adds the optional members, which no signed text has. */
export type BundleStep = SignedStep & {
  /** Set if today’s brick can give another result than the signed version. */
  change?: string
  /** A trigger’s settings as they were signed. Stored cursors and the keys of runs are derived from them, so they must not change. */
  signedConfig?: SignedStep['config']
}
export type BundleContent = Omit<z.output<typeof bundleSchema>, 'plan'> & { plan: { steps: BundleStep[] } }

/** A content id: CIDv1, raw codec, sha-256, base32. */
export type BundleId = string & { readonly brand: 'BundleId' }

/** A compiled workflow with its canonical bytes. */
export interface Bundle {
  id: BundleId
  /** The SHA-256 digest inside the id, which is the form used on chain. */
  digest: `0x${string}`
  /** What runs. After `migrateBundle`, it has today’s bricks. */
  content: BundleContent
  /** JCS text of the content that the owner signed. */
  text: string
  /** Set by `migrateBundle` if the signed content has a brick of an earlier version. */
  migration?: BundleMigration
}

/** A step whose brick can give another result than the version that the owner signed. */
export interface BrickChange {
  node: string
  /** The brick’s title. */
  title: string
  /** What is different now, in full sentences. */
  change: string
}

/** What an upgrade of the installation has changed in a signed bundle. */
export interface BundleMigration {
  signed: BundleContent
  changes: readonly BrickChange[]
  /** Why nothing may be signed or sent for this bundle until its owner has signed an upgrade. It is empty if the deployment goes on. */
  holds: readonly string[]
}
