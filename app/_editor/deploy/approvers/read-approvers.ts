import { shortenId } from '@/app/_ui/format'
import type { Hex } from '@/bricks/kit'
import { APPROVER_LIMITS, type Approvers, addressOf, type DeploymentTerms } from '@/engine/core'
import { type OfferedChain, readAccount } from '../chain-terms'
import { readController } from '../substrate/substrate-terms'
import { approverTexts } from './texts'

const texts = approverTexts.errors

/** The part of the deploy form that names approvers. */
export interface ApproversForm {
  /** The addresses as they are typed, separated by line breaks, spaces or commas. */
  approvers: string
  /** Absent until the owner chooses. A majority is needed then. */
  threshold?: number | undefined
}

/** The approvers that terms have signed, as the form shows them. */
export const initialApprovers = (terms: DeploymentTerms | undefined): ApproversForm => ({
  approvers: terms?.approvers?.keys.map(addressOf).join('\n') ?? '',
  threshold: terms?.approvers?.threshold,
})

/** Splits the typed text into addresses, which may be invalid. */
export const typedAddresses = ({ approvers }: ApproversForm): string[] => approvers.split(/[\s,;]+/).filter(Boolean)

/** The number of approvals that the form asks for. */
export const thresholdOf = (form: ApproversForm): number => form.threshold ?? Math.floor(typedAddresses(form).length / 2) + 1

/** What decides whether approvers can protect a deployment. */
export interface ApproversContext {
  owner: Hex | undefined
  /** Why the deployment’s contracts allow no approvers, if they do not. */
  unsupported: string | undefined
  chainTerms: DeploymentTerms['chains']
  chains: readonly OfferedChain[]
}

/** The approvers to sign, which are undefined for an empty list, or else the field that is wrong and why. */
export type ReadApprovers = { ok: true; approvers: Approvers | undefined } | { ok: false; field: keyof ApproversForm; missing: string }

/** Reads the typed approvers. It refuses what the installation and the members would refuse, so that the owner knows before signing. */
export function readApprovers(form: ApproversForm, { owner, unsupported, chainTerms = {}, chains }: ApproversContext): ReadApprovers {
  const refuse = (missing: string, field: keyof ApproversForm = 'approvers') => ({ ok: false as const, field, missing })
  const addresses = typedAddresses(form)
  if (addresses.length === 0) return { ok: true, approvers: undefined }
  if (unsupported) return refuse(unsupported)
  if (addresses.length > APPROVER_LIMITS.keys) return refuse(texts.tooMany(APPROVER_LIMITS.keys))
  const keys: Hex[] = []
  for (const address of addresses) {
    const key = readAccount(address) ?? readController(address)
    const short = shortenId(address, 10, 6)
    if (!key || BigInt(key) === 0n) return refuse(texts.address(short))
    if (keys.includes(key)) return refuse(texts.duplicate(short))
    if (key === owner) return refuse(texts.owner(short))
    keys.push(key)
  }
  const [controlled] = Object.entries(chainTerms).find(([, { controller }]) => controller === owner) ?? []
  if (controlled) return refuse(texts.controller(chains.find(({ id }) => id === controlled)?.name ?? controlled))
  const threshold = thresholdOf(form)
  if (threshold > keys.length) return refuse(texts.threshold(threshold, keys.length), 'threshold')
  return { ok: true, approvers: { threshold, keys: keys.sort() } }
}
