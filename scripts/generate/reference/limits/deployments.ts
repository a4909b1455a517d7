import * as listFilter from '@/app/_features/deployments/list/list-filter'
import * as notices from '@/app/_schemas/notices'
import * as operator from '@/app/_schemas/operator'
import * as operators from '@/app/_schemas/operators'
import * as gasSpent from '@/app/_server/deployments/gas-spent'
import * as sourceStatistics from '@/app/_server/deployments/source-statistics'
import * as statistics from '@/app/_server/deployments/statistics'
import * as lanes from '@/app/_server/jobs/lanes'
import * as publications from '@/app/_server/publishing/publications'
import * as runSize from '@/app/_server/runs/run-size'
import * as loadEvidence from '@/app/_server/status/load-evidence'
import * as loadStatus from '@/app/_server/status/load-status'
import * as publicIncidents from '@/app/_server/status/public-incidents'
import * as publicReply from '@/app/_server/status/public-reply'
import * as publicRoutes from '@/app/_server/status/public-routes'
import * as recentWrites from '@/app/_server/status/recent-writes'
import * as audit from '@/app/_server/team/audit'
import * as createNodes from '@/engine/adapters/nodes/create-nodes'
import * as nodeQuota from '@/engine/adapters/nodes/node-quota'
import * as protocol from '@/engine/adapters/nodes/protocol'
import * as recordIncidents from '@/engine/adapters/prisma/queries/record-incidents'
import * as packRuns from '@/engine/adapters/prisma/retention/pack-runs'
import * as prunableRuns from '@/engine/adapters/prisma/retention/prunable-runs'
import * as monitorStore from '@/engine/adapters/prisma/stores/monitor-store'
import * as printFindings from '@/engine/cli/terminal/print-findings'
import * as requestLimits from '@/engine/host/node/request-limits'
import * as log from '@/engine/host/telemetry/log'
import * as act from '@/engine/protocol/deploy/act'
import * as alertLoop from '@/engine/runtime/alerts/alert-loop'
import * as alertMessages from '@/engine/runtime/alerts/alert-messages'
import * as alertState from '@/engine/runtime/alerts/alert-state'
import * as retention from '@/engine/runtime/maintenance/retention'
import * as publishLoop from '@/engine/runtime/publishing/publish-loop'
import * as uploadJob from '@/engine/runtime/publishing/upload-job'
import { bytes, constantIn, count, duration, type LimitTables, maxOf, range } from '../values'

