import type { Clock } from '../../interfaces'

/** Returns the result of `work`, or undefined if it takes longer than `ms`. The work then goes on, and its failure is ignored. */
export function waitAtMost<Result>(clock: Clock, ms: number, work: Promise<Result>): Promise<Result | undefined> {
  const until = Promise.allSettled([work]).then(() => {})
  return Promise.race([work, clock.sleep(ms, { until }).then(() => undefined)])
}

/** Waits for `work` until `signal` is aborted, so that a slow node does not delay a shutdown. It then returns undefined. */
export const untilAborted = <Result>(signal: AbortSignal, work: Promise<Result>): Promise<Result | undefined> =>
  new Promise((resolve, reject) => {
    const giveUp = () => resolve(undefined)
    signal.addEventListener('abort', giveUp)
    work.then(resolve, reject).finally(() => signal.removeEventListener('abort', giveUp))
  })
