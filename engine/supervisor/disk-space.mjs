import { existsSync, readFileSync } from 'node:fs'
import { rm, statfs, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { whyUnwritten } from './log-file.mjs'

// The database takes 16 MB at a time, and ends when there is less.
const NEEDED_BYTES = 32_000_000

/**
 * Why nothing more can be kept in a folder; undefined when there is room. It is tried with a file, for a quota or a read-only disk shows only so.
 * @param {string} folder @returns {Promise<string | undefined>}
 */
async function whyNoRoomIn(folder) {
  const trial = path.join(folder, 'room.new')
  try {
    await writeFile(trial, Buffer.alloc(65_536), { mode: 0o600 })
    const { bavail, bsize } = await statfs(folder)
    if (bavail * bsize < NEEDED_BYTES) return `The disk that holds ${folder} is full.`
  } catch (error) {
    return `Cannot write to ${folder}: ${whyUnwritten(error)}.`
  } finally {
    await rm(trial, { force: true }).catch(() => {})
  }
}

/** The same of a data folder, and of where its database is when that is elsewhere. @param {string} home @returns {Promise<string | undefined>} */
export async function whyNoRoom(home) {
  const record = path.join(home, 'postgres/shelter')
  const shelter = existsSync(record) ? readFileSync(record, 'utf8').trim() : home
  return (await whyNoRoomIn(home)) ?? (shelter === home ? undefined : await whyNoRoomIn(shelter))
}
