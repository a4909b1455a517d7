import * as z from 'zod'
import { Fault, readPlainJson, textOfBytes } from '../../../bricks/kit'
import { ownerKeyOf } from '../../protocol/deploy/owner-key'
import { readIfPresent, writePrivateJson, writePrivateText } from './files'
import { patchJson } from './patch-json'

const DEFAULT_REQUESTS_PER_DAY = 100_000
/** The default limits of a node that admits any owner. Anybody can create owner keys, so it also needs a limit for all owners together. */
const OPEN_LIMITS = { requestsPerDay: 20_000, totalRequestsPerDay: 200_000 }

function toOwner(text: string, context: z.RefinementCtx) {
  try {
    return ownerKeyOf(text.trim())
  } catch (error) {
    context.addIssue({ code: 'custom', message: `${Fault.from(error).message} Copy it from the owner’s wallet, as ss58 or 0x-hex.` })
    return z.NEVER
  }
}

/** Lower-cases a host name and drops its trailing dot, which DNS ignores. */
export const normalizeHostname = ({ hostname }: URL): string => hostname.replace(/\.+$/, '')

/** Accepts a host as people write it: with a scheme, a port, a path or a leading `*.`. Only the host name counts. */
function toHostname(text: string, context: z.RefinementCtx) {
  const url = `http://${text.trim().replace(/^(?:[a-z]+:\/\/)?(?:\*?\.)?/i, '')}`
  if (URL.canParse(url) && !/[*,]/.test(new URL(url).host)) return normalizeHostname(new URL(url))
  context.addIssue({ code: 'custom', message: `“${text}” is not a host name. Write one such as api.example.com.` })
  return z.NEVER
}

const OWNERS_HINT = 'Use "any", or a list of addresses in quotes.'
const limit = z.int('Use a whole number without quotes.').min(0, 'Use 0 or more.')
const HASH_HINT = 'Use a terms hash as “phat node status” shows it: 0x and 64 hex digits.'
const CALLS_HINT = 'Use a list of pallets such as "Balances" and calls such as "Staking.bond", or "*" for all calls.'
const calls = z
  .array(
    z
      .string(CALLS_HINT)
      .trim()
      .regex(/^(?:\*|\w{1,64}(?:\.\w{1,64})?)$/, CALLS_HINT),
    CALLS_HINT,
  )
  .max(1_000, 'List at most 1,000 calls.')
const hashes = z.array(
  z
    .string(HASH_HINT)
    .trim()
    .toLowerCase()
    .regex(/^0x[0-9a-f]{64}$/, HASH_HINT),
  'Use a list of terms hashes.',
)

/** The file as it is written. Addresses keep their spelling, so that an edit by a command leaves them recognisable. */
const fileSchema = z.strictObject(
  {
    owners: z.union([z.literal('any'), z.array(z.string())], OWNERS_HINT).default([]),
    refusedHosts: z.array(z.string(), 'Use a list of host names.').default([]),
    refusedCalls: calls.optional(),
    requestsPerDay: limit.default(DEFAULT_REQUESTS_PER_DAY),
    totalRequestsPerDay: limit.optional(),
    terms: z.record(z.string(), hashes, 'Use an object that maps owners to lists of terms hashes.').default({}),
  },
  {
    error: (issue) =>
      `${issue.code === 'unrecognized_keys' ? `There is no setting “${issue.keys[0]}”.` : 'It must hold one object.'} The settings are owners, refusedHosts, refusedCalls, requestsPerDay, totalRequestsPerDay and terms.`,
  },
)
type PolicyFile = z.output<typeof fileSchema>

const policySchema = fileSchema.transform(({ owners, refusedHosts, terms, ...limits }, context) => {
  const pinned: Record<string, string[]> = {}
  for (const [address, list] of Object.entries(terms)) {
    const owner = toOwner(address, context)
    if (typeof owner === 'string') pinned[owner] = [...(pinned[owner] ?? []), ...list]
  }
  return {
    ...limits,
    owners: owners === 'any' ? owners : owners.map((address) => toOwner(address, context)),
    refusedHosts: refusedHosts.map((host) => toHostname(host, context)),
    terms: pinned,
  }
})

/** An operator’s policy, with owners as lower-case hex keys. */
export type Policy = z.output<typeof policySchema>

