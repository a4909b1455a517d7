import type { DeploymentTerms } from './act'

/** Something in signed terms that a reader must not overlook. It is a field of its own, so that a reader which lacks it refuses them. */
interface TermsFeature {
  name: string
  title: string
  inTerms(terms: Partial<DeploymentTerms>): boolean
}

const TERMS_FEATURES: readonly TermsFeature[] = [
  {
    name: 'feed-groups',
    title: 'feed groups and “Skip if not agreed”',
    inTerms: ({ chains = {} }) => Object.values(chains).some(({ group }) => group),
  },
  { name: 'approvers', title: 'approvers', inTerms: ({ approvers }) => approvers !== undefined },
  { name: 'enclaves', title: 'enclave policies', inTerms: ({ enclave }) => enclave !== undefined },
  { name: 'sealed-secrets', title: 'sealed secrets', inTerms: ({ sealed }) => sealed !== undefined },
  { name: 'carried-state', title: 'state from simulated workers', inTerms: ({ carriesState }) => carriesState !== undefined },
]

/** What a run may use although its terms do not show it. Evidence lists these, and a verifier that lacks one asks for an upgrade. */
export const RUN_FEATURES: readonly string[] = [
  'big-integers',
  'group-gas',
  'run-values',
  'ledger-signatures',
  'event-retries',
  'late-paydays',
  'releases',
  'unpaid-calls',
  'pay-lists',
  'steps-after-writes',
  'personal-signatures',
  'rereadings',
]

/** The names of all features, which nodes report. A name never changes. */
export const FEATURES: readonly string[] = [...TERMS_FEATURES.map(({ name }) => name), ...RUN_FEATURES]

/** Returns the features that terms use. */
export const featuresOfTerms = (terms: Partial<DeploymentTerms>): TermsFeature[] => TERMS_FEATURES.filter(({ inTerms }) => inTerms(terms))
