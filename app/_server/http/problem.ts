import { inspect } from 'node:util'
import { PROBLEM_TYPE, type Problem } from '@/app/_schemas'
import { withBasePath } from '@/app/_ui/base-path'
import { Fault } from '@/bricks/kit'
import { databaseOutageOf } from '@/engine/adapters/prisma/outage'
import { log } from '@/engine/host/telemetry'
import { addRequestFacts, requestFacts } from './request-facts'

/** The HTTP status of each error code. A code that is not listed indicates a bug, and gets 500. */
export const statuses: Readonly<Record<string, number>> = {
  bad_request: 400,
  bad_graph: 400,
  bad_address: 400,
  not_a_graph: 400,
  not_a_job: 400,
  bad_job: 400,
  bad_value: 400,
  not_json: 400,
  newer_format: 400,
  too_many_nodes: 400,
  duplicate_node: 400,
  token_missing: 401,
  token_wrong: 401,
  owner_session_missing: 401,
  wallet_unknown: 401,
  role_missing: 403,
  replies_withheld: 403,
  account_missing: 403,
  member_unknown: 404,
  pass_unknown: 404,
  link_over: 410,
  no_team: 409,
  name_taken: 409,
  wallet_taken: 409,
  last_admin: 409,
  act_altered: 403,
  act_expired: 403,
  act_foreign: 403,
  bad_signature: 403,
  host_refused: 403,
  origin_refused: 403,
  act_unfit: 400,
  approval_needed: 403,
  approval_invalid: 403,
  proposal_unknown: 404,
  proposal_unnecessary: 409,
  proposal_ended: 409,
  too_many_proposals: 409,
  proposal_busy: 429,
  address_unknown: 404,
  workflow_unknown: 404,
  workflow_deleted: 410,
  revision_unknown: 404,
  template_unknown: 404,
  template_shipped: 409,
  not_a_brick_file: 400,
  custom_brick_invalid: 422,
  custom_brick_unknown: 404,
  custom_brick_conflict: 409,
  custom_brick_shipped: 409,
  library_full: 409,
  share_unknown: 404,
  brick_unknown: 404,
  brick_changed: 422,
  state_discarded: 409,
  operator_unknown: 404,
  operator_in_use: 409,
  node_invitation_invalid: 410,
  operators_not_ready: 422,
  deployment_unknown: 404,
  transaction_unknown: 404,
  chain_not_local: 404,
  local_chain_failed: 409,
  samples_missing: 404,
  sample_not_emitted: 409,
  test_safe_unavailable: 409,
  sample_router_missing: 409,
  sample_router_invalid: 409,
  run_unknown: 404,
  document_unknown: 404,
  offence_unknown: 404,
  stale_revision: 409,
  act_replayed: 409,
  stake_short: 409,
  not_running: 409,
  operator_stopped: 409,
  run_under_way: 409,
  run_ended: 409,
  run_on_its_way: 409,
  nothing_missing: 409,
  checklist_changed: 409,
  open_items_changed: 409,
  retry_too_early: 409,
  retry_refused: 409,
  effect_expired: 409,
  effect_superseded: 409,
  settlement_expired: 409,
  run_needs_message: 409,
  model_failed: 422,
  monitor_refused: 422,
  restore_unconfirmed: 401,
  history_unavailable: 422,
  history_source_failed: 422,
  run_needs_chain: 409,
  run_needs_schedule: 409,
  demo_beacon: 422,
  safe_setting_wrong: 422,
  randomness_unsupported: 422,
  no_hook: 404,
  webhook_payload: 400,
  webhook_time: 400,
  webhook_unsigned: 401,
  webhook_signature: 401,
  webhook_expired: 401,
  webhook_secret: 422,
  sender_signs: 409,
  message_too_large: 413,
  message_type: 415,
  too_many_messages: 429,
  too_many_runs: 429,
  backlog_full: 429,
  queue_full: 429,
  no_evidence: 409,
  details_cleared: 410,
  setting_fixed: 409,
  too_large: 413,
  not_json_type: 415,
  does_not_compile: 422,
  past_missing: 422,
  address_unsupported: 422,
  bundle_differs: 422,
  bundle_altered: 422,
  upgrade_needed: 422,
  target_missing: 422,
  target_no_feed: 422,
  target_unfit: 422,
  anchor_missing: 422,
  no_settle: 422,
  trigger_unsupported: 422,
  committee_too_small: 422,
  chain_unknown: 422,
  act_unprintable: 422,
  secret_missing: 422,
  seal_needed: 422,
  seal_unfit: 422,
  alert_channel_missing: 404,
  notify_incomplete: 422,
  publishing_store_missing: 409,
  publishing_store_invalid: 422,
  bad_wallet_key: 422,
  publication_too_large: 422,
  publication_backlog: 409,
  status_page_unknown: 404,
  status_page_no_feed: 422,
  evidence_private: 409,
  status_unavailable: 503,
  secret_host: 422,
  secret_sealed: 409,
  dry_runs_busy: 429,
  recovery_busy: 429,
  job_too_large: 422,
  client_left: 499,
  job_crashed: 500,
  server_busy: 503,
  database_down: 503,
  engine_down: 503,
  time_exceeded: 504,
  not_set_up: 503,
  chain_unreachable: 503,
  node_behind: 503,
  chain_refused: 503,
  chain_id_mismatch: 422,
  finality_tag_unsupported: 422,
  min_tip_above_cap: 422,
  http_refused_address: 422,
  chain_known: 409,
  chain_in_use: 409,
  chain_first: 409,
  chain_fixed: 409,
  entry_missing: 404,
  entry_unsupported: 422,
  metadata_undecodable: 422,
  block_pruned: 503,
  rpc_error: 503,
  chain_not_writable: 422,
  setup_not_stopped: 409,
  chain_without_node: 409,
  transaction_over: 409,
}

