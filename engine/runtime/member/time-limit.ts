import { Fault } from '../../../bricks/kit'

/**
 * Extra time that a workflow’s head gets beyond the limit its bricks declare. It covers the longest delays that servers may request across
 * a brick’s retries, and a busy machine.
 */
export const TIME_SLACK_MS = 15_000

/**
 * Rejects if `work` exceeds the time limit that the owner signed, plus `slackMs`. The member then gives no observation rather than a
 * partial one, because a result that depends on timing could not be verified by a replay.
 * @throws {Fault} `time_exceeded`.
 */
export async function withinTime<Result>(limitMs: number, work: Promise<Result>, slackMs = TIME_SLACK_MS): Promise<Result> {
  let timer: NodeJS.Timeout | undefined
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(timeExceeded(limitMs)), limitMs + slackMs)
  })
  try {
    return await Promise.race([work, timeout])
  } finally {
    clearTimeout(timer)
  }
}

const timeExceeded = (limitMs: number): Fault =>
  new Fault('time_exceeded', `The bundle may take ${limitMs} ms a run, and looking took far longer.`, {
    remedy: 'Look at the sources’ times in a dry run: one that hangs needs a shorter “Wait at most”.',
  })
