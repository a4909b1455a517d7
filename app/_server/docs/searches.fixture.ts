const READ_A_FEED = ['contracts#read-a-feed', 'getting-started#read-the-feed-from-solidity']
const DEPLOY = 'getting-started#deploy-it'

/**
 * Model-written searches, listed without sight of the docs, each with the model-labelled pages that answer it.
 * Paths are relative to /docs/, and an anchor names the section that has the answer.
 */
export const searches: Readonly<Record<string, readonly string[]>> = {
  quickstart: ['getting-started'],
  'docker compose': ['docker'],
  'environment variables': ['configuration'],
  'cron schedule': ['bricks/cron'],
  'deviation threshold': ['bricks/deviation'],
  heartbeat: ['bricks/deviation'],
  'http request node': ['bricks/http-fetch'],
  jsonpath: ['bricks/json-select'],
  'median aggregation': ['bricks/median'],
  secrets: ['secrets', 'api#owner-session', 'bricks/http-fetch'],
  'dry run': ['dry-runs', 'getting-started#test-it-with-a-dry-run', 'command-line#dry-run'],
  'connect wallet': [DEPLOY, 'troubleshooting#the-wallet-does-not-connect-or-sign'],
  'sign deployment': [DEPLOY, 'redeploying#deploy-and-redeploy', 'api#signed-actions'],
  quorum: ['concepts#committee-and-quorum', 'glossary#committee-and-consensus'],
  'add worker': ['scaling', 'engines#add-workers', 'trust#real-and-simulated'],
  latestRoundData: READ_A_FEED,
  'consumer contract example': [...READ_A_FEED, 'contracts#receive-a-report'],
  decimals: [
    'bricks/feed-write',
    'bricks/contract-write',
    'chain-trigger-rules#token-amounts',
    'troubleshooting#the-value-is-wrong-by-a-power-of-ten',
  ],
  'stale price': ['bricks/max-age', 'bricks/feed-read', 'contracts#read-a-feed'],
  checkUpkeep: ['keepers#build-a-keeper'],
  'supported chains': ['chain-presets'],
  'gas limit': ['bricks/contract-write', 'gas', 'gas-multiplier'],
  'transaction reverted': ['troubleshooting#the-transaction-reverted', 'reverted-calls#when-a-call-reverts', 'errors#delivery_reverted'],
  'rpc endpoint': ['chains', 'rpc-nodes'],
  'api token': ['accounts#sessions-and-api-tokens', 'api#access'],
  'cli commands': ['command-line'],
  'invite team member': ['team'],
  'roles and permissions': ['roles'],
  'backup restore': ['backup'],
  upgrade: ['upgrading'],
  'prometheus metrics': ['monitoring', 'metrics'],
  'run history': ['getting-started#watch-the-first-run', 'api#follow-a-run'],
  'retry on failure': ['bricks/http-fetch', 'bricks/on-failure', 'message-delivery#retries'],
  'pause workflow': ['pausing#pause-several-deployments', 'pausing#pause-or-close-a-deployment-as-an-admin', 'api#routes'],
  'export workflow json': ['editor-reference#share-export-and-import'],
  'webhook trigger': ['bricks/webhook', 'api#webhooks'],
  'key rotation': ['keys', 'relayer#relayer-key-and-remote-signer'],
  'reverse proxy tls': ['reverse-proxy'],
  'feed not updating': ['troubleshooting#the-feed-is-stale-or-not-updating'],
  'if else branch': ['bricks/condition', 'bricks/switch'],
}
