import { describeTexts } from '../../../../bricks/kit/confirmed/describe'
import { stepsOf } from '../../../../bricks/kit/confirmed/path'
import { isInFuture, readTimestamp } from '../../../../bricks/kit/time/timestamp'
import type { Findings, OptionalQuestion, SourceChoices, SourceQuestion } from '../choices'
import { nameOf } from '../fields'

/** Conditions that hold while a source is running, as “field=text”. */
const WHILE_RUNNING = /=(?:open|trading|regular|active|online|live)$|(?:open|trading|active)=true$|(?:closed|halted|paused|stale)=false$/i

/**
 * Decides whether a number with a condition is a final result or a live value. `value` and `time` are what the response holds if the
 * condition is ignored. The question blocks only where the guards of a live value would refuse the result.
 */
export function proposeFinal(
  { when, isMet, value, time }: { when: Record<string, string>; isMet: boolean; value: string; time: string | null },
  { final }: SourceChoices,
  nowMs: number,
  { questions, optionalQuestions }: Findings & { optionalQuestions: OptionalQuestion[] },
): boolean {
  if (Object.entries(when).every(([path, text]) => WHILE_RUNNING.test(`${nameOf(stepsOf(path))}=${text}`))) return final ?? false
  const question: SourceQuestion = {
    choice: 'final',
    text: `Is the value final once ${describeTexts(when)}?`,
    options: [
      { label: 'It is a final result', choices: { final: true } },
      { label: 'It keeps changing', choices: { final: false } },
    ],
  }
  const isFinal = final ?? !value.includes('.')
  const timestamp = readTimestamp(time)
  // The price of a bet lies between 0 and 1 until it is decided, and its date is that of the decision.
  const mayBeBet = (!isMet && value.startsWith('0.')) || (timestamp !== undefined && isInFuture(timestamp, nowMs))
  if (final === undefined && !isFinal && mayBeBet) questions.push(question)
  else optionalQuestions.push({ ...question, selected: isFinal ? 0 : 1, isAssumed: final === undefined })
  return isFinal
}