const INTERNAL: Problem = {
  type: withBasePath('/docs/errors#internal'),
  title: 'Internal server error',
  status: 500,
  detail: 'The server could not complete this request. Nothing was changed.',
  code: 'internal',
  remedy: 'Try again. If it fails again, report it with the server’s log entry of the same time.',
  retry: false,
}

/** A Fault whose problem document (RFC 9457) has extra fields, such as the current state for a conflict. */
export class Refusal extends Fault {
  constructor(
    code: string,
    message: string,
    remedy: string,
    readonly more: Record<string, unknown> = {},
  ) {
    super(code, message, { remedy, retry: statuses[code] === 503 || statuses[code] === 429 })
  }
}

/** Converts a thrown value to a problem document. An unexpected error is logged, and its details are hidden from the client. */
export function problemOf(error: unknown): Problem {
  const known = databaseOutageOf(error) ?? error
  if (!(known instanceof Fault) || statuses[known.code] === undefined) {
    log('error', 'A request failed.', { ...requestFacts.getStore(), stack: inspect(error) })
    return INTERNAL
  }
  const { code, message, remedy, retry, facts } = known
  return {
    ...(known instanceof Refusal ? known.more : {}),
    type: withBasePath(`/docs/errors#${code}`),
    title: message.split(/(?<=\.)\s/)[0] ?? message,
    status: statuses[code] ?? 500,
    detail: message,
    code,
    ...(facts.causeCode !== undefined && { causeCode: facts.causeCode }),
    remedy,
    retry,
  }
}

/** A response as plain values, which Node’s HTTP server can write without the cost of a `Response` and its stream. */
export interface PlainReply {
  status: number
  headers: Readonly<Record<string, string>>
  body: string
}

export const toResponse = ({ status, headers, body }: PlainReply): Response => new Response(body || null, { status, headers })

/** A problem document as a reply. */
export function problemReply(error: unknown): PlainReply {
  const problem = problemOf(error)
  addRequestFacts({ code: problem.code })
  return {
    status: problem.status,
    headers: { 'content-type': PROBLEM_TYPE, 'cache-control': 'no-store', ...retryAfter(error, problem) },
    body: JSON.stringify(problem),
  }
}

/** A problem document as a response. */
export const problemResponse = (error: unknown): Response => toResponse(problemReply(error))

function retryAfter(error: unknown, { status }: Problem): Record<string, string> {
  const afterMs = error instanceof Fault ? error.retryAfterMs : undefined
  if (afterMs !== undefined) return { 'retry-after': String(Math.max(1, Math.ceil(afterMs / 1000))) }
  return status === 503 ? { 'retry-after': '2' } : {}
}
