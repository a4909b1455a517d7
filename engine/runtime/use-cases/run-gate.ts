import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { PressOutcome, StartOutcome } from '../../world'
import { createMinuteCounts, restOfMinuteMs } from './minute-counts'

/** How many runs a minute messages and owners’ acts may start. Those of schedules are not counted. */
export interface RunLimits {
  perDeployment: number
  perOwner: number
}

/** For whom a run is to start. */
export interface Starter {
  deployment: Hex
  owner: Hex
  /** The trigger’s own limit, where a message starts the run. */
  messagesPerMinute?: number
}

type Outcome = StartOutcome | PressOutcome

/** Keeps one deployment or owner from taking the installation from the others. Counted in this process. */
export interface RunGate {
  /** Why no further run may start in this minute; undefined while one may. */
  refusal(starter: Starter, atMs: number): Fault | undefined
  /** Counts a run while it is started, and takes it back when none was. */
  count<Started extends Outcome>(starter: Starter, atMs: number, start: () => Promise<Started>): Promise<Started>
}

interface Limit {
  key: string
  most: number
  refuse(most: number, retryAfterMs: number): Fault
}

/** Opens the gate; without limits only triggers’ own count. */
export function createRunGate({ perDeployment, perOwner }: RunLimits = { perDeployment: Infinity, perOwner: Infinity }): RunGate {
  const counts = createMinuteCounts()
  const limitsOf = ({ deployment, owner, messagesPerMinute = Infinity }: Starter): Limit[] => [
    { key: `message/${deployment}`, most: messagesPerMinute, refuse: tooManyMessages },
    { key: `deployment/${deployment}`, most: perDeployment, refuse: tooManyRuns('deployment', 'PHAT_DEPLOYMENT_RUNS') },
    { key: `owner/${owner}`, most: perOwner, refuse: tooManyRuns('owner', 'PHAT_OWNER_RUNS') },
  ]
  return {
    refusal(starter, atMs) {
      const reached = limitsOf(starter).find(({ key, most }) => counts.of(key, atMs) >= most)
      return reached?.refuse(reached.most, restOfMinuteMs(atMs))
    },
    async count(starter, atMs, start) {
      const limits = limitsOf(starter)
      for (const { key } of limits) counts.add(key, atMs)
      let outcome: Outcome | undefined
      try {
        const started = await start()
        outcome = started
        return started
      } finally {
        if (outcome !== 'created' && outcome !== 'skipped') for (const { key } of limits) counts.undo(key, atMs)
      }
    },
  }
}

/** The refusal of messages beyond what their trigger takes. */
export const tooManyMessages = (most: number, retryAfterMs: number): Fault =>
  new Fault('too_many_messages', `The deployment takes ${most} messages a minute, and this is one more.`, {
    remedy: 'Send it again in the next minute, or raise the trigger’s limit and deploy again.',
    retry: true,
    retryAfterMs,
  })

const tooManyRuns = (of: 'deployment' | 'owner', variable: string) => (most: number, retryAfterMs: number) =>
  new Fault(
    'too_many_runs',
    `Messages and signed acts have started ${most} runs of this ${of} in this minute, the most that is allowed here.`,
    {
      remedy: `Try again in the next minute. Whoever operates this installation can raise ${variable}.`,
      retry: true,
      retryAfterMs,
    },
  )
