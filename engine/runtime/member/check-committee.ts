import type { Hex } from 'viem'
import { canonicalJson } from '../../../bricks/kit'
import type { MemberTask, StateWitness } from '../../interfaces'
import { operatorCards } from '../../protocol/committee/committee'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import { operatorsOf, quorumOfTerms } from '../../protocol/deploy/terms'
import { checkCommitteeDraw } from './check-committee-draw'
import { checkRandomness, survivesReorg } from './check-randomness'
import type { MemberDeps } from './deps'
import { requireSimulated } from './identity'
import { refuse } from './refuse'
import { drawnIndexes } from './verify-terms'

/** Verifies that a task’s committee is the list of operators in the terms, or else the one that was drawn. @throws {Fault} `task_refused`. */
export async function checkCommittee({ run, deployment, prepared, draw }: MemberTask, terms: DeploymentTerms, deps: MemberDeps) {
  const { randomness, epochBlock, committee } = prepared
  const { members } = committee
  const operators = operatorsOf(terms)
  if (operators) {
    if (canonicalJson(members) !== canonicalJson(operatorCards(operators)))
      throw refuse('The committee is not the list of operators that the owner signed.')
  } else {
    const simulated = requireSimulated(deps)
    if (!draw) throw refuse('The committee comes without its draw.')
    await checkCommitteeDraw({ epoch: run.epoch, randomness, epochBlock, draw, members }, terms, deployment, simulated, 'run')
  }
  const { n, f, q } = quorumOfTerms(terms)
  if (committee.n !== n || committee.f !== f || committee.q !== q) throw refuse('The quorum is not that of the committee’s size.')
}

/** Returns the addresses of the committee that signed an earlier run under `terms`. @throws {Fault} `task_refused`. */
export async function committeeOfState(
  proof: Pick<StateWitness, 'epoch' | 'randomness' | 'epochBlock' | 'draw'>,
  terms: DeploymentTerms,
  deployment: Hex,
  deps: MemberDeps,
): Promise<Hex[]> {
  const operators = operatorsOf(terms)
  if (operators) return operators.map(({ address }) => address)
  const simulated = requireSimulated(deps)
  const { epoch, randomness, epochBlock, draw } = proof
  if (!draw) throw refuse('The state comes without its committee’s draw.')
  await checkRandomness({ epoch, randomness, block: BigInt(epochBlock) }, simulated, survivesReorg(draw))
  return drawnIndexes(simulated, terms, deployment, { epoch, randomness, draw }).map((index) => simulated.vault.worker(index).address)
}
