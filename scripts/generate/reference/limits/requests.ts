import * as outside from '@/app/_schemas/outside'
import * as proposalRoutes from '@/app/_schemas/routes/proposal-routes'
import * as secrets from '@/app/_schemas/secrets'
import * as caller from '@/app/_server/access/caller'
import * as dryRunsLimits from '@/app/_server/dry-runs/limits'
import * as body from '@/app/_server/http/body'
import * as lanes from '@/app/_server/jobs/lanes'
import * as processes from '@/app/_server/jobs/processes'
import * as replySpool from '@/app/_server/jobs/reply-spool'
import * as runJob from '@/app/_server/jobs/run-job'
import * as proposals from '@/app/_server/proposals/link-limit'
import * as documentContent from '@/app/_server/runs/document-content'
import * as documentWrites from '@/app/_server/runs/document-writes'
import * as response from '@/bricks/answer/response'
import * as requestsSettings from '@/bricks/kit/requests/settings'
import * as cbor from '@/bricks/request/cbor'
import * as webhookConfig from '@/bricks/webhook/config'
import * as fetchStored from '@/engine/cli/fetch-stored'
import * as toolResult from '@/engine/cli/mcp/tool-result'
import * as readGraph from '@/engine/cli/read-graph'
import * as startSettings from '@/engine/host/start/settings'
import * as act from '@/engine/protocol/deploy/act'
import * as keyChanges from '@/engine/protocol/deploy/approvers/key-changes'
import * as verifyAct from '@/engine/protocol/deploy/verify-act'
import * as verifySignIn from '@/engine/protocol/deploy/verify-sign-in'
import * as queue from '@/engine/protocol/schedule/queue'
import * as turn from '@/engine/protocol/schedule/turn'
import * as webhookRateLimit from '@/engine/runtime/use-cases/limits/webhook-rate-limit'
import * as propose from '@/engine/runtime/use-cases/proposals/propose'
import { bytes, constantIn, count, duration, type LimitTables, maxOf, range } from '../values'

