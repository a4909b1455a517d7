import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

/** The rows of docs/limits.md, each with the file that defines it and the text that precedes its value there. */
const DEFINITIONS: Record<string, [file: string, before: string]> = {
  'request body': ['app/_server/http/body.ts', 'MAX_BODY_BYTES ='],
  'request body of a dry run in the browser': ['app/_schemas/outside.ts', 'MAX_OUTSIDE_BYTES ='],
  'source requests in one such request body': ['app/_schemas/outside.ts', 'MAX_OUTSIDE_REQUESTS ='],
  'concurrent dry runs per web process': ['app/_server/dry-runs/limits.ts', 'MAX_CONCURRENCY ='],
  'duration of a dry run or another [job](scaling.md#job-processes), including queue time': ['app/_server/jobs/run-job.ts', 'TIMEOUT_MS ='],
  'concurrent jobs per queue, except dry runs and status pages': ['app/_server/jobs/lanes.ts', 'download:'],
  'waiting jobs per queue': ['app/_server/jobs/lanes.ts', 'MAX_QUEUED ='],
  'temporary files for large responses': ['app/_server/jobs/reply-spool.ts', 'MAX_DISK_BYTES ='],
  'concurrent read-backs of stored documents per web process': ['app/_server/runs/document-content.ts', 'MAX_CONCURRENT_READS ='],
  'timeout of a read-back’s request to a gateway': ['app/_server/runs/document-content.ts', 'TIMEOUT_MS ='],
  'writes of a stored document that are checked on chain': ['app/_server/runs/document-writes.ts', 'MAX_CHECKED_WRITES ='],
  'lifetime of a signed action': ['engine/protocol/deploy/verify-act.ts', 'MAX_ACT_LIFE_MS ='],
  'lifetime of an owner session': ['engine/protocol/deploy/verify-sign-in.ts', 'MAX_SIGN_IN_MS ='],
  'read-only links in one browser': ['app/_server/access/caller.ts', 'MAX_LINKS ='],
  'input file or standard input, such as evidence': ['engine/cli/read-graph.ts', 'MAX_FILE_BYTES ='],
  'size of a workflow file': ['engine/workflow/graph/graph.ts', 'MAX_GRAPH_BYTES ='],
  'bricks in a workflow': ['engine/workflow/graph/graph.ts', 'MAX_NODES ='],
  'workflow embedded in a share link': ['engine/workflow/graph/share.ts', 'MAX_SHARE_CHARS ='],
  'cases of a [stress test](stress-test.md)': ['engine/analysis/stress/plan-cases.ts', 'MAX_CASES ='],
  'runs of a [rehearsal](rehearsal.md)': ['engine/analysis/rehearse/rehearse.ts', 'REHEARSED_RUNS ='],
  'recorded responses of one rehearsed run': ['engine/analysis/rehearse/rehearse.ts', 'MAX_RECORDING_BYTES ='],
  'time in which a rehearsal starts further runs': ['engine/analysis/rehearse/rehearse.ts', 'REHEARSAL_BUDGET_MS ='],
  'due times of the trigger in a [backtest](backtest.md)': ['engine/analysis/backtest/runs.ts', 'MAX_BACKTEST_RUNS ='],
  'settings in one backtest': ['engine/analysis/backtest/grid.ts', 'MAX_SETTINGS ='],
  'days of [history](history.md)': ['engine/analysis/backtest/history/history.ts', 'MAX_HISTORY_DAYS ='],
  'rows of history': ['engine/analysis/backtest/history/history.ts', 'MAX_HISTORY_ROWS ='],
  'size of a CSV file with history': ['engine/analysis/backtest/history/csv/decode.ts', 'MAX_CSV_BYTES ='],
  'pages of candles for one history': ['engine/analysis/backtest/history/candles/candle-history.ts', 'MAX_CANDLE_REQUESTS ='],
  'wait for an exchange’s `Retry-After`': ['engine/analysis/backtest/history/candles/fetch-page.ts', 'MAX_WAIT_MS ='],
  'runs in one page of agreed values': ['engine/analysis/backtest/history/runs-history.ts', 'MAX_AGREED_VALUES_PER_PAGE ='],
  'size of an imported file': ['engine/importers/job/index.ts', 'MAX_CHARACTERS ='],
  'nesting depth of an imported file': ['engine/importers/job/read-text.ts', 'MAX_LEVELS ='],
  'tasks of a job': ['engine/importers/job/plan/parts.ts', 'MAX_TASKS ='],
  'variables of a job': ['engine/importers/job/chainlink/read-tasks.ts', 'MAX_VARIABLES ='],
  'nodes of a flow': ['engine/importers/job/flow/draft-flow.ts', 'MAX_NODES ='],
  'wires of a flow': ['engine/importers/job/flow/draft-flow.ts', 'MAX_WIRES ='],
  'settings of a flow': ['engine/importers/job/flow/draft-flow.ts', 'MAX_SETTINGS_CHARACTERS ='],
  'webhook body': ['bricks/webhook/config.ts', 'maxBytes: z.int().min(1).max('],
  'webhook requests per minute': ['bricks/webhook/config.ts', 'perMinute: z.int().min(1).max('],
  'concurrent scheduled runs': ['engine/runtime/scheduler/capacity.ts', 'DEFAULT_MAX_CONCURRENT_RUNS ='],
  'missed runs that a schedule catches up on': ['engine/protocol/schedule/turn.ts', 'MAX_CATCH_UP_RUNS ='],
  'consumers of a trigger': ['bricks/kit/requests/settings.ts', 'MAX_CONSUMERS ='],
  'data that a router accepts in a request': ['engine/contracts/src/Requests.sol', 'MAX_REQUEST_BYTES ='],
  'CBOR that a workflow reads from a request': ['bricks/request/cbor.ts', 'MAX_REQUEST_BYTES ='],
  'size of a response': ['bricks/answer/response.ts', 'MAX_RESPONSE_BYTES ='],
  'callback gas of a Functions or VRF request': ['engine/contracts/src/Requests.sol', 'MAX_CALLBACK_GAS ='],
  'random words per request': ['engine/contracts/src/Randomness.sol', 'MAX_WORDS ='],
  'confirmations of a VRF request': ['engine/contracts/src/Randomness.sol', 'MAX_CONFIRMATIONS ='],
  'HTTP response size': ['engine/adapters/http/create-http.ts', '{ maxBytes:'],
  'HTTP request timeout': ['engine/adapters/http/create-http.ts', ', timeoutMs:'],
  'redirects per HTTP request': ['engine/adapters/http/create-http.ts', ', maxRedirects:'],
  'queue time at a rate-limited host': ['engine/adapters/http/take-turns.ts', 'MAX_QUEUE_MS ='],
  'pause after a source’s `Retry-After`': ['engine/adapters/http/take-turns.ts', 'MAX_PAUSE_MS ='],
  'gateways of one read from IPFS or Arweave': ['bricks/kit/storage/read-document.ts', 'MAX_GATEWAYS ='],
  'blocks of an IPFS file': ['bricks/kit/storage/read-car.ts', 'MAX_BLOCKS ='],
  'length of a CID with its path': ['bricks/kit/storage/read-address.ts', 'MAX_ADDRESS_LENGTH ='],
  'file that `phat verify` fetches from IPFS or Arweave': ['engine/cli/fetch-stored.ts', 'MAX_FETCHED_BYTES ='],
  'RPC response size': ['engine/adapters/evm/rpc/post-rpc.ts', 'MAX_BYTES ='],
  'RPC request timeout': ['engine/adapters/evm/rpc/node-failover.ts', 'MAX_TIMEOUT_MS ='],
  'JSON nesting depth': ['bricks/kit/json/json.ts', 'MAX_DEPTH ='],
  'digits of a decimal': ['bricks/kit/numbers/decimal-text.ts', 'MAX_DIGITS ='],
  'size of a worker’s value for agreement': ['engine/protocol/observe/vote.ts', 'MAX_VOTE_BYTES ='],
  'items of a Loop': ['bricks/loop/index.ts', 'MAX_ITEMS ='],
  'items of a List': ['bricks/list/read-items.ts', 'MAX_ITEMS ='],
  'rows of a CSV file': ['bricks/csv/records.ts', 'MAX_ROWS ='],
  'state of a brick between runs': ['bricks/stateful-script/index.ts', 'MAX_STATE_CHARACTERS ='],
  'script source code': ['engine/workflow/sandbox/limits.ts', 'CODE_BYTES ='],
  'script gas': ['engine/workflow/sandbox/limits.ts', 'MAX_GAS ='],
  'script memory': ['engine/workflow/sandbox/limits.ts', 'MEMORY_BYTES ='],
  'script input': ['engine/workflow/sandbox/limits.ts', 'REQUEST_BYTES ='],
  'script result': ['engine/workflow/sandbox/limits.ts', 'REPLY_BYTES ='],
  'body of an HTTP request': ['bricks/kit/http/body.ts', 'MAX_BYTES ='],
  'stored file': ['bricks/storage-write/content.ts', 'MAX_BYTES ='],
  'stored file at Pinata or Lighthouse': ['bricks/kit/storage/upload-ipfs.ts', 'SMALLEST_CHUNK_BYTES ='],
  'delay between [attempts](messages.md#retries), without `Retry-After`': [
    'engine/runtime/coordinator/effect-retry.ts',
    'MAX_BACKOFF_MS =',
  ],
  'retry window after the first failure': ['engine/protocol/record/effect-limits.ts', 'EFFECT_RETRY_WINDOW_MS ='],
  'messages per deployment that get the full retry window': ['engine/protocol/record/effect-limits.ts', 'MAX_RETRYING_EFFECTS ='],
  'time to use **Send again**, from the run’s observations': ['engine/protocol/record/effect-limits.ts', 'MAX_EFFECT_AGE_MS ='],
  'idle time while downloading a large response': ['app/_server/jobs/reply-spool.ts', 'STALL_TIMEOUT_MS ='],
  'search query in the list of deployments': ['app/_schemas/operator.ts', 'search: z.string().trim().max('],
  'rows on the Deployments page, and deployments that you can pause together': [
    'app/_features/deployments/list/list-filter.ts',
    'MAX_ROWS =',
  ],
  'days of uptime and gas history': ['app/_server/deployments/gas-spent.ts', 'WINDOW_DAYS ='],
  'runs included in source statistics': ['app/_server/deployments/source-statistics.ts', 'MAX_RUNS ='],
  'runs scanned for source statistics': ['app/_server/deployments/source-statistics.ts', 'MAX_SEARCHED_RUNS ='],
  'incidents in a deployment’s statistics': ['app/_server/deployments/statistics.ts', 'MAX_INCIDENTS ='],
  'error text that several workers share, in a run’s reason': ['engine/protocol/agree/common-cause.ts', 'MAX_TEXT_LENGTH ='],
  'quoted response of an HTTP receiver': ['bricks/kit/messages/receiver-reply.ts', 'MAX_DETAIL_LENGTH ='],
  'quoted response of a mail server, per recipient': ['bricks/notify/send-mail.ts', 'MAX_REPLY_LENGTH ='],
  'size of archived evidence': ['engine/runtime/publishing/upload-job.ts', 'MAX_DOCUMENT_BYTES ='],
  'timeout of an upload to the archive': ['engine/runtime/publishing/upload-job.ts', 'UPLOAD_TIMEOUT_MS ='],
  'attempts of an upload to the archive': ['engine/runtime/publishing/publish-loop.ts', 'maxTries:'],
  'delay between attempts of an upload to the archive': ['engine/runtime/publishing/publish-loop.ts', 'maxBackoffMs:'],
  'uploads to a deployment’s archive that are waiting or have failed': ['prisma/functions.sql', 'max_backlog CONSTANT INT :='],
  'time that a queued upload exempts its run from pruning': ['engine/adapters/prisma/retention/prunable-runs.ts', 'PUBLICATION_HOLD_MS ='],
  'concurrent uploads to archives per engine, one per owner': ['engine/runtime/publishing/publish-loop.ts', 'MAX_CONCURRENT_UPLOADS ='],
  'archived bundles listed for a deployment': ['app/_server/publishing/publications.ts', 'MAX_LISTED_BUNDLES ='],
  'time that a cache may reuse a status page’s response': ['app/_server/status/public-reply.ts', 'MAX_AGE_MS ='],
  'time that the server reuses a status page’s content': ['app/_server/status/public-routes.ts', 'STATUS_TTL_MS ='],
  'age of a status page’s content': ['app/_server/status/load-status.ts', 'STATUS_LIFETIME_MS ='],
  'incidents on a status page': ['app/_server/status/public-incidents.ts', 'MAX_PUBLIC_INCIDENTS ='],
  'settled runs that are searched for a value’s signatures': ['app/_server/status/recent-writes.ts', 'MAX_SEARCHED_RUNS ='],
  'runs whose evidence a status page serves': ['app/_server/status/load-status.ts', 'MAX_PUBLIC_RUNS ='],
  'size of evidence on a status page': ['app/_server/status/load-evidence.ts', 'MAX_PUBLIC_EVIDENCE_BYTES ='],
  'concurrent jobs that build evidence for status pages': ['app/_server/jobs/lanes.ts', 'statusPage:'],
  'failure threshold': ['app/_schemas/notices.ts', 'failures: z.int().min(1).max('],
  'cause text in an alert': ['engine/runtime/alerts/alert-messages.ts', 'MAX_CAUSE_LENGTH ='],
  'remedy text in an alert': ['engine/runtime/alerts/alert-messages.ts', 'MAX_REMEDY_LENGTH ='],
  'simultaneous alerts on one channel': ['engine/runtime/alerts/alert-loop.ts', 'MAX_MESSAGES ='],
  'lines in a combined alert': ['engine/runtime/alerts/alert-messages.ts', 'MAX_DIGEST_LINES ='],
  'line length in a combined alert': ['engine/runtime/alerts/alert-messages.ts', 'MAX_DIGEST_LINE_LENGTH ='],
  'cooldown before a recurring problem is reported again': ['engine/runtime/alerts/alert-state.ts', 'ALERT_COOLDOWN_MS ='],
  'attempts to deliver a “Recovered” message': ['engine/runtime/alerts/alert-state.ts', 'maxTries:'],
  'stored incidents per deployment': ['engine/adapters/prisma/queries/record-incidents.ts', 'MAX_PAST_INCIDENTS ='],
  'decoded revert reason': ['engine/protocol/settle/revert.ts', 'MAX_REASON_LENGTH ='],
  'paid attempts per transaction of a [chain setup](chains.md#setup-spending-limits)': [
    'engine/host/start/chains/setup-budget.ts',
    'MAX_PAID_ATTEMPTS =',
  ],
  'total fees of a chain setup': ['engine/host/start/chains/setup-budget.ts', 'FEE_LIMIT_FACTOR ='],
}

