import { Fault } from '../../../../bricks/kit'
import type { DeploymentTerms, SignedAct } from '../../../protocol/deploy/act'
import { hasLedgerSignature, hasPersonalSignature } from '../../../protocol/deploy/approvers/signature-features'
import { type Feature, LEDGER_SIGNATURES, PERSONAL_SIGNATURES } from '../../../protocol/deploy/features'
import { operatorsOf, quorumOfTerms } from '../../../protocol/deploy/terms'
import { loadSignedVersion } from '../../runs/load'
import type { CaseDeps } from '../deps'

type StoreDeps = Pick<CaseDeps, 'store'> & Partial<Pick<CaseDeps, 'recover'>>

interface NewerKind {
  feature: Feature
  isIn: typeof hasPersonalSignature
  signer: string
  since: string
}

/** The kinds of signature that nodes of earlier releases refuse. */
const NEWER_KINDS: NewerKind[] = [
  { feature: LEDGER_SIGNATURES, isIn: hasLedgerSignature, signer: 'a Ledger', since: '0.4.0' },
  { feature: PERSONAL_SIGNATURES, isIn: hasPersonalSignature, signer: 'an Ethereum wallet', since: '0.5.0' },
]

/**
 * Refuses an act if a quorum of its current or new operators could not verify a signature that it depends on. A pause is never
 * refused, because the installation stops starting runs whatever the nodes accept. `termsAct` is for a deployment that is not here yet.
 * @throws {Fault} `operators_not_ready`.
 */
export async function checkSignatureSupport(deps: StoreDeps, signed: SignedAct, termsAct?: SignedAct): Promise<void> {
  if (signed.act.action === 'pause') return
  for (const kind of NEWER_KINDS)
    for (const terms of await findVerifyingTerms(deps, kind, signed, termsAct)) await requireQuorum(deps, kind, terms)
}

/** Returns the kinds of signature that the operators named in an act must be able to verify, as features of their nodes. */
export async function findSignatureFeatures(deps: StoreDeps, signed: SignedAct): Promise<Feature[]> {
  const { act } = signed
  if (!('terms' in act) || !operatorsOf(act.terms)) return []
  const features: Feature[] = []
  for (const kind of NEWER_KINDS) if ((await findVerifyingTerms(deps, kind, signed)).includes(act.terms)) features.push(kind.feature)
  return features
}

/** Returns the terms, new or running, whose operators must verify a signature of this kind to follow an act. */
async function findVerifyingTerms(deps: StoreDeps, kind: NewerKind, signed: SignedAct, termsAct?: SignedAct): Promise<DeploymentTerms[]> {
  const { act } = signed
  const isOfKind = await kind.isIn([signed], deps.recover)
  if (!isOfKind && act.action !== 'upgrade') return []
  const record = act.action === 'deploy' ? null : await deps.store.deployment(act.deployment)
  const running = termsAct ?? (record && (await loadSignedVersion(deps, record.id, record.version)).version.signedAct)
  // New operators also verify the acts that led to their version.
  const history = [running ?? [], record?.transfer ?? [], record?.keyChanges ?? []].flat()
  return [
    ...('terms' in act && (isOfKind || (await kind.isIn(history, deps.recover))) ? [act.terms] : []),
    ...(isOfKind && running && 'terms' in running.act ? [running.act.terms] : []),
  ]
}

async function requireQuorum({ store }: StoreDeps, { feature, signer, since }: NewerKind, terms: DeploymentTerms): Promise<void> {
  const operators = operatorsOf(terms) ?? []
  const nodes = await Promise.all(operators.map(({ address }) => store.operator(address)))
  const outdated = operators.filter((_, at) => !nodes[at]?.about?.features?.includes(feature.name))
  const { n, q } = quorumOfTerms(terms)
  if (n - outdated.length >= q) return
  const names = new Intl.ListFormat('en-GB').format(outdated.map(({ name }) => name))
  throw new Fault('operators_not_ready', `This action depends on ${signer}’s signature, which the nodes of ${names} cannot verify.`, {
    remedy: `Nothing has changed. Ask those operators to run Phat Bricks ${since} or later, because ${q} of ${n} nodes are needed. Then sign again.`,
  })
}