const invalid = (file: string, problem: string, remedy = 'Correct the file.') =>
  new Fault('node_policy_invalid', `${file}: ${problem}`, { remedy })

function parseJson(file: string, bytes: Buffer | undefined): unknown {
  if (!bytes) return {}
  try {
    const { value, losses } = readPlainJson(textOfBytes(bytes))
    if (losses[0]) throw losses[0]
    return value
  } catch (error) {
    const { message, remedy } = Fault.from(error)
    throw invalid(file, message, remedy)
  }
}

function parsePolicy(file: string, value: unknown): Policy {
  const parsed = policySchema.safeParse(value)
  if (parsed.success) return parsed.data
  const [issue] = parsed.error.issues
  throw invalid(file, `${issue?.path.length ? `${issue.path.join('.')}: ` : ''}${issue?.message}`)
}

/** Reads a policy. A missing file admits nobody. @throws {Fault} `node_policy_invalid`. */
export const readPolicy = (file: string): Policy => parsePolicy(file, parseJson(file, readIfPresent(file)))

/**
 * Returns a function that gives the current policy, so that a saved change applies to the next task. While the file is invalid, the last
 * valid policy stays in force, and `onInvalid` is called. @throws {Fault} `node_policy_invalid` if the file is invalid at first.
 */
export function followPolicy(file: string, onInvalid: (fault: Fault) => void): () => Policy {
  let lastBytes = readIfPresent(file)
  let policy = parsePolicy(file, parseJson(file, lastBytes))
  return () => {
    try {
      const bytes = readIfPresent(file)
      if (bytes && lastBytes?.equals(bytes)) return policy
      lastBytes = bytes
      policy = parsePolicy(file, parseJson(file, bytes))
    } catch (error) {
      onInvalid(Fault.from(error))
    }
    return policy
  }
}

export const createPolicyFile = (file: string): void => writePrivateJson(file, fileSchema.parse({}))

/** Replaces a policy with `value`, which errors attribute to `source`. @throws {Fault} `node_policy_invalid`. */
export function replacePolicy(file: string, value: unknown, source: string): void {
  parsePolicy(source, value)
  writePrivateJson(file, value)
}

function editPolicy(file: string, change: (written: PolicyFile) => PolicyFile): Policy {
  const bytes = readIfPresent(file) ?? Buffer.from('{\n}\n')
  const value = parseJson(file, bytes)
  parsePolicy(file, value)
  const written = fileSchema.parse(value)
  const text = patchJson(textOfBytes(bytes), written, change(written))
  const policy = parsePolicy(file, parseJson(file, Buffer.from(text)))
  writePrivateText(file, text)
  return policy
}

/** Admits an owner, and adds `terms` to the hashes that are pinned for it. @throws {Fault} `bad_address`, `node_policy_invalid`. */
export function allowOwner(file: string, address: string, terms: readonly string[] = []): Policy {
  const owner = ownerKeyOf(address)
  const isOwner = (other: string) => ownerKeyOf(other.trim()) === owner
  const added = hashes.safeParse(terms).data
  if (!added) throw new Fault('node_policy_invalid', '--terms is not a terms hash.', { remedy: HASH_HINT })
  return editPolicy(file, (written) => {
    const spelling = Object.keys(written.terms).find(isOwner) ?? address
    const pinned = [...new Set([...(written.terms[spelling] ?? []), ...added])]
    return {
      ...written,
      owners: written.owners === 'any' || written.owners.some(isOwner) ? written.owners : [...written.owners, address],
      terms: added.length > 0 ? { ...written.terms, [spelling]: pinned } : written.terms,
    }
  })
}

/** Admits every owner, with daily limits that suit strangers unless the operator has set others. @throws {Fault} `node_policy_invalid`. */
export const allowAnyOwner = (file: string): Policy =>
  editPolicy(file, (written) => ({
    ...written,
    owners: 'any',
    requestsPerDay:
      written.owners.length === 0 && written.requestsPerDay === DEFAULT_REQUESTS_PER_DAY
        ? OPEN_LIMITS.requestsPerDay
        : written.requestsPerDay,
    totalRequestsPerDay: written.totalRequestsPerDay ?? OPEN_LIMITS.totalRequestsPerDay,
  }))
