import type { Hex } from 'viem'
import { Fault } from '../../../../bricks/kit'
import type { Nodes } from '../../../interfaces'
import type { NodeStatements } from '../../../protocol/attest/version-statement'
import { operatorsOf } from '../../../protocol/deploy/terms'
import { deploymentOfTask, loadVersion } from '../../runs/load'
import type { CaseDeps } from '../deps'

export type StatementDeps = CaseDeps & { nodes: Pick<Nodes, 'recall' | 'signVersion'> }

/** Relays an approver’s challenge to a deployment’s nodes. A node that is behind is sent the newest acts, and is asked again. */
export async function collectStatements(deps: StatementDeps, id: Hex, challenge: Hex): Promise<NodeStatements> {
  // The act is read first, so that the version is never older than it.
  const newestAct = await deps.store.newestAct(id)
  const record = await deps.store.deployment(id)
  if (!record || !newestAct) return { nodes: [] }
  const loaded = await loadVersion(deps, id, record.version)
  const { signedAct, bundleText } = loaded.version
  const deployment = await deploymentOfTask(deps, loaded)
  const ask = async (address: Hex) => {
    const task = { deployment, signedAct, worker: { address } }
    const sign = () => deps.nodes.signVersion({ ...task, challenge })
    const statement = await sign()
    if ((statement.newestAct?.nonce ?? -1) >= newestAct.act.nonce) return statement
    // If the node refuses the acts, its first statement shows the approver that it lacks them.
    return deps.nodes.recall({ ...task, newestAct, bundleText }).then(sign, () => statement)
  }
  const answers = (operatorsOf(loaded.terms) ?? []).map(({ address: operator }) =>
    ask(operator).then(
      (statement) => ({ operator, statement, problem: null }),
      (error: unknown) => ({ operator, statement: null, problem: Fault.from(error).code.slice(0, 100) }),
    ),
  )
  return { nodes: await Promise.all(answers) }
}
