import type { MemberTask, Workers } from '../../interfaces'
import { createThreadChooser } from './choose-thread'
import { Thread, type ThreadOptions } from './thread'

/** Options of the thread pool in which workers run. */
export interface WorkerThreadsOptions extends ThreadOptions {
  threads: number
  /** Whether observing a task may compute for long. Its members are then spread over the threads, because each has a time limit. */
  isCpuBound?(task: MemberTask): boolean
}

/** `Workers` backed by a thread pool, with methods that address every thread. */
export interface ThreadedWorkers extends Workers {
  /** Calls `method` with new settings on every thread. Threads that are restarted later start with these settings too. */
  configureAll(method: string, settings: object): Promise<void>
  /** Calls `method` on every thread and returns the results. */
  callAll<Result>(method: string): Promise<Result[]>
  /** The time that a thread’s event loop has been busy since the thread started, averaged over all threads, in ms. */
  activeMs(): number
}

/** Runs workers in a pool of threads. */
export function createWorkers(options: WorkerThreadsOptions): ThreadedWorkers {
  const threads = Array.from({ length: options.threads }, () => new Thread(options))
  const chooseThread = createThreadChooser(threads)
  type Method = Exclude<keyof Workers, 'stop'>
  const callOn = <Result>(thread: Thread, method: Method, args: unknown[]) => thread.call(method, args) as Promise<Result>
  const dispatch = <Result>(method: Method, argument: unknown) => callOn<Result>(chooseThread(), method, [argument])
  return {
    addresses: (indexes) => dispatch('addresses', indexes),
    publicKeys: (indexes) => dispatch('publicKeys', indexes),
    signExtrinsic: (task) => dispatch('signExtrinsic', task),
    observe: (task) => callOn(options.isCpuBound?.(task) ? chooseThread() : chooseThread(task), 'observe', [task]),
    attest: (task, agreement) => callOn(chooseThread(task), 'attest', [task, agreement]),
    perform: (task, effect) => callOn(chooseThread(task), 'perform', [task, effect]),
    signSet: (task) => dispatch('signSet', task),
    attestOutcome: (task, agreement) => callOn(chooseThread(task), 'attestOutcome', [task, agreement]),
    signHandover: (task) => dispatch('signHandover', task),
    async configureAll(method, settings) {
      await Promise.all(threads.map((thread) => thread.configure(method, settings)))
    },
    callAll: <Result>(method: string) => Promise.all(threads.map((thread) => thread.call(method, []) as Promise<Result>)),
    activeMs: () => threads.reduce((sum, thread) => sum + thread.activeMs, 0) / threads.length,
    async stop() {
      await Promise.all(threads.map((thread) => thread.stop()))
    },
  }
}
