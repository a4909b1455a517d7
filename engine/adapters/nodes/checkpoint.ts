/**
 * Rollback detection for a node’s journal. Every result carries a checkpoint: the journal’s position, signed by the node. The installation
 * returns the highest one with each poll, and a node whose journal is behind it was restored from an older copy.
 */

import * as z from 'zod'
import { hexSchema } from '../../../bricks/kit/chains/hex'
import { parseJson } from './read-json'

export const checkpointSchema = z.object({ position: z.int().min(1), atMs: z.int().min(0), signature: hexSchema(65) })
export type Checkpoint = z.output<typeof checkpointSchema>

/** A node’s side of the checkpoints. */
export interface Checkpoints {
  /** Advances the journal’s position durably, and then signs it. Call it after a task has written to the journal. */
  issue(): Promise<Checkpoint>
  /** Compares a returned checkpoint with the journal, and resolves once it is safe to run tasks. */
  compare(checkpoint: Checkpoint): Promise<void>
}

/** The checkpoint is an answer’s last field, so that the web process can take it from a large answer without parsing that. */
const ANSWER_END = /,"checkpoint":(\{[^{}]*\})\}$/
const MAX_END_LENGTH = 300

/** Adds a checkpoint to an answer’s JSON text. */
export const appendCheckpoint = (answer: string, checkpoint: Checkpoint): string =>
  `${answer.slice(0, -1)},"checkpoint":${JSON.stringify(checkpoint)}}`

/** Splits an answer’s JSON text into its checkpoint, if it has a well-formed one, and the rest. */
export function splitCheckpoint(answer: string): { text: string; checkpoint?: Checkpoint } {
  const [end, json] = ANSWER_END.exec(answer.slice(-MAX_END_LENGTH)) ?? []
  const checkpoint = json && checkpointSchema.safeParse(parseJson(json)).data
  return end && checkpoint ? { text: `${answer.slice(0, -end.length)}}`, checkpoint } : { text: answer }
}
