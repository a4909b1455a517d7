import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import { judgeEvidence } from '../../analysis/offences/judge-evidence'
import { type OffenceFile, offenceSchema, wrongWorkFile } from '../../protocol/offences/offence-file'
import { cardsIn } from '../../protocol/record/evidence-members'
import type { CaseDeps } from './deps'
import { buildEvidence } from './evidence'

/**
 * Builds a file with which anyone can verify a worker’s offence in a run. For level 4 (equivocation) it holds two conflicting signed
 * statements, and for level 3 (wrong work) the run’s evidence.
 * @throws {Fault} `offence_unknown`, `run_unknown`, `details_cleared`.
 */
export async function proveOffence(deps: CaseDeps, run: Hex, worker: number, level: 3 | 4): Promise<OffenceFile> {
  const unknown = new Fault('offence_unknown', `No such offence is recorded for worker ${worker} in run ${run}.`, {
    remedy: 'See the list of strikes, or GET network/offences.',
  })
  if (level === 4) {
    const proof = await deps.store.equivocationProof(run, worker)
    if (proof === null) throw unknown
    return offenceSchema.parse(proof)
  }
  const evidence = await buildEvidence(deps, run)
  const address = cardsIn(evidence).find(({ index }) => index === worker)?.address
  // The record may be an earlier release’s, which alone can judge the file.
  if (address && (await deps.store.wasDisproved(run, worker))) return wrongWorkFile({ kind: 'disproved', worker: address }, evidence)
  const strike = (await judgeEvidence(evidence, deps.catalogue)).find((one) => one.level === 3 && one.worker === address)
  if (strike?.level !== 3) throw unknown
  return wrongWorkFile(strike, evidence)
}
