import type { Workers } from '../../world'
import { Thread, type ThreadOptions } from './thread'

/** How the workers’ threads are run. */
export interface WorkerThreadsOptions extends ThreadOptions {
  threads: number
}

/** Workers whose threads can all be told something. */
export interface ThreadedWorkers extends Workers {
  /** Calls a method of every thread; those that start later get `settings` instead of what they were to start with. */
  tellAll(method: string, settings: object): Promise<void>
  /** What a method of every thread answers. */
  askAll<Result>(method: string): Promise<Result[]>
  /** For how long a thread has had something to do, on average, ms. */
  activeMs(): number
}

/** Workers in threads of this process; each call goes to the thread with the fewest under way. */
export function createWorkers(options: WorkerThreadsOptions): ThreadedWorkers {
  const threads = Array.from({ length: options.threads }, () => new Thread(options))
  const ask = <Result>(method: Exclude<keyof Workers, 'stop'>, ...args: unknown[]): Promise<Result> => {
    const [first, ...rest] = threads
    if (!first) throw new Error('There must be at least one thread.')
    const idle = rest.reduce((best, thread) => (thread.load < best.load ? thread : best), first)
    return idle.call(method, args) as Promise<Result>
  }
  return {
    addresses: (indexes) => ask('addresses', indexes),
    observe: (task) => ask('observe', task),
    attest: (task, agreement) => ask('attest', task, agreement),
    perform: (task, effect) => ask('perform', task, effect),
    signSet: (task) => ask('signSet', task),
    async tellAll(method, settings) {
      await Promise.all(threads.map((thread) => thread.tell(method, settings)))
    },
    askAll: <Result>(method: string) => Promise.all(threads.map((thread) => thread.call(method, []) as Promise<Result>)),
    activeMs: () => threads.reduce((sum, thread) => sum + thread.activeMs, 0) / threads.length,
    async stop() {
      await Promise.all(threads.map((thread) => thread.stop()))
    },
  }
}
