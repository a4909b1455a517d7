import type { MemberView } from '@/engine/core'

/** The result of verifying one signature in the browser. */
export type Check = { state: 'valid' } | { state: 'invalid'; why: string }

/** The verification results of all signatures of a run, keyed by worker, and for attestations also by slot. */
export interface RunChecks {
  observations: Readonly<Record<string, Check>>
  attestations: Readonly<Record<string, Check>>
  valid: number
  invalid: number
}

/** The key of one attestation’s check. */
export const attestationKey = (worker: string, slot: number): string => `${worker}/${slot}`

/** Returns the checks of a member’s attestations that have finished. */
export const attestationChecksOf = ({ address, attestations }: MemberView, checks: RunChecks | undefined): Check[] =>
  attestations.flatMap(({ slot }) => checks?.attestations[attestationKey(address, slot)] ?? [])

/** Returns why one of a member’s signatures is invalid, or undefined if none is known to be. */
export const findInvalidReason = (member: MemberView, checks: RunChecks | undefined): string | undefined =>
  [...attestationChecksOf(member, checks), checks?.observations[member.address]].find((check) => check?.state === 'invalid')?.why
