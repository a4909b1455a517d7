import { Fault } from '../../../bricks/kit/fault'
import type { BricksOf } from '../../analysis/dry-run/verify-evidence'
import { verifyOffence } from '../../analysis/offences/verify-offence'
import type { Hex } from '../../protocol/observe/witness'
import { statementSubject } from '../../protocol/offences/equivocation'
import { type OffenceFile, offenceHash } from '../../protocol/offences/offence-file'
import { type OffenceLevel, slashOf } from './amounts'

/** For how many blocks a worker may appeal: a day. */
export const APPEAL_BLOCKS = 7_200

/** A pending slash. Its amount is held until the slash is final. */
export interface SlashCase {
  /** Identifies worker, run and level. A worker is slashed once per level in a run, however many proofs there are. */
  id: string
  worker: Hex
  run: Hex
  level: OffenceLevel
  /** Hash of the file that proves it. */
  proof: Hex
  /** The part of the worker’s value score V that is held, PHA. */
  heldPha: number
  /** The last block in which the worker may appeal. */
  appealUntil: number
  /** `open` until the window is over or there is a ruling. */
  state: 'open' | 'slashed' | 'lifted'
}

/**
 * Opens a case and holds the slash for a proven offence by a worker with this V. Lateness costs nothing, and silence is slashed per block.
 */
export function openCase(file: OffenceFile, valuePha: number, block: number): SlashCase {
  const { worker } = file
  const level = file.kind === 'equivocated' ? 4 : 3
  const run = file.kind === 'equivocated' ? statementSubject(file.statements[0]).run : file.evidence.run.id
  const heldPha = slashOf(level, valuePha)
  const appealUntil = block + APPEAL_BLOCKS
  return { id: `${worker}/${run}/${level}`, worker, run, level, proof: offenceHash(file), heldPha, appealUntil, state: 'open' }
}

/** Returns the case as of a block. Without an appeal, the slash is final once the window closes. */
export const caseAt = (one: SlashCase, block: number): SlashCase =>
  one.state === 'open' && block > one.appealUntil ? { ...one, state: 'slashed' } : one

/**
 * Returns a registrar’s final ruling on an appeal, made by replaying the run from the proof. An invalid proof costs nobody anything.
 * @throws {Fault} `appeal_closed` if the window has closed or there was a ruling; `appeal_proof` if the proof is not the case’s.
 */
export async function hearAppeal(one: SlashCase, file: OffenceFile, bricks: BricksOf, block: number): Promise<SlashCase> {
  if (caseAt(one, block).state !== 'open')
    throw new Fault('appeal_closed', `The case of ${one.worker} is closed; an appeal was possible until block ${one.appealUntil}.`, {
      remedy: 'The ruling is final.',
    })
  const hash = offenceHash(file)
  if (hash !== one.proof)
    throw new Fault('appeal_proof', `The case of ${one.worker} is based on the proof ${one.proof}, and this is ${hash}.`, {
      remedy: 'Show the proof with which the worker was accused, unchanged.',
    })
  const { upheld } = await verifyOffence(file, bricks)
  return { ...one, state: upheld ? 'slashed' : 'lifted' }
}
