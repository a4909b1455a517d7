import { randomUUID } from 'node:crypto'
import { type FileHandle, open, unlink } from 'node:fs/promises'
import os from 'node:os'
import { Fault } from '@/bricks/kit'
import { serverBusy } from './faults'

const MAX_MEMORY_BYTES = 1_048_576
/** The limit for all spool files together. */
export const MAX_DISK_BYTES = 2_000_000_000
const READ_BYTES = 262_144
export const STALL_TIMEOUT_MS = 300_000

// The state is global because in development Next.js loads this module more than once.
const shared: typeof globalThis & { phatSpooled?: { bytes: number } } = globalThis
shared.phatSpooled ??= { bytes: 0 }
const onDisk = shared.phatSpooled

/**
 * Holds a reply between the job that writes it and the client that reads it, so that a slow client occupies neither a job process nor
 * memory. A large reply goes to a temporary file.
 */
export class ReplySpool {
  size = 0
  #chunks: Uint8Array[] = []
  #file: Promise<FileHandle> | undefined
  #fileBytes = 0

  /** Appends bytes. Wait for one call before making the next. @throws {Fault} `server_busy` if there is no room on disk. */
  async write(bytes: Uint8Array): Promise<void> {
    this.size += bytes.length
    this.#chunks.push(bytes)
    if (this.size <= MAX_MEMORY_BYTES) return
    const pending = Buffer.concat(this.#chunks.splice(0))
    if (onDisk.bytes + pending.length > MAX_DISK_BYTES)
      throw serverBusy(`Replies that clients have not downloaded yet reached the limit of ${MAX_DISK_BYTES / 1e9} GB.`)
    onDisk.bytes += pending.length
    this.#fileBytes += pending.length
    try {
      this.#file ??= openAnonymousFile()
      await (await this.#file).appendFile(pending)
    } catch (error) {
      throw unwritable(error)
    }
  }

  /** Returns the reply’s body. Its file is closed when the client has read it, has disconnected, or has stalled. */
  async toBody(signal: AbortSignal | undefined): Promise<BodyInit> {
    const file = await this.#file
    if (!file) return Buffer.concat(this.#chunks)
    let position = 0
    let stallTimer: NodeJS.Timeout | undefined
    const close = () => {
      clearTimeout(stallTimer)
      return this.discard()
    }
    signal?.addEventListener('abort', close, { once: true })
    return new ReadableStream<Uint8Array>({
      start(controller) {
        stallTimer = setTimeout(() => {
          controller.error(new Error(`The client read nothing for ${STALL_TIMEOUT_MS / 1000} s.`))
          void close()
        }, STALL_TIMEOUT_MS).unref()
      },
      pull: async (controller) => {
        stallTimer?.refresh()
        const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(READ_BYTES), 0, READ_BYTES, position)
        position += bytesRead
        if (bytesRead > 0) return controller.enqueue(buffer.subarray(0, bytesRead))
        controller.close()
        await close()
      },
      cancel: close,
    })
  }

  /** Releases the file, if there is one. */
  async discard(): Promise<void> {
    const file = this.#file
    this.#file = undefined
    onDisk.bytes -= this.#fileBytes
    this.#fileBytes = 0
    // A file that could not be opened has already failed its `write`.
    await (await file?.catch(() => undefined))?.close()
  }
}

/** The file is unlinked at once, so that no other process can open it and a crash leaves nothing behind. */
async function openAnonymousFile(): Promise<FileHandle> {
  const name = `${os.tmpdir()}/phat-reply-${randomUUID()}`
  const file = await open(/* turbopackIgnore: true */ name, 'ax+', 0o600)
  await unlink(/* turbopackIgnore: true */ name)
  return file
}

function unwritable(error: unknown): Fault {
  const reason = error instanceof Error && 'code' in error ? String(error.code) : Fault.from(error).code
  return serverBusy(
    `The server cannot write this large reply to its temporary folder (${reason}).`,
    'Free some space in that folder, or set TMPDIR to a writable one.',
  )
}
