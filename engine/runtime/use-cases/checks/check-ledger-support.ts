import { Fault } from '../../../../bricks/kit'
import type { DeploymentTerms, SignedAct } from '../../../protocol/deploy/act'
import { hasLedgerSignature } from '../../../protocol/deploy/approvers/ledger-signatures'
import { LEDGER_SIGNATURES } from '../../../protocol/deploy/features'
import { operatorsOf, quorumOfTerms } from '../../../protocol/deploy/terms'
import { loadVersion } from '../../runs/load'
import type { CaseDeps } from '../deps'

type StoreDeps = Pick<CaseDeps, 'store'>

/**
 * Refuses an act if a quorum of its current or new operators could not verify a Ledger’s signature that it depends on. A pause is never
 * refused, because the installation stops starting runs whatever the nodes accept. `termsAct` is for a deployment that is not here yet.
 * @throws {Fault} `operators_not_ready`.
 */
export async function checkLedgerSupport(deps: StoreDeps, signed: SignedAct, termsAct?: SignedAct): Promise<void> {
  const { act } = signed
  if (act.action === 'pause') return
  const isLedger = await hasLedgerSignature([signed])
  if (!isLedger && act.action !== 'upgrade') return
  const record = act.action === 'deploy' ? null : await deps.store.deployment(act.deployment)
  const running = termsAct ?? (record && (await loadVersion(deps, record.id, record.version)).version.signedAct)
  // New operators also verify the acts that led to their version.
  const history = [running ?? [], record?.transfer ?? [], record?.keyChanges ?? []].flat()
  if ('terms' in act && (isLedger || (await hasLedgerSignature(history)))) await requireQuorum(deps, act.terms)
  if (isLedger && running && 'terms' in running.act) await requireQuorum(deps, running.act.terms)
}

async function requireQuorum({ store }: StoreDeps, terms: DeploymentTerms): Promise<void> {
  const operators = operatorsOf(terms) ?? []
  const nodes = await Promise.all(operators.map(({ address }) => store.operator(address)))
  const outdated = operators.filter((_, at) => !nodes[at]?.about?.features?.includes(LEDGER_SIGNATURES.name))
  const { n, q } = quorumOfTerms(terms)
  if (n - outdated.length >= q) return
  const names = new Intl.ListFormat('en-GB').format(outdated.map(({ name }) => name))
  throw new Fault('operators_not_ready', `This action depends on a Ledger’s signature, which the nodes of ${names} cannot verify.`, {
    remedy: `Nothing has changed. Ask those operators to run Phat Bricks 0.4.0 or later, because ${q} of ${n} nodes are needed. Then sign again.`,
  })
}
