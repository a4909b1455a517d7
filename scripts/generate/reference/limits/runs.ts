import * as records from '@/bricks/kit/documents/csv-records'
import * as body from '@/bricks/kit/http/body'
import * as jsonJson from '@/bricks/kit/json/json'
import * as receiverReply from '@/bricks/kit/messages/receiver-reply'
import * as decimalText from '@/bricks/kit/numbers/decimal-text'
import * as readAddress from '@/bricks/kit/storage/read-address'
import * as readCar from '@/bricks/kit/storage/read-car'
import * as readDocument from '@/bricks/kit/storage/read-document'
import * as uploadIpfs from '@/bricks/kit/storage/upload-ipfs'
import * as readItems from '@/bricks/list/read-items'
import * as loop from '@/bricks/loop'
import * as sendMail from '@/bricks/notify/send-mail'
import * as safeCalls from '@/bricks/safe-calls/config'
import * as statefulScript from '@/bricks/stateful-script'
import * as content from '@/bricks/storage-write/content'
import * as nodeFailover from '@/engine/adapters/evm/rpc/node-failover'
import * as postRpc from '@/engine/adapters/evm/rpc/post-rpc'
import * as createHttp from '@/engine/adapters/http/create-http'
import * as takeTurns from '@/engine/adapters/http/take-turns'
import * as setupBudget from '@/engine/host/start/chains/setup-budget'
import * as startSettings from '@/engine/host/start/settings'
import * as commonCause from '@/engine/protocol/agree/common-cause'
import * as vote from '@/engine/protocol/observe/vote'
import * as effectLimits from '@/engine/protocol/record/effect-limits'
import * as gas from '@/engine/protocol/settle/gas'
import * as revert from '@/engine/protocol/settle/revert'
import { FEE_LIMIT_FACTOR } from '@/engine/protocol/settle/setup-work'
import * as effectRetry from '@/engine/runtime/coordinator/effects/effect-retry'
import * as funding from '@/engine/runtime/substrate/funding'
import * as agreedRows from '@/engine/workflow/compile/pay-list/agreed-rows'
import * as sandboxLimits from '@/engine/workflow/sandbox/limits'
import * as dueRows from '../../../../engine/protocol/agree/due-rows'
import { bytes, count, duration, type LimitTables } from '../values'

