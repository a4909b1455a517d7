import { spawn } from 'node:child_process'
import readline from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { openLogFile } from './log-file.mjs'
import { asJson, inWords } from './log-format.mjs'
import { busyMs, stopGroup } from './processes.mjs'
import { watchProgress } from './watchdog.mjs'

const LAST_LINES = 12

/**
 * @typedef {object} Command
 * @property {string} name
 * @property {string} file the program
 * @property {string[]} args
 * @property {Record<string, string | undefined>} env
 * @property {string} cwd
 * @property {string} log where all its output goes
 * @property {boolean} [isStructured] its log is lines of JSON
 * @property {(line: string) => void} [echo] also gets each line
 * @property {((line: string) => void) | undefined} [say] hears when the log cannot be written
 */

/** Starts a program in a process group of its own, so that Ctrl-C reaches the supervisor alone, which stops parts in order. @param {Command} command */
export function startChild({ name, file, args, env, cwd, log, echo, say, isStructured = false }) {
  const sink = openLogFile(log, { say })
  const child = spawn(file, args, {
    cwd,
    env: isStructured ? { ...env, PHAT_LOG_FORMAT: 'json' } : env,
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
    windowsHide: true,
  })
  let lines = 0
  /** @type {string[]} */
  const lastLines = []
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('error', () => {})
    readline.createInterface({ input: stream }).on('line', (line) => {
      lines += 1
      if (line.trim() === '') return
      const words = inWords(line)
      if (words !== undefined) lastLines.push(words)
      if (lastLines.length > LAST_LINES) lastLines.shift()
      const kept = isStructured ? asJson(line, stream === child.stderr ? 'warn' : 'notice') : line
      sink.write(kept)
      echo?.(kept)
    })
  }
  /** @type {string | undefined} */
  let ending
  const exited = /** @type {Promise<string>} */ (
    new Promise((resolve) => {
      const end = (/** @type {string} */ how) => {
        ending ??= how
        void sink.end().then(() => resolve(how))
      }
      child.once('error', (error) => end(error.message))
      child.once('close', (code, signal) => end(signal ?? `exit code ${code}`))
    })
  )
  return {
    name,
    log,
    pid: child.pid,
    exited,
    ended: () => ending,
    /** What it said last, for an error message: its log may be on a full disk. */
    lastWords: () => lastLines.join('\n').trimEnd(),
    /** What shows that it works: lines of its log, and processor time. */
    done: () => ({ lines, busyMs: child.pid === undefined ? undefined : busyMs(child.pid) }),
    stop: async () => {
      if (child.pid !== undefined) await stopGroup(child.pid)
    },
  }
}

/** @typedef {ReturnType<typeof startChild>} Child */

/** A program that lives and does nothing. */
export class Stuck extends Error {}

/**
 * @typedef {object} Patience
 * @property {(line: string) => void} [say] hears of a long wait
 * @property {number} [timeoutMs] how long it may stand still
 */

/**
 * Waits for a program, for as long as it works.
 * @template T @param {Child} child @param {() => Promise<T | undefined>} look undefined while there is more to wait for
 * @param {Patience} [patience] @returns {Promise<T>} @throws {Stuck} when it stands still; it is ended then, and whatever `look` throws
 */
async function whileWorking(child, look, { say, timeoutMs } = {}) {
  const progress = watchProgress(child.done, { say: (how) => say?.(`${how}; its log: ${child.log}`), timeoutMs })
  try {
    for (let pauseMs = 50; ; pauseMs = Math.min(pauseMs * 1.2, 500)) {
      const found = await look()
      if (found !== undefined) return found
      const idle = progress.look()
      if (idle !== undefined) throw new Stuck(`${child.name} is stuck: ${idle}. Its log ${child.log} ends with:\n${child.lastWords()}`)
      await Promise.race([sleep(pauseMs), child.exited])
    }
  } catch (error) {
    await child.stop()
    throw error
  }
}

/**
 * Waits until the probe says yes, however long the child works on it.
 * @param {Child} child @param {() => Promise<boolean>} probe @param {Patience} [patience]
 * @throws when the child ends first; {Stuck} when it stands still
 */
export async function untilReady(child, probe, patience) {
  await whileWorking(
    child,
    async () => {
      if (child.ended() !== undefined)
        throw new Error(`${child.name} ended while starting (${child.ended()}). Its log ${child.log} ends with:\n${child.lastWords()}`)
      return (await probe().catch(() => false)) || undefined
    },
    patience,
  )
}

/** Waits until the child ends. @param {Child} child @param {Patience} [patience] @returns {Promise<string>} how @throws {Stuck} */
export const untilEnded = (child, patience) => whileWorking(child, async () => child.ended(), patience)