/** The limits of the API, the command line and what starts a run. */
export const requestLimits: LimitTables = {
  'API limits': [
    ['request body', bytes(body.MAX_BODY_BYTES), '413 `too_large`'],
    ['request body of a dry run in the browser', bytes(outside.MAX_OUTSIDE_BYTES), '413 `too_large`'],
    [
      'source requests that a dry run in the browser can ask the server to make in one batch',
      count(outside.MAX_OUTSIDE_REQUESTS),
      '400 `bad_request`',
    ],
    ['concurrent dry runs per web process', count(dryRunsLimits.MAX_CONCURRENCY), '429 `dry_runs_busy`'],
    [
      'duration of a dry run or another [background job](processes.md#job-processes), including its time in the queue',
      duration(runJob.JOB_TIMEOUT_MS),
      '504 `time_exceeded`',
    ],
    [
      'duration of a dry run through the API, if its bricks’ timeouts need longer',
      duration(dryRunsLimits.MAX_EXTENDED_MS),
      '504 `time_exceeded`. The editor and `phat dry-run` have no such limit',
    ],
    [
      'heap size of a background job',
      count(processes.MAX_HEAP_MB, 'MiB'),
      '422 `job_too_large`. The web app’s own heap limit applies if it is lower',
    ],
    [
      'concurrent background jobs of one kind per web process. Dry runs and status pages have their own limits',
      count(lanes.CONCURRENCY.download),
      'further jobs wait',
    ],
    ['background jobs of one kind that can wait', count(lanes.MAX_QUEUED), '503 `server_busy`'],
    ['total size of the temporary files that hold large API responses', bytes(replySpool.MAX_DISK_BYTES), '503 `server_busy`'],
    [
      'time that a client may pause while it downloads a large API response',
      duration(replySpool.STALL_TIMEOUT_MS),
      'the download is aborted',
    ],
    [
      '[stored documents](storage-and-archives.md#store-a-document) that one web process downloads at once to check them',
      count(documentContent.MAX_CONCURRENT_READS),
      '503 `server_busy`',
    ],
    [
      'time that a gateway may take to return a stored document when the app checks it',
      duration(documentContent.TIMEOUT_MS),
      'the app shows that it could not read the document back',
    ],
    [
      'on-chain writes that the app checks against one stored document',
      count(documentWrites.MAX_CHECKED_WRITES),
      'further writes are shown as not checked',
    ],
    [
      'time for which an owner’s signed action, such as a deploy or a pause, can be valid',
      duration(verifyAct.MAX_ACT_LIFE_MS),
      '403 `act_expired`',
    ],
    [
      'time for which an action that approvers must also sign can be valid, unless it can start a run',
      duration(verifyAct.maxProposalLifeMs({ action: 'upgrade' })),
      '403 `act_expired`',
    ],
    ['approvers of a deployment', count(act.APPROVER_LIMITS.keys), '400 `bad_request`'],
    ['changes of a deployment’s approvers or owner', count(act.APPROVER_LIMITS.keyChanges), '400 `act_unfit`'],
    [
      'increase of an owner’s nonce since the approvers or the owner of a deployment with approvers last changed. Actions on any deployment increase the nonce',
      count(keyChanges.NONCE_WINDOW),
      '400 `act_unfit` for that deployment, until its owner is replaced',
    ],
    [
      'open proposals of one proposer for one deployment; proposals to replace the owner are counted separately',
      count(propose.MAX_OPEN_PROPOSALS),
      '409 `too_many_proposals`',
    ],
    [
      'withdrawn proposals of one key for one deployment that have not expired',
      count(propose.MAX_WITHDRAWN_PROPOSALS),
      '409 `too_many_proposals`',
    ],
    [
      'reads of one proposal per minute, client address and web process, without sign-in',
      count(proposals.PROPOSAL_REQUESTS_PER_MINUTE.read),
      '429 `proposal_busy`',
    ],
    [
      'approvals sent to one proposal per minute, client address and web process, without sign-in',
      count(proposals.PROPOSAL_REQUESTS_PER_MINUTE.approve),
      '429 `proposal_busy`',
    ],
    [
      'challenges to one proposal’s nodes per minute, client address and web process, without sign-in',
      count(proposals.PROPOSAL_REQUESTS_PER_MINUTE.challenge),
      '429 `proposal_busy`',
    ],
    [
      'reads, approvals or challenges for one proposal per minute and web process, from all client addresses together, without sign-in',
      `${proposals.MAX_BUSY_CLIENTS} times the limit for one address`,
      '429 `proposal_busy`',
    ],
    ['request body of an approval', bytes(proposalRoutes.MAX_APPROVAL_BYTES), '413 `too_large`'],
    ['time for which an owner can stay signed in with a wallet', duration(verifySignIn.MAX_SIGN_IN_MS), '403 `act_expired` at sign-in'],
    ['read-only links that one browser remembers', count(caller.MAX_LINKS), 'the oldest is removed'],
    ['length of a secret', `${range(secrets.secretValueSchema)} characters; above 4,096 only for PEM text`, '400 `bad_request`'],
  ],
  'Command-line limits': [
    ['input file or standard input, such as evidence', bytes(readGraph.MAX_FILE_BYTES), '`file_too_large`, exit code 3'],
    ['file that `phat verify` fetches from IPFS or Arweave', bytes(fetchStored.MAX_FETCHED_BYTES), '`http_too_large`, exit code 3'],
    ['length of a value that `phat mcp` returns from a dry run', count(toolResult.MAX_VALUE_CHARS, 'characters'), 'truncated'],
  ],
  'Trigger and webhook limits': [
    [
      'webhook body',
      `${bytes(webhookConfig.webhookConfig.shape.maxBytes.parse(undefined))} by default, up to ${bytes(maxOf(webhookConfig.webhookConfig.shape.maxBytes))}`,
      '413 `message_too_large`',
    ],
    [
      'valid webhook messages per minute, per deployment',
      `${count(webhookConfig.webhookConfig.shape.perMinute.parse(undefined))} by default, up to ${count(maxOf(webhookConfig.webhookConfig.shape.perMinute))}`,
      '429 `too_many_messages`',
    ],
    [
      '[invalid webhook requests](api.md#webhook-rate-limits) per minute, per deployment and web process',
      `up to ${count(webhookRateLimit.REQUESTS_PER_RUN)} times the trigger’s rate limit`,
      `429 \`too_many_messages\`; verifying further invalid requests may take up to ${count(webhookRateLimit.FLOOD_CPU_SHARE * 100)} % of the process’s time; valid messages are still accepted`,
    ],
    [
      'webhook and manual runs per minute, per deployment',
      `\`PHAT_DEPLOYMENT_RUNS\`, ${count(startSettings.ENGINE_DEFAULTS.deploymentRuns)} by default`,
      '429 `too_many_runs`',
    ],
    [
      'webhook and manual runs per minute, per owner',
      `\`PHAT_OWNER_RUNS\`, ${count(startSettings.ENGINE_DEFAULTS.ownerRuns)} by default`,
      '429 `too_many_runs`',
    ],
    [
      '[runs that can wait](api.md#backlog-limit) before new webhooks and manual runs are rejected',
      `\`PHAT_MAX_BACKLOG\`, ${count(startSettings.ENGINE_DEFAULTS.maxBacklog)} by default`,
      '429 `backlog_full`. A deployment with few waiting runs can start more until the backlog is twice the limit',
    ],
    [
      'messages or chain events in a deployment’s [queue](open-items.md#queue)',
      count(queue.MAX_QUEUE_LENGTH),
      'a message gets 429 `queue_full`. A chain trigger stops reading new blocks until the queue has room',
    ],
    [
      'concurrent scheduled runs',
      `\`PHAT_RUNS_AT_ONCE\`, ${count(startSettings.ENGINE_DEFAULTS.runsAtOnce)} by default`,
      'further runs wait. A run is skipped if it is still waiting when its deployment is due again',
    ],
    [
      'missed scheduled runs that are started late, if the trigger’s **After downtime** setting is `all`',
      count(turn.MAX_CATCH_UP_RUNS),
      'older ones are skipped',
    ],
  ],
  'Limits of contract requests': [
    ['consumer contracts whose requests one trigger accepts', count(requestsSettings.MAX_CONSUMERS), 'the workflow does not compile'],
    [
      'size of the data in a request to a [router contract](glossary.md#on-the-chain)',
      bytes(constantIn('engine/contracts/src/Requests.sol', 'MAX_REQUEST_BYTES')),
      'the request reverts',
    ],
    [
      'size of the CBOR data that a workflow decodes from a request',
      bytes(cbor.MAX_REQUEST_BYTES),
      'a Functions consumer receives an error, and an Any API consumer receives no answer',
    ],
    [
      'size of the response to a contract’s request',
      bytes(response.MAX_RESPONSE_BYTES),
      'a Functions consumer receives an error, and an Any API consumer receives no answer',
    ],
    [
      'callback gas of a Functions or VRF request',
      count(constantIn('engine/contracts/src/Requests.sol', 'MAX_CALLBACK_GAS')),
      'the request reverts',
    ],
    ['random words per request', count(constantIn('engine/contracts/src/Randomness.sol', 'MAX_WORDS')), 'the request reverts'],
    [
      'confirmations of a VRF request',
      count(constantIn('engine/contracts/src/Randomness.sol', 'MAX_CONFIRMATIONS')),
      'the request reverts',
    ],
  ],
}
