import { Worker } from 'node:worker_threads'
import { Fault } from '../../../bricks/kit'
import type { OwnSignature } from '../../interfaces'
import { createArgumentPacker } from './argument-cache'
import { batchByTick } from './batch-by-tick'
import type { Call, Ping, Reply, ThreadMessage } from './messages'

/** Options of one worker thread. */
export interface ThreadOptions {
  /** The compiled JavaScript module that the thread runs. The module must call `serveCalls`. */
  entry: URL
  /** Passed to the thread as `workerData.settings`, so it must be structured-cloneable. */
  settings: unknown
  /** The timeout of a call. When it expires, the whole thread is terminated and restarted. */
  callTimeoutMs: number
  /** The heartbeat interval. A thread with pending calls is pinged this often, and is terminated if it stays silent for one interval. */
  heartbeatIntervalMs: number
  /** Called with each signature that the thread reports as its own. */
  onSignature?(made: OwnSignature): void
}

type UnpackedCall = Omit<Call, 'args'> & { args: unknown[] }
/** Queues a call for the next message to a thread that is ready. */
type Enqueue = (call: UnpackedCall) => void

interface StartedWorker {
  worker: Worker
  enqueue: Enqueue
}

interface PendingCall {
  resolve(result: unknown): void
  reject(error: unknown): void
  timer: NodeJS.Timeout
}

const workerSilentFault = (cause: string): Fault =>
  new Fault('worker_silent', `The worker is not responding: ${cause}.`, {
    remedy: 'The other workers continue, and this one is retried.',
    retry: true,
  })

/** One worker thread and its pending calls. When the thread dies, those calls fail with `worker_silent` and a new thread is started. */
export class Thread {
  #options: ThreadOptions
  readonly #waiting = new Map<number, PendingCall>()
  #worker: Promise<StartedWorker>
  #running: Worker | undefined
  #next = 0
  #stopped = false

  constructor(options: ThreadOptions) {
    this.#options = options
    this.#worker = this.#start()
    this.#worker.catch(() => {})
  }

  /** The number of calls in progress, including calls that are waiting for the thread to start. */
  load = 0

  /** The time that the current thread’s event loop has been busy since it started, in ms. */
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

  /** Calls `method` with new settings, and stores them so that a restarted thread starts with them too. */
  async configure(method: string, settings: object): Promise<void> {
    this.#options = { ...this.#options, settings }
    await this.call(method, [settings])
  }

  #send({ worker, enqueue }: StartedWorker, method: string, args: unknown[]): Promise<unknown> {
    // A terminated worker drops messages, so the call would only end at its timeout.
    if (this.#stopped) return Promise.reject(workerSilentFault('its thread was stopped'))
    const id = this.#next++
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        void worker.terminate()
      }, this.#options.callTimeoutMs)
      this.#waiting.set(id, { resolve, reject, timer })
      enqueue({ id, method, args })
    })
  }

  async stop(): Promise<void> {
    this.#stopped = true
    await (await this.#worker).worker.terminate()
  }

  #start(): Promise<StartedWorker> {
    const { entry, settings, onSignature } = this.#options
    const worker = new Worker(entry, { workerData: { settings }, execArgv: [] })
    this.#running = worker
    return new Promise((resolve, reject) => {
      worker.on('message', (message: ThreadMessage) => {
        if (Array.isArray(message)) for (const reply of message) this.#settle(reply)
        else if ('signatures' in message) for (const made of message.signatures) onSignature?.(made)
        else if ('ready' in message) resolve({ worker, enqueue: this.#createQueue(worker) })
      })
      this.#watch(worker)
      worker.once('error', (cause) => {
        this.#fail(workerSilentFault(cause instanceof Error ? cause.message : String(cause)))
        reject(cause)
      })
      worker.once('exit', () => {
        this.#fail(workerSilentFault('its thread ended'))
        reject(workerSilentFault('its thread ended'))
        if (!this.#stopped) {
          this.#worker = this.#start()
          this.#worker.catch(() => {})
        }
      })
    })
  }

  #createQueue(worker: Worker): Enqueue {
    let pack = createArgumentPacker()
    const post = (calls: UnpackedCall[]) => {
      try {
        worker.postMessage(calls.map(({ id, method, args }): Call => ({ id, method, args: pack(args) })))
      } catch (error) {
        // The thread has received none of these values, and an argument that cannot be cloned must fail only its own call.
        pack = createArgumentPacker()
        for (const call of calls) {
          if (calls.length > 1) post([call])
          else this.#settle({ id: call.id, fault: Fault.from(error).toJSON() })
        }
      }
    }
    return batchByTick(post)
  }

  /** Heartbeat watchdog: terminates a thread whose event loop is blocked, so that its calls fail without waiting for their timeout. */
  #watch(worker: Worker) {
    let isAwaitingPong = false
    const timer = setInterval(() => {
      if (isAwaitingPong) void worker.terminate()
      isAwaitingPong = this.#waiting.size > 0
      if (isAwaitingPong) worker.postMessage({ ping: true } satisfies Ping)
    }, this.#options.heartbeatIntervalMs)
    timer.unref()
    worker.on('message', () => {
      isAwaitingPong = false
    })
    worker.once('exit', () => clearInterval(timer))
  }

  #settle(response: Reply) {
    const call = this.#waiting.get(response.id)
    if (!call) return
    this.#waiting.delete(response.id)
    clearTimeout(call.timer)
    if ('fault' in response) {
      const { code, message, remedy, retry } = response.fault
      call.reject(new Fault(code, message, { remedy, retry }))
    } else call.resolve(response.result)
  }

  #fail(fault: Fault) {
    for (const { reject, timer } of this.#waiting.values()) {
      clearTimeout(timer)
      reject(fault)
    }
    this.#waiting.clear()
  }
}