/** The limits of deployments and their monitoring. */
export const deploymentLimits: LimitTables = {
  'Deployment limits': [
    ['workers or operators in a committee', count(maxOf(act.committeePolicySchema.shape.n)), '400 `bad_request`'],
    ['targets that one brick can write to', count(maxOf(act.deploymentTermsSchema.shape.targets.valueType)), '400 `bad_request`'],
    ['time for which a signed report stays valid', range(act.deploymentTermsSchema.shape.validityMs, duration), '400 `bad_request`'],
    ['name of an operator', count(maxOf(operators.addOperatorSchema.shape.name), 'ASCII characters'), '400 `bad_request`'],
    [
      'size of the request in which an [operator’s node](glossary.md#committee-and-consensus) polls for tasks',
      bytes(protocol.MAX_POLL_BYTES),
      '`node_message_too_large`',
    ],
    ['size of a task for a node', bytes(protocol.MAX_TASK_BYTES), '`node_message_too_large`'],
    ['size of a node’s answer', bytes(createNodes.BASE_ANSWER_BYTES), '`node_message_too_large`'],
    [
      'additional size allowed for a node’s answer if it includes the responses of sources',
      `${createNodes.ANSWER_BYTES_PER_RESPONSE_BYTE} times the workflow’s size limit for responses. The whole answer can have up to ${bytes(protocol.MAX_ANSWER_BYTES)}`,
      '`node_message_too_large`',
    ],
    [
      'requests per second of one node to one web process',
      `${nodeQuota.REQUESTS_PER_SECOND} on average, and ${nodeQuota.BURST} in a burst. Every ${bytes(nodeQuota.BYTES_PER_TOKEN)} of data counts as another request`,
      '429 `node_rate_limited`. The node retries later',
    ],
    [
      'time that a node may take to answer, in addition to the workflow’s time limit for a run',
      duration(createNodes.ANSWER_SLACK_MS),
      '`worker_silent`',
    ],
    [
      'time that a node may take to accept a deployment, or to sign a change of committee',
      duration(createNodes.ANSWER_SLACK_MS),
      '`worker_silent`',
    ],
    [
      'different owners that can use a node in one day, if the node is open to all owners',
      count(requestLimits.MAX_OWNERS_PER_DAY),
      '`node_request_limit`',
    ],
  ],
  'Deployment list and statistics limits': [
    ['search query in the list of deployments', count(maxOf(operator.usageScopeQuery.shape.search), 'characters'), '400 `bad_request`'],
    [
      'rows on the Deployments page, and deployments that you can pause together',
      count(listFilter.MAX_ROWS),
      'search or filter to reach the others',
    ],
    [
      'deployments whose cards `phat deployments` prints',
      count(printFindings.MAX_LISTED_WITH_CARDS),
      'the others get one line for each finding',
    ],
    ['days of uptime and gas history, including today', count(gasSpent.WINDOW_DAYS), 'older days are not shown'],
    ['runs included in source statistics', count(sourceStatistics.MAX_RUNS), 'older runs are left out'],
    [
      'recent runs that are searched for data for the source statistics',
      count(sourceStatistics.MAX_SEARCHED_RUNS),
      'older runs are left out',
    ],
    ['incidents in a deployment’s statistics', count(statistics.MAX_INCIDENTS), 'older incidents are not shown'],
    ['operators in the Prometheus metrics', count(monitorStore.MAX_OPERATORS), 'those with the fewest deployments are left out'],
    [
      'period that one audit log entry covers when an action is repeated, such as saving a workflow',
      duration(audit.MERGE_WINDOW_MS),
      'a new entry begins',
    ],
    [
      'newest runs of a deployment that are never [compressed](data-retention.md#database-size-and-disk-usage)',
      count(packRuns.UNPACKED_RUNS),
      'older runs can be compressed',
    ],
    ['size of a run that can be compressed', bytes(packRuns.MAX_TEXT_BYTES), 'the run stays uncompressed'],
    [
      'time for which workers keep their own copies of their signatures, to return them again if a run is retried',
      duration(retention.KEEP_SIGNATURES_MS),
      'the copies are deleted. The signatures that are stored with the run remain',
    ],
    [
      'time that `info` and `debug` log lines stay in a buffer, where `kill -9` would lose them',
      duration(log.BATCH_MS),
      'the lines are written',
    ],
  ],
  'Archive limits': [
    ['size of archived evidence', bytes(uploadJob.MAX_DOCUMENT_BYTES), '422 `publication_too_large`, or the upload fails'],
    ['timeout of an upload to the archive', duration(uploadJob.UPLOAD_TIMEOUT_MS), 'the upload is retried'],
    ['attempts of an upload to the archive', count(publishLoop.RETRIES.maxTries), 'the upload fails, and you can restart it'],
    ['delay between attempts of an upload to the archive', duration(publishLoop.RETRIES.maxBackoffMs), 'the delay stops doubling'],
    [
      'uploads to a deployment’s archive that are waiting or have failed',
      count(constantIn('prisma/functions.sql', 'max_backlog')),
      'further runs are not archived, and the API returns 409 `publication_backlog`',
    ],
    [
      'time for which a waiting or failed upload protects its run from [pruning](data-retention.md#how-long-runs-are-kept)',
      duration(prunableRuns.PUBLICATION_HOLD_MS),
      'the run can be pruned',
    ],
    [
      'concurrent uploads per engine. Each owner has at most one of them',
      count(publishLoop.MAX_CONCURRENT_UPLOADS),
      'further uploads wait',
    ],
    [
      'archived [bundles](glossary.md#building-a-workflow) listed for a deployment',
      count(publications.MAX_LISTED_BUNDLES),
      'older ones are not listed',
    ],
  ],
  'Status page limits': [
    ['time that a cache may reuse a status page’s response', duration(publicReply.MAX_AGE_MS), 'the cache must revalidate it'],
    ['time that the server reuses a status page’s content', duration(publicRoutes.STATUS_TTL_MS), 'the content is rebuilt'],
    ['age of a status page’s content', duration(loadStatus.STATUS_LIFETIME_MS), 'the page shows the state as unknown'],
    ['incidents on a status page', count(publicIncidents.MAX_PUBLIC_INCIDENTS), 'older ones are not listed'],
    [
      'recent successful runs that a status page searches for the signatures of a feed’s value',
      count(recentWrites.MAX_SEARCHED_RUNS),
      'the page looks for the signatures in the runs from the time of the value',
    ],
    ['recent runs that wrote a feed and whose evidence a status page serves', count(loadStatus.MAX_PUBLIC_RUNS), '409 `evidence_private`'],
    [
      'size of evidence on a status page',
      `${bytes(loadEvidence.MAX_PUBLIC_EVIDENCE_BYTES)}, of which ${bytes(runSize.LARGE_EVIDENCE_BYTES)} can be recorded responses`,
      '409 `evidence_private`. The page still verifies the signatures',
    ],
    ['concurrent jobs that build evidence for status pages', count(lanes.CONCURRENCY.statusPage), 'the others wait'],
  ],
  'Alert limits': [
    [
      'alert threshold, which is the number of unsuccessful runs in a row that raises an alert',
      `${range(notices.alertThresholdSchema.shape.failures)} runs`,
      '400 `bad_request`',
    ],
    ['length of the cause in an alert', count(alertMessages.MAX_CAUSE_LENGTH, 'characters'), 'truncated'],
    ['length of the remedy in an alert', count(alertMessages.MAX_REMEDY_LENGTH, 'characters'), 'truncated'],
    [
      'simultaneous alerts on one channel',
      count(alertLoop.MAX_MESSAGES),
      'they are combined into one message. Alerts about held values are combined separately',
    ],
    ['lines in a combined alert', count(alertMessages.MAX_DIGEST_LINES), 'the rest are shown as a count'],
    ['line length in a combined alert', count(alertMessages.MAX_DIGEST_LINE_LENGTH, 'characters'), 'truncated'],
    [
      'minimum time between two alerts about the same recurring problem',
      duration(alertState.ALERT_COOLDOWN_MS),
      'a problem that returns sooner is reported when this time has passed, if it still lasts',
    ],
    [
      'attempts to deliver a “Recovered” message',
      count(alertState.RESOLVED_RETRIES.maxTries),
      'the message is dropped. Alerts themselves are retried for as long as the problem lasts',
    ],
    ['ended incidents that are stored for each deployment', count(recordIncidents.MAX_PAST_INCIDENTS), 'the oldest is deleted'],
  ],
}
