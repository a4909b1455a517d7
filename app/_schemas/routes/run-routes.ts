import * as allow from '../access'
import { documentContentSchema, documentWritesSchema } from '../documents'
import { pinnedRunSchema } from '../retention'
import { defineRoute, defineStream } from '../route'
import * as runs from '../runs'

/** Reading and controlling runs. */
export const runRoutes = {
  listRuns: defineRoute('GET', 'runs', {
    tag: 'Runs',
    summary: 'Lists runs, newest first.',
    query: runs.runListQuery,
    reply: runs.runListSchema,
    access: {
      ...allow.deployment.guests,
      on: (_, query) => (query.deployment === undefined ? undefined : `deployment:${query.deployment}`),
    },
  }),
  getRun: defineRoute('GET', 'runs/{id}', {
    tag: 'Runs',
    summary: 'Returns a run with everything needed to show and verify it.',
    description:
      'If a failed brick blocked one write or message while another write was delivered, the run is `partly_settled` with that brick’s error. `sighting.protocol` marks a run that answers a request, and `sighting.request` has its id, consumer and round.',
    params: runs.runParams,
    query: runs.runQuery,
    reply: runs.runSchema,
    problems: ['run_unknown', 'server_busy', 'job_too_large'],
    access: allow.run.guests,
  }),
  checkDocumentWrites: defineRoute('GET', 'runs/{id}/documents/{step}/writes', {
    tag: 'Runs',
    summary: 'Lists the writes of a run that contain the CID or hash of a document that it stored, each checked against its chain.',
    params: runs.runEffectParams,
    reply: documentWritesSchema,
    problems: ['document_unknown', 'replies_withheld'],
    access: { ...allow.run.guests, hasReplies: true },
  }),
  checkDocumentContent: defineRoute('GET', 'runs/{id}/documents/{step}/content', {
    tag: 'Runs',
    summary: 'Reads a document that a run stored back through its gateway, and checks it against its id and hash. Returns no content.',
    params: runs.runEffectParams,
    reply: documentContentSchema,
    problems: ['document_unknown', 'replies_withheld', 'server_busy'],
    access: { ...allow.run.guests, hasReplies: true },
  }),
  cancelRun: defineRoute('POST', 'runs/{id}/cancel', {
    tag: 'Runs',
    summary: 'Cancels a run that has not been sent to a chain. Needs the session of its owner.',
    description:
      'The run must be `due`, `observing` or `attesting`. A `settling` run gets 409 `run_on_its_way`, because anyone can submit its signed report.',
    params: runs.runParams,
    reply: runs.controlledRunSchema,
    problems: ['owner_session_missing', 'act_foreign', 'run_unknown', 'run_ended', 'run_on_its_way'],
    access: allow.run.editors,
    audit: { title: 'Cancel run' },
  }),
  pinRun: defineRoute('PUT', 'runs/{id}/pin', {
    tag: 'Runs',
    summary: 'Pins a run, so that its details are never pruned.',
    params: runs.runParams,
    reply: pinnedRunSchema,
    problems: ['run_unknown', 'details_cleared'],
    access: allow.run.editors,
    audit: { title: 'Pin run' },
  }),
  unpinRun: defineRoute('DELETE', 'runs/{id}/pin', {
    tag: 'Runs',
    summary: 'Unpins a run, so that the retention settings apply to it. Needs the session of its owner.',
    params: runs.runParams,
    reply: pinnedRunSchema,
    problems: ['owner_session_missing', 'act_foreign', 'run_unknown', 'details_cleared'],
    access: allow.run.editors,
    audit: { title: 'Unpin run' },
  }),
  resendEffect: defineRoute('POST', 'runs/{id}/effects/{step}/resend', {
    tag: 'Runs',
    summary:
      'Retries a message or upload that the engine has stopped trying to send, with the same idempotency key. Needs the session of the run’s owner.',
    params: runs.runEffectParams,
    reply: runs.controlledRunSchema,
    status: 202,
    problems: [
      'owner_session_missing',
      'act_foreign',
      'run_unknown',
      'nothing_missing',
      'effect_expired',
      'effect_superseded',
      'settlement_expired',
      'operator_stopped',
    ],
    access: allow.run.editors,
    audit: { title: 'Send a message again', describe: ({ params }) => ({ detail: `of brick ${params.step}` }) },
  }),
  resendReports: defineRoute('POST', 'runs/{id}/resend', {
    tag: 'Runs',
    summary:
      'Sends the reports of an ended run again that reverted or did not reach their chain, until they expire. Needs the session of its owner.',
    params: runs.runParams,
    reply: runs.controlledRunSchema,
    status: 202,
    problems: [
      'owner_session_missing',
      'act_foreign',
      'run_unknown',
      'nothing_missing',
      'settlement_expired',
      'retry_refused',
      'operator_stopped',
    ],
    access: allow.run.editors,
    audit: { title: 'Send reports again' },
  }),
} as const

/** A run’s live events and its evidence file. */
export const runStreams = {
  runEvents: defineStream('GET', 'runs/{id}/events', {
    tag: 'Runs',
    summary: 'Streams a run’s events as Server-Sent Events. The id of each is its seq; `Last-Event-ID` or `?after=` resumes the stream.',
    type: 'text/event-stream',
    access: { ...allow.run.guests, hasReplies: true },
    handler: 'streamRun',
  }),
  runEvidence: defineStream('GET', 'runs/{id}/evidence', {
    tag: 'Runs',
    summary: 'Downloads a run’s evidence, which is all that a replay needs. Its format is phat.evidence/8.',
    type: 'application/json',
    access: { ...allow.run.guests, hasReplies: true },
    handler: 'downloadEvidence',
  }),
} as const
