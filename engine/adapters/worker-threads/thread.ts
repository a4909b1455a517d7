import { Worker } from 'node:worker_threads'
import { Fault } from '../../../bricks/kit'
import { createLender } from './lending'
import type { Answer, Call, Ping } from './messages'

/** How a thread is run. */
export interface ThreadOptions {
  /** The module that it runs, as JavaScript; it calls `serveCalls`. */
  entry: URL
  /** Handed to the thread as `workerData.settings`; must survive a structured clone. */
  settings: unknown
  /** A thread that leaves a call unanswered for longer is ended, whatever it is doing. */
  callTimeoutMs: number
  /** A thread with calls under way is asked this often whether it still answers, and ended when it has not by the next time. */
  pulseMs: number
}

interface Waiting {
  resolve(result: unknown): void
  reject(error: unknown): void
  timer: NodeJS.Timeout
}

const silent = (cause: string): Fault =>
  new Fault('worker_silent', `The worker does not answer: ${cause}.`, {
    remedy: 'The others go on without it; it is asked again.',
    retry: true,
  })

/** One thread and the calls it has not answered; a new one takes the place of one that dies. */
export class Thread {
  #options: ThreadOptions
  readonly #waiting = new Map<number, Waiting>()
  #worker: Promise<Worker>
  /** What the thread has been sent already. */
  #pack = createLender()
  #running: Worker | undefined
  #next = 0
  #stopped = false

  constructor(options: ThreadOptions) {
    this.#options = options
    this.#worker = this.#start()
    this.#worker.catch(() => {})
  }

  /** Calls under way, those that wait for the thread to start among them. */
  load = 0

  /** For how long it has had something to do since it began, ms. */
  get activeMs(): number {
    return this.#running?.performance.eventLoopUtilization().active ?? 0
  }

  async call(method: string, args: unknown[]): Promise<unknown> {
    this.load++
    try {
      return await this.#send(await this.#worker, method, args)
    } finally {
      this.load--
    }
  }

  /** Calls with new settings, which a thread that takes this one’s place starts with. */
  async tell(method: string, settings: object): Promise<void> {
    this.#options = { ...this.#options, settings }
    await this.call(method, [settings])
  }

  #send(worker: Worker, method: string, args: unknown[]): Promise<unknown> {
    const id = this.#next++
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        void worker.terminate()
      }, this.#options.callTimeoutMs)
      this.#waiting.set(id, { resolve, reject, timer })
      worker.postMessage({ id, method, args: this.#pack(args) } satisfies Call)
    })
  }

  async stop(): Promise<void> {
    this.#stopped = true
    await (await this.#worker).terminate()
  }

  #start(): Promise<Worker> {
    const { entry, settings } = this.#options
    this.#pack = createLender()
    const worker = new Worker(entry, { workerData: { settings }, execArgv: [] })
    this.#running = worker
    return new Promise((resolve, reject) => {
      worker.on('message', (answer: Answer) => {
        if ('ready' in answer) resolve(worker)
        else if (!('pong' in answer)) this.#settle(answer)
      })
      this.#watch(worker)
      worker.once('error', (cause) => {
        this.#fail(silent(cause instanceof Error ? cause.message : String(cause)))
        reject(cause)
      })
      worker.once('exit', () => {
        this.#fail(silent('its thread ended'))
        reject(silent('its thread ended'))
        if (!this.#stopped) {
          this.#worker = this.#start()
          this.#worker.catch(() => {})
        }
      })
    })
  }

  /** Ends a thread that is kept busy by something that never ends: no call on it would be answered until its time is over. */
  #watch(worker: Worker) {
    let asked = false
    const timer = setInterval(() => {
      if (asked) void worker.terminate()
      asked = this.#waiting.size > 0
      if (asked) worker.postMessage({ ping: true } satisfies Ping)
    }, this.#options.pulseMs)
    timer.unref()
    worker.on('message', () => {
      asked = false
    })
    worker.once('exit', () => clearInterval(timer))
  }

  #settle(answer: Exclude<Answer, { ready: true } | { pong: true }>) {
    const call = this.#waiting.get(answer.id)
    if (!call) return
    this.#waiting.delete(answer.id)
    clearTimeout(call.timer)
    if ('fault' in answer) {
      const { code, message, remedy, retry } = answer.fault
      call.reject(new Fault(code, message, { remedy, retry }))
    } else call.resolve(answer.result)
  }

  #fail(fault: Fault) {
    for (const { reject, timer } of this.#waiting.values()) {
      clearTimeout(timer)
      reject(fault)
    }
    this.#waiting.clear()
  }
}
