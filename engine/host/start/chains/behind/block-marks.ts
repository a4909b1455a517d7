import { randomUUID } from 'node:crypto'
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import * as z from 'zod'
import { Fault } from '../../../../../bricks/kit'
import type { BlockTag } from '../../../../protocol/health/nodes-behind'
import { warn } from '../../../telemetry/log'

const markSchema = z.object({
  number: z.number(),
  timeMs: z.number(),
  /** When the block was first used. */
  usedMs: z.number(),
  /** The longest delay that this block has had behind the head, and the same for the blocks that were used before it. */
  delayMs: z.number(),
  earlierDelaysMs: z.array(z.number()),
  /** The measured usual delay. It is absent until the tag has advanced a few times. */
  usualMs: z.number().optional(),
})

/** The newest block that has been used at one tag of one chain: a high-water mark. */
export type BlockMark = z.output<typeof markSchema>
export type BlockPosition = Pick<BlockMark, 'number' | 'timeMs'>

/** Time decides before height, so that neither a wrong height nor the blocks from before a chain’s reset stay the newest. */
export const isNewer = (block: BlockPosition, other: BlockPosition): boolean =>
  (block.timeMs - other.timeMs || block.number - other.number) > 0

/**
 * Opens the marks in a data folder, or in memory without one. Files let threads and processes share marks, and keep them across a restart.
 * Operators’ nodes could not use a table, because the previous release must still be able to open their database.
 */
export function openBlockMarks(dataDir: string | undefined) {
  const marks = new Map<string, BlockMark>()
  const fileOf = (chain: string, tag: BlockTag) => path.join(dataDir ?? '', 'used-blocks', `${chain.replace(/\W/g, '-')}-${tag}.json`)
  let hasWarned = false

  return {
    get(chain: string, tag: BlockTag): BlockMark | undefined {
      const file = fileOf(chain, tag)
      const [own, saved] = [marks.get(file), dataDir === undefined ? undefined : readMark(file)]
      return saved && !(own && isNewer(own, saved)) ? saved : own
    },
    set(chain: string, tag: BlockTag, mark: BlockMark): void {
      const file = fileOf(chain, tag)
      marks.set(file, mark)
      try {
        if (dataDir !== undefined) writeMark(file, mark)
      } catch (error) {
        if (!hasWarned) warn(`Cannot write ${file}: ${Fault.from(error).message}. After a restart, a rewound RPC node may go unnoticed.`)
        hasWarned = true
      }
    },
  }
}

/** A missing or damaged file counts as no mark, and the next block replaces it. */
function readMark(file: string): BlockMark | undefined {
  try {
    return markSchema.parse(JSON.parse(readFileSync(file, 'utf8')))
  } catch {
    return undefined
  }
}

/** Each write has its own temporary file, because several threads write the same mark. */
function writeMark(file: string, mark: BlockMark): void {
  const temporary = `${file}.${randomUUID()}`
  mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 })
  try {
    writeFileSync(temporary, JSON.stringify(mark), { mode: 0o600 })
    renameSync(temporary, file)
  } finally {
    rmSync(temporary, { force: true })
  }
}
