import { documentContentSchema, documentWritesSchema } from '../documents'
import { operations } from '../operations'
import { pinnedRunSchema } from '../retention'
import { defineRoute } from '../route'
import * as runs from '../runs'

/** Runs, to draw and to verify. */
export const runRoutes = {
  listRuns: defineRoute({
    ...operations.listRuns,
    tag: 'Runs',
    summary: 'Lists runs, newest first.',
    query: runs.runListQuery,
    reply: runs.runListSchema,
  }),
  getRun: defineRoute({
    ...operations.getRun,
    tag: 'Runs',
    summary: 'Returns a run with everything needed to show and verify it.',
    params: runs.runParams,
    query: runs.runQuery,
    reply: runs.runSchema,
    problems: ['run_unknown', 'server_busy', 'job_too_large'],
  }),
  checkDocumentWrites: defineRoute({
    ...operations.checkDocumentWrites,
    tag: 'Runs',
    summary: 'Lists the writes of a run that contain the CID or hash of a document that it stored, each checked against its chain.',
    params: runs.runEffectParams,
    reply: documentWritesSchema,
    problems: ['document_unknown', 'replies_withheld'],
  }),
  checkDocumentContent: defineRoute({
    ...operations.checkDocumentContent,
    tag: 'Runs',
    summary: 'Reads a document that a run stored back through its gateway, and checks it against its id and hash. Returns no content.',
    params: runs.runEffectParams,
    reply: documentContentSchema,
    problems: ['document_unknown', 'replies_withheld', 'server_busy'],
  }),
  cancelRun: defineRoute({
    ...operations.cancelRun,
    tag: 'Runs',
    summary: 'Cancels a run that has not been sent to a chain. Needs the session of its owner.',
    params: runs.runParams,
    reply: runs.controlledRunSchema,
    problems: ['owner_session_missing', 'act_foreign', 'run_unknown', 'run_ended', 'run_on_its_way'],
  }),
  pinRun: defineRoute({
    ...operations.pinRun,
    tag: 'Runs',
    summary: 'Pins a run, so that its details are never pruned.',
    params: runs.runParams,
    reply: pinnedRunSchema,
    problems: ['run_unknown', 'details_cleared'],
  }),
  unpinRun: defineRoute({
    ...operations.unpinRun,
    tag: 'Runs',
    summary: 'Unpins a run, so that the retention settings apply to it. Needs the session of its owner.',
    params: runs.runParams,
    reply: pinnedRunSchema,
    problems: ['owner_session_missing', 'act_foreign', 'run_unknown', 'details_cleared'],
  }),
  resendEffect: defineRoute({
    ...operations.resendEffect,
    tag: 'Runs',
    summary: 'Sends a message or upload again that was given up, with the same idempotency key. Needs the session of the run’s owner.',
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
  }),
  resendReports: defineRoute({
    ...operations.resendReports,
    tag: 'Runs',
    summary:
      'Sends the reports of an ended run again that reverted or did not reach their chain, until they expire. Needs the session of its owner.',
    params: runs.runParams,
    reply: runs.controlledRunSchema,
    status: 202,
    problems: ['owner_session_missing', 'act_foreign', 'run_unknown', 'nothing_missing', 'settlement_expired', 'operator_stopped'],
  }),
} as const
