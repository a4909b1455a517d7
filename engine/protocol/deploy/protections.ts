import type { DeploymentTerms } from './act'

/**
 * The optional terms that protect a deployment from a single key. Each needs a feature of the operators’ nodes, version 3 of the signed
 * text, and `phat.evidence/7`.
 */
export const PROTECTIONS = [
  { term: 'approvers', feature: 'approvers', title: 'approvers' },
  { term: 'enclave', feature: 'enclaves', title: 'enclave policies' },
  { term: 'sealed', feature: 'sealed-secrets', title: 'sealed secrets' },
] as const satisfies readonly {
  term: keyof DeploymentTerms
  feature: string
  title: string
}[]

export type Protection = (typeof PROTECTIONS)[number]

/** A mask for `omit` that removes the protections from a schema of terms. */
export const PROTECTION_MASK: Record<Protection['term'], true> = { approvers: true, enclave: true, sealed: true }

/** Returns the protections that terms use. */
export const protectionsOf = (terms: Pick<DeploymentTerms, Protection['term']>): Protection[] =>
  PROTECTIONS.filter(({ term }) => terms[term] !== undefined)
