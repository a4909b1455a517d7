import type { Dispatcher } from 'undici'

/** A response’s status, and its headers by lower-case name. Repeated headers are joined. */
interface ResponseHead {
  status: number
  headers: Record<string, string>
}

/** One request that is in progress. Call `head` and then `body`, each once. */
export interface SentRequest {
  head(): Promise<ResponseHead>
  /** Resolves with the body, or with undefined as soon as it exceeds `maxBytes`. */
  body(maxBytes: number): Promise<Buffer | undefined>
  /** Rejects the pending call at once, even while connecting, and releases the socket. It does nothing once the response is complete. */
  abort(): void
}

/** One instance is shared, because creating an `Error` captures a stack trace. */
const ABORTED = new Error('The request was aborted.')

/**
 * Sends one request through undici’s `dispatch`. Its `request` would add a stream, an abort signal and an async resource, which together
 * cost more CPU time than a small exchange itself.
 */
export function sendRequest(agent: Dispatcher, options: Dispatcher.DispatchOptions): SentRequest {
  const chunks: Buffer[] = []
  let size = 0
  let head: ResponseHead | undefined
  let isComplete = false
  let failure: Error | undefined
  let controller: Dispatcher.DispatchController | undefined
  /** Settles the pending call of `head` or `body` if it can. */
  let notify = () => {}

  function abort() {
    if (isComplete || failure) return
    failure = ABORTED
    controller?.abort(ABORTED)
    notify()
  }

  agent.dispatch(options, {
    onRequestStart(started) {
      controller = started
      if (failure) started.abort(failure)
    },
    onResponseStart(_, status, headers) {
      // Informational responses, such as 103 Early Hints, precede the final one.
      if (status < 200) return
      head = { status, headers: flatten(headers) }
      notify()
    },
    onResponseData(_, chunk) {
      chunks.push(chunk)
      size += chunk.length
      notify()
    },
    onResponseEnd() {
      isComplete = true
      notify()
    },
    onResponseError(_, error) {
      failure ??= error
      notify()
    },
  })

  return {
    abort,
    head: () =>
      new Promise((resolve, reject) => {
        notify = () => {
          if (head) resolve(head)
          else if (failure) reject(failure)
        }
        notify()
      }),
    body: (maxBytes) =>
      new Promise((resolve, reject) => {
        notify = () => {
          if (size > maxBytes) resolve(undefined)
          else if (failure) reject(failure)
          else if (isComplete) resolve(Buffer.concat(chunks, size))
        }
        notify()
      }),
  }
}

function flatten(headers: Readonly<Record<string, string | string[] | undefined>>): Record<string, string> {
  const flat: Record<string, string> = {}
  for (const [name, value] of Object.entries(headers))
    if (value !== undefined) flat[name.toLowerCase()] = Array.isArray(value) ? value.join(', ') : value
  return flat
}