/** The limits of a run. */
export const runLimits: LimitTables = {
  'HTTP and RPC request limits': [
    [
      'HTTP response size',
      bytes(createHttp.DEFAULT_LIMITS.maxBytes),
      '`http_too_large`. A brick’s **Max response size** applies if it is lower. An IPFS gateway wraps the file in an archive, so its response may exceed the limit by one eighth plus 512 KiB',
    ],
    [
      'HTTP request timeout',
      duration(createHttp.DEFAULT_LIMITS.timeoutMs),
      '`http_timeout`. A brick’s **Timeout** applies if it is shorter',
    ],
    ['redirects per HTTP request', count(createHttp.DEFAULT_LIMITS.maxRedirects), '`http_redirect`'],
    [
      'requests per second to one host, from all processes together',
      `\`PHAT_HOST_RATE\`, ${count(startSettings.ENGINE_DEFAULTS.hostRate)} by default`,
      'further requests wait. A request fails with `http_rate_limited_locally` if it would have to wait longer than its timeout',
    ],
    [
      'time that a request waits for its turn at a rate-limited host. A request with a short timeout waits less',
      duration(takeTurns.MAX_QUEUE_MS),
      'the request is sent anyway. It fails if the host has already refused it, or has asked for a longer pause',
    ],
    [
      'pause that a source can ask for with a `Retry-After` header',
      duration(takeTurns.MAX_PAUSE_MS),
      'the pause ends early, and the next request is sent. During a pause, a request that cannot wait for its end fails without being sent',
    ],
    ['gateways that one brick can use to read from IPFS or Arweave', count(readDocument.MAX_GATEWAYS), 'the workflow does not compile'],
    ['blocks of an IPFS file', count(readCar.MAX_BLOCKS), '`content_malformed`'],
    ['length of a CID with its path', count(readAddress.MAX_ADDRESS_LENGTH, 'characters'), '`bad_cid`'],
    ['RPC response size', bytes(postRpc.MAX_BYTES), '`http_too_large`. A brick can have a lower limit'],
    [
      'time for a brick’s RPC request, across all of the chain’s RPC URLs',
      duration(nodeFailover.MAX_TIMEOUT_MS),
      '`http_timeout`. A brick’s **Timeout** applies if it is shorter',
    ],
  ],
  'Data size limits in a run': [
    ['JSON nesting depth', count(jsonJson.MAX_DEPTH, 'levels'), 'the brick fails'],
    ['digits of a decimal', count(decimalText.MAX_DIGITS), 'the brick fails'],
    [
      'size of the value that a worker submits for [agreement](../concepts.md#how-a-run-works)',
      bytes(vote.MAX_VOTE_BYTES),
      'the brick fails',
    ],
    [
      'size of that value in a workflow that pays a list with Safe calls. Columns that nothing reads do not count',
      bytes(agreedRows.MAX_PAY_LIST_VOTE_BYTES),
      'the brick fails',
    ],
    ['items of a Loop', count(loop.MAX_ITEMS), 'the brick fails. The Loop’s **Max items** applies if it is lower'],
    ['items of a List', count(readItems.MAX_ITEMS), 'the brick fails'],
    ['rows of a CSV file', count(records.MAX_ROWS), 'the brick fails'],
    [
      'state that a Stateful script keeps between runs, as JSON',
      count(statefulScript.MAX_STATE_CHARACTERS, 'characters'),
      'the brick fails',
    ],
    ['length of the workers’ error message in the explanation of a run', count(commonCause.MAX_TEXT_LENGTH, 'characters'), 'truncated'],
  ],
  'Script limits': [
    ['script source code', bytes(sandboxLimits.CODE_BYTES), 'the workflow does not compile'],
    ['script gas', count(sandboxLimits.MAX_GAS), 'the brick fails. The brick’s own gas limit applies if it is lower'],
    ['script memory', bytes(sandboxLimits.MEMORY_BYTES), 'the brick fails'],
    ['script input, including the source code', bytes(sandboxLimits.REQUEST_BYTES), 'the brick fails'],
    ['script result', bytes(sandboxLimits.REPLY_BYTES), 'the brick fails'],
  ],
  'Message and upload limits': [
    ['body of an HTTP request', bytes(body.MAX_BYTES), 'the brick fails'],
    ['stored file', bytes(content.MAX_BYTES), 'the brick fails'],
    ['stored file at Pinata or Lighthouse', bytes(uploadIpfs.SMALLEST_CHUNK_BYTES), 'the brick fails'],
    ['length of an HTTP receiver’s response, as shown in a run', count(receiverReply.MAX_DETAIL_LENGTH, 'characters'), 'truncated'],
    [
      'length of a mail server’s response for each recipient, as shown in a run',
      count(sendMail.MAX_REPLY_LENGTH, 'characters'),
      'truncated',
    ],
    [
      'delay between [attempts to send a message](message-delivery.md#retries), if the receiver sends no `Retry-After`',
      duration(effectRetry.MAX_BACKOFF_MS),
      'the delay stops doubling',
    ],
    ['time for which a message is retried after its first failure', duration(effectLimits.EFFECT_RETRY_WINDOW_MS), 'delivery is abandoned'],
    [
      'messages of one deployment that can get the full retry period at the same time',
      count(effectLimits.MAX_RETRYING_EFFECTS),
      `further ones are retried for only ${duration(effectLimits.OVERFLOW_RETRY_WINDOW_MS)}`,
    ],
    [
      'time after a run in which you can use **Send again** for its messages',
      duration(effectLimits.MAX_EFFECT_AGE_MS),
      '409 `effect_expired`',
    ],
  ],
  'Chain limits': [
    ['gas of a transaction', count(gas.MAX_TRANSACTION_GAS), 'Ethereum rejects it (EIP-7825)'],
    ['calls in one report of [Safe calls](../payments.md)', count(safeCalls.MAX_CALLS), 'a list takes several reports'],
    ['reports of one pay list in one run', count(dueRows.MAX_LIST_REPORTS), 'the other items stay open until a later run pays them'],
    ['length of a contract’s revert reason', count(revert.MAX_REASON_LENGTH, 'characters'), 'truncated'],
    [
      'times that a [chain setup](chain-setup.md#setup-spending-limits) may pay gas for the same transaction',
      count(setupBudget.MAX_PAID_ATTEMPTS),
      'the setup stops',
    ],
    ['total fees of a chain setup', count(FEE_LIMIT_FACTOR, 'times the funds that the setup asked for'), 'the setup stops'],
    [
      'updates of a deployment on a [Substrate chain](substrate-accounts.md#how-the-chain-enforces-the-quorum)',
      'one per finalized block',
      'further runs wait. A run fails with `delivery_overtaken` if a newer run is written first, or if it gives way to a newer run because it is about to expire',
    ],
    [
      'top-ups that the relayer sends to an operator’s Substrate account, beyond what the account has spent on fees',
      count(funding.MAX_UNSPENT_TOP_UPS, 'a day'),
      '`member_unfunded`',
    ],
  ],
}
