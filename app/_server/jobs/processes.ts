// Jobs run in child processes and not in worker threads, because a thread that exceeds its heap limit in one large allocation aborts the
// whole process (nodejs/node#47224).
import { type ChildProcess, spawn } from 'node:child_process'
import { getHeapStatistics } from 'node:v8'
import type { Fault } from '@/bricks/kit'
import { jobCrashed, jobTooLarge } from './faults'

export const MAX_HEAP_MB = 2_048
const MAX_IDLE = 4
const IDLE_TIMEOUT_MS = 300_000
/** A process that has grown beyond this is not reused, which returns its memory to the system at once. */
const MAX_REUSED_RSS_BYTES = 400_000_000

// The state is global because in development Next.js loads this module more than once.
const shared: typeof globalThis & { phatIdleJobProcesses?: Map<ChildProcess, NodeJS.Timeout> } = globalThis
shared.phatIdleJobProcesses ??= new Map()
/** The idle processes with their timeouts, the most recently used last. */
const idle = shared.phatIdleJobProcesses

/** V8 derives the web process’s own limit from the machine’s memory and from NODE_OPTIONS, so a small machine lowers this limit too. */
const heapLimitMb = (): number => Math.min(MAX_HEAP_MB, Math.floor(getHeapStatistics().heap_size_limit / 2 ** 20))

/** Returns an idle job process, or starts one. The caller must pass it to `releaseProcess` or kill it. */
export function takeProcess(): ChildProcess {
  const child = [...idle.keys()].at(-1) ?? startProcess()
  removeFromIdle(child)
  child.ref()
  child.channel?.ref()
  return child
}

/** In development a process is never reused, so that each job runs the current sources. */
const reusesProcesses = (): boolean => process.env.NODE_ENV !== 'development'

/** Keeps a process for the next job, or ends it. */
export function releaseProcess(child: ChildProcess, rssBytes: number): void {
  const isReusable = child.connected && rssBytes <= MAX_REUSED_RSS_BYTES && reusesProcesses()
  if (!isReusable || idle.size >= MAX_IDLE) {
    killProcess(child)
    return
  }
  child.unref()
  child.channel?.unref()
  idle.set(child, setTimeout(() => killProcess(child), IDLE_TIMEOUT_MS).unref())
}

/** Ends a process at once, even one that is in the middle of a computation. Jobs write nothing, so this is always safe. */
export function killProcess(child: ChildProcess): void {
  removeFromIdle(child)
  child.kill('SIGKILL')
}

/** Makes sure that a process is idle, so that a job that is expected soon need not wait for one to start. */
export function prestartProcess(): void {
  if (idle.size === 0 && reusesProcesses()) releaseProcess(startProcess(), 0)
}

/** Explains the exit of a process during a job. V8 aborts at its heap limit, which Windows reports as exit code 134. */
export function exitFault(code: number | null, signal: NodeJS.Signals | null): Fault {
  if (signal === 'SIGABRT' || code === 134) return jobTooLarge(`it needs more than ${heapLimitMb()} MB of memory`)
  return jobCrashed(signal ? `signal ${signal}` : `exit code ${code}`)
}

function startProcess(): ChildProcess {
  // The supervisor sets the variable. The default serves tests, which run in the clone’s root.
  const program = process.env.PHAT_JOB_PROGRAM ?? 'dist/job.js'
  const child = spawn(process.execPath, [`--max-old-space-size=${heapLimitMb()}`, program], {
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    serialization: 'advanced',
  })
  return child.on('error', () => killProcess(child)).once('exit', () => removeFromIdle(child))
}

function removeFromIdle(child: ChildProcess): void {
  clearTimeout(idle.get(child))
  idle.delete(child)
}
