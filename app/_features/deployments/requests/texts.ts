import type { ConsumerRequest } from '@/app/_schemas'
import type { Tone } from '@/app/_ui/display/badge'

/** Texts of a deployment’s requests and their contract. */
export const requestTexts = {
  title: 'Requests',
  failed: 'The requests did not load',
  protocols: {
    functions: {
      name: 'Chainlink Functions',
      contract: 'Router',
      setup: 'Pass the router’s address to your consumer’s constructor. Then add the consumer to the trigger, and deploy an upgrade.',
      manual: '/docs/chainlink#migrate-your-functions-consumer',
    },
    'any-api': {
      name: 'Chainlink Any API',
      contract: 'Operator',
      setup: 'The Operator’s owner must add the forwarder to its authorised senders, with setAuthorizedSenders.',
      manual: '/docs/chainlink-services#any-api',
    },
    vrf: {
      name: 'Chainlink VRF v2.5',
      contract: 'Coordinator',
      setup:
        'Call setCoordinator on your consumer with the coordinator’s address while it has no open request, or pass it to the constructor.',
      manual: '/docs/chainlink-services#vrf',
    },
  },
  last: 'Last request',
  waiting: 'Waiting for the first request',
  connect: 'Connect your contract',
  manual: 'Migration guide',
  exists: 'Created',
  absent: 'Not created yet',
  unknown: 'The chain did not respond',
  creating: 'The engine creates the contract at this address while the deployment is running. Until then, requests revert.',
  missing: 'There is no contract at this address. Check the trigger’s chain and address.',
  forwarder: 'Forwarder',
  authorised: 'Authorised',
  unauthorised: 'Not authorised',
  operatorReady: 'Your consumer keeps sending its requests to this Operator.',
  rejects: 'The contract rejects this deployment’s answers.',
  controller: 'Controller',
  nobody: 'nobody',
  consumers: 'Consumers served',
  noConsumers: 'No consumer is served. Add your contract’s address to the trigger’s Consumers, and deploy an upgrade.',
  beacon: 'Beacon',
  demoBeacon: 'Demo beacon, simulated',
  demoWarning: 'Its key is public, so its rounds are predictable.',
  publicWords:
    'Random words are public before they are delivered, and anybody can deliver them. A consumer must take no bets after its request.',
  filter: 'Show requests',
  filters: { all: 'All', open: 'Open', answered: 'Answered', failed: 'Failed', not_served: 'Not served' },
  columns: { state: 'State', request: 'Request', details: 'Details', sent: 'Sent' },
  noneKnown: 'No requests are known',
  noneMatching: 'None of the loaded requests is in this state.',
  older: 'Older requests',
  from: 'from',
  block: (number: string) => `block ${number}`,
  run: (number: number) => `Run ${number}`,
  closedBy: 'Transaction',
  chainDown: (message: string) => `The chain cannot be read, so new requests may be missing and some states are unknown. ${message}`,
  partly: (message: string) => `Older logs could not be read. ${message}`,
  scanned: (block: string) => `Before block ${block}, only requests that started a run are listed.`,
  resendUntil: (until: string) => `It can be sent again until ${until}.`,
  expired: 'Its report has expired, so it cannot be sent again.',
  round: (number: string) => `Round ${number}`,
  due: 'is published',
  deliver: 'Deliver it yourself',
  deliverHow: 'Anybody can send this call to the coordinator. Leave enough gas for the consumer’s callback.',
  calldata: 'Calldata',
  calldataOf: (id: string) => `Calldata that answers request ${id}`,
  noRound: 'Its signature has not been fetched yet.',
} as const

/** The badge and the explanation for each reason of a request’s state. With `isFallback`, the run’s message replaces the explanation. */
export const reasonTexts: Record<ConsumerRequest['reason'], { label: string; tone: Tone; text: string; isFallback?: true }> = {
  confirming: { label: 'Open', tone: 'run', text: 'Waiting for confirmations.' },
  awaiting_round: { label: 'Open', tone: 'run', text: 'Waiting for its drand round.' },
  queued: { label: 'Open', tone: 'run', text: 'Queued for a run.' },
  running: { label: 'Open', tone: 'run', text: 'Being answered.' },
  not_running: {
    label: 'Open',
    tone: 'warn',
    text: 'The deployment is not running. It answers this request only if it is resumed with catching up.',
  },
  no_run: {
    label: 'Open',
    tone: 'warn',
    text: 'It has no run and will not be answered. A resume may have skipped it, or its consumer was listed later.',
  },
  by_deployment: { label: 'Answered', tone: 'ok', text: '' },
  by_other: { label: 'Answered', tone: 'ok', text: 'None of the listed runs sent the answer.' },
  error_answer: { label: 'Error sent', tone: 'bad', text: 'The consumer received an error instead of a response.', isFallback: true },
  callback_failed: { label: 'Callback failed', tone: 'bad', text: 'The request is still open.', isFallback: true },
  run_refused: { label: 'Run refused', tone: 'bad', text: 'No answer was sent.' },
  run_skipped: { label: 'Run skipped', tone: 'warn', text: 'No answer was sent.' },
  run_failed: { label: 'Run failed', tone: 'bad', text: 'No answer was delivered.' },
  run_cancelled: { label: 'Run cancelled', tone: 'warn', text: 'No answer was sent.' },
  by_consumer: { label: 'Cancelled', tone: 'idle', text: 'The consumer cancelled it.' },
  reorg: { label: 'Removed', tone: 'idle', text: 'A reorg replaced its block.' },
  underpaid: { label: 'Not served', tone: 'idle', text: 'It pays less than the trigger’s Min payment.' },
  consumer_unlisted: { label: 'Not served', tone: 'idle', text: 'Its sender is not one of the trigger’s consumers.' },
  chain_unavailable: { label: 'Unknown', tone: 'warn', text: 'The chain did not say whether it is still open.' },
  closed_earlier: { label: 'Closed', tone: 'idle', text: 'It was answered or cancelled before the oldest block that was read.' },
}

/** Explains a request’s state, with its run’s message. */
export function explainRequest({ reason, message }: Pick<ConsumerRequest, 'reason' | 'message'>): string {
  const { text, isFallback } = reasonTexts[reason]
  return isFallback ? message || text : `${text} ${message}`.trim()
}
