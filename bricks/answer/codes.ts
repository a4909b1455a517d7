import type { CodeEntry } from '../kit'

/** The error codes of the Answer brick, including those that the compiler reports for it. */
export const codes: Record<string, CodeEntry> = {
  answer_missing: {
    title: 'Requests are not answered',
    cause: 'The workflow starts on a contract’s request, but has no Answer brick.',
    remedy: 'Add an Answer brick, and wire the trigger’s “request” output to it.',
  },
  answer_without_request: {
    title: 'There is no request to answer',
    cause: 'The workflow has an Answer brick, but its trigger is neither Request nor Random request.',
    remedy: 'Use the Request or Random request trigger, or replace Answer with a Contract write.',
  },
  several_answers: {
    title: 'A request has several answers',
    cause: 'A contract accepts one answer for each request, and the workflow has more than one Answer brick.',
    remedy: 'Keep one Answer, and join the branches before it with a Merge.',
  },
  answer_protocol: {
    title: 'Answer has another protocol than the trigger',
    cause:
      'The Answer brick and the trigger are set to different protocols. Functions, Any API and VRF requests each need their own kind of answer.',
    remedy: 'Set the protocol of Answer to that of the trigger.',
  },
  request_unwired: {
    title: 'Answer is not wired to the trigger’s request',
    cause: 'The input Request must come directly from the trigger, so that a run answers only the request that started it.',
    remedy: 'Wire the trigger’s “request” to the input Request. It needs no Agree brick.',
  },
  request_rejected: {
    title: 'A request was answered with an error',
    cause:
      'The Chainlink Functions request was malformed or too large, or its JavaScript is not the code that this workflow was built to replace.',
    remedy:
      'The message may give the hash of the request’s JavaScript. If the workflow does the same job as that code, enter the hash under the trigger’s “Source code”.',
  },
  no_response: {
    title: 'The workflow produced no response',
    cause: 'A step before Answer failed or was skipped, so the Functions consumer got an error.',
    remedy: 'Check the run’s steps for the one that gave no value. The consumer has to send a new request.',
  },
  answer_too_large: {
    title: 'The response is too large',
    cause: 'The encoded response has more than 4,096 bytes.',
    remedy: 'Send less data, or store it elsewhere and send its hash.',
  },
}
