import { open, rename, stat } from 'node:fs/promises'

const LIMIT_BYTES = 10_000_000
const RETRY_MS = 2_000
const KEPT_LINES = 10_000

const WHY = new Map([
  ['ENOSPC', 'the disk is full'],
  ['EDQUOT', 'the disk quota is used up'],
  ['EROFS', 'the disk is read-only'],
  ['EACCES', 'that is not allowed'],
  ['EPERM', 'that is not allowed'],
])

/** Why a file could not be written, in words. @param {unknown} error */
export function whyUnwritten(error) {
  const code = error instanceof Error && 'code' in error ? String(error.code) : ''
  return WHY.get(code) ?? (error instanceof Error ? error.message : String(error))
}

/**
 * A log that no full or read-only disk can stop. While it cannot be written the newest lines wait in memory; once it can, it goes on, and says how
 * many were lost. A file that has grown too large becomes `….1`.
 * @param {string} file
 * @param {{ say?: ((line: string) => void) | undefined, limitBytes?: number, retryMs?: number, keptLines?: number }} [options]
 */
export function openLogFile(file, { say, limitBytes = LIMIT_BYTES, retryMs = RETRY_MS, keptLines = KEPT_LINES } = {}) {
  /** @type {string[]} */
  let waiting = []
  /** Lines that found no room in memory: since the last that was written, and since writing failed. */
  let lost = 0
  let lostInAll = 0
  /** What a full disk cut off what was written last. */
  let rest = Buffer.alloc(0)
  let isFailing = false
  /** @type {Promise<void> | undefined} */
  let writing
  /** @type {NodeJS.Timeout | undefined} */
  let retry

  async function makeRoom() {
    const size = await stat(file).then(
      (found) => (found.isFile() ? found.size : 0),
      () => 0,
    )
    // Where it cannot be renamed it can still be written.
    if (size > limitBytes) await rename(file, `${file}.1`).catch(() => {})
  }

  /** Writes what waits, down to the byte at which the disk is full. */
  async function append() {
    await makeRoom()
    const handle = await open(file, 'a', 0o600)
    try {
      while (rest.length > 0 || waiting.length > 0) {
        if (rest.length === 0) {
          const gap = lost === 0 ? [] : [`… ${lost} lines were lost here: this file could not be written.`]
          rest = Buffer.from(`${[...gap, ...waiting].join('\n')}\n`)
          waiting = []
          lost = 0
        }
        rest = rest.subarray((await handle.write(rest)).bytesWritten)
      }
    } finally {
      await handle.close()
    }
  }

  async function flush() {
    clearTimeout(retry)
    try {
      await append()
      if (isFailing) say?.(`its log is written again; ${lostInAll === 0 ? 'no line was' : `${lostInAll} lines were`} lost`)
      isFailing = false
      lostInAll = 0
    } catch (error) {
      if (!isFailing) say?.(`its log ${file} cannot be written: ${whyUnwritten(error)}. Everything goes on, and so will the log`)
      isFailing = true
      retry = setTimeout(start, retryMs)
      retry.unref()
    }
  }

  function start() {
    writing ??= flush().finally(() => {
      writing = undefined
      if (!isFailing && waiting.length > 0) start()
    })
    return writing
  }

  return {
    /** @param {string} line */
    write(line) {
      waiting.push(line)
      if (waiting.length > keptLines) {
        waiting.shift()
        lost += 1
        lostInAll += 1
      }
      if (!isFailing) void start()
    },
    /** Done once all is written, or cannot be now. */
    async end() {
      do await start()
      while (!isFailing && waiting.length > 0)
    },
  }
}
