import { canonicalJson } from '../../../bricks/kit'
import type { DrawnSet, MemberTask } from '../../interfaces'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import { checkRandomness, survivesReorg } from './check-randomness'
import type { SimulatedDeps } from './deps'
import { createIdentityMemo } from './identity-memo'
import { refuse } from './refuse'
import { drawnIndexes } from './verify-terms'

const memoizeDraw = createIdentityMemo<number[]>()

/**
 * Verifies a committee by repeating the draw: its members must be exactly those that the epoch’s randomness selects under these terms, each
 * with the correct address. A run needs the epoch’s current seal. A handover does not, because sets are registered in the order of their
 * draws, so one from before a reorg would block all later ones.
 * @throws {Fault} `task_refused`.
 */
export async function checkCommitteeDraw(
  { epoch, randomness, epochBlock, draw, members }: Pick<DrawnSet, 'epoch' | 'randomness' | 'epochBlock' | 'draw' | 'members'>,
  terms: DeploymentTerms,
  { id }: MemberTask['deployment'],
  deps: SimulatedDeps,
  purpose: 'run' | 'handover',
): Promise<void> {
  await checkRandomness({ epoch, randomness, block: BigInt(epochBlock) }, deps, purpose === 'handover' && survivesReorg(draw))
  const drawn = await memoizeDraw([draw, epoch, randomness, terms, id, deps], async () =>
    drawnIndexes(deps, terms, id, { epoch, randomness, draw }),
  )
  const claimed = members.map(({ index }) => index).sort((a, b) => a - b)
  if (canonicalJson(drawn) !== canonicalJson(claimed)) throw refuse('The committee is not the one that was drawn.')
  for (const { index, address } of members) {
    if (deps.vault.worker(index).address !== address) throw refuse(`Worker ${index} does not have the address ${address}.`)
  }
}