/** The code counts in bytes and milliseconds. */
const UNITS: Record<string, number> = { kB: 1e3, MB: 1e6, KiB: 2 ** 10, MiB: 2 ** 20, s: 1e3, min: 6e4, h: 3.6e6, days: 8.64e7 }

/** The last figure in a row’s value. */
function documented(limit: string): number {
  const rows = readFileSync('docs/limits.md', 'utf8').split('\n')
  const value = rows.map((row) => row.split(' | ')).find((cells) => cells[0] === `| ${limit}`)?.[1] ?? ''
  const [, figure = 'none', unit = ''] = [...value.matchAll(/(\d[\d,.]*)(?: (\w+))?/g)].at(-1) ?? []
  return Number(figure.replaceAll(',', '')) * (UNITS[unit] ?? 1)
}

/** Most constants are private to their modules, so the test reads a number, or a product of numbers, from the source text. */
function defined(file: string, before: string): number {
  const products = readFileSync(file, 'utf8').replaceAll('HOUR_MS', '3_600_000').split(before).slice(1)
  const [product = 'none'] = products.flatMap((after) => /^ ?\d[\d_ *]*/.exec(after) ?? [])
  return product.split('*').reduce((result, factor) => result * Number(factor.replaceAll('_', '')), 1)
}

test.each(Object.entries(DEFINITIONS))('the manual has the limit “%s” as the code defines it', (limit, [file, before]) => {
  expect(documented(limit)).toBeGreaterThan(0)
  expect(documented(limit)).toBe(defined(file, before))
})
