import { constants } from 'node:fs'
import { access, statfs } from 'node:fs/promises'

const MB = 1_000_000

/** With less than this a disk is as good as full. */
const LOW_BYTES = 256 * MB

/** How much room there is for data, and what is wrong with that. */
export interface DiskRoom {
  /** Null where the system does not tell, or this process writes nothing there. */
  freeBytes: number | null
  problem: string | null
}

/** Looks at the disk of a folder; `look` is how the system tells. */
export async function roomIn(
  folder: string,
  look: (folder: string) => Promise<{ bavail: number; bsize: number }> = statfs,
): Promise<DiskRoom> {
  try {
    // A folder that is only lent for reading, such as keys in a container, says nothing about the data’s disk.
    await access(/* turbopackIgnore: true */ folder, constants.W_OK)
    const { bavail, bsize } = await look(folder)
    return { freeBytes: bavail * bsize, problem: problemOf(folder, bavail * bsize) }
  } catch {
    return { freeBytes: null, problem: null }
  }
}

const problemOf = (folder: string, freeBytes: number): string | null =>
  freeBytes < LOW_BYTES ? `The disk that holds ${folder} has only ${Math.floor(freeBytes / MB)} MB left.` : null
