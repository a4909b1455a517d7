import { DEFAULT_ARWEAVE_GATEWAY } from '@/bricks/kit/storage/read-address'
import { INTEL_PCS_URL } from '@/engine/adapters/intel/fetch-collateral'
import { ENGINE_DEFAULTS } from '@/engine/host/start/settings'
import { DEFAULT_NETWORK_BLOCK_MS } from '@/engine/runtime/simulator/pace'

/** The environment variables by heading. A test checks that these are the variables that the product reads. */
export const variableTables: Record<string, Record<string, [description: string, byDefault?: string]>> = {
  'Host, port and access token': {
    PORT: ['The web app’s port. 0 picks a free port.', '3000'],
    BASE_PATH: ['The [path prefix](reverse-proxy.md#under-a-path) under which the web app is served, such as `/phat`.', 'the root path'],
    HOST: ['The address on which the web app listens. Any address other than loopback requires `PHAT_ACCESS_TOKEN`.', '127.0.0.1'],
    PHAT_MONITOR_URL: [
      'The ping URL of an [outside monitor](../monitoring.md#outside-monitor). Set the variable for every engine.',
      'the setting on the Admin page',
    ],
    PHAT_PUBLIC_URL: [
      'The URL at which users open the app. A wallet’s [sign-in](sign-ins.md) names this site, and links in [alerts](../deployment-health.md#add-an-alert-channel) start with this URL. Set the same value for every engine and web app.',
      'the address of each sign-in, and the URL at which the alert channel was saved',
    ],
    PHAT_ACCESS_TOKEN: [
      'A secret of at least 16 characters that grants admin access. When it is set, everybody must [sign in](../team.md).',
      'none. The app then serves only requests to a loopback host name, such as `localhost`',
    ],
  },
  'Database, data folder and keys': {
    PHAT_DIR: ['The [data folder](#data-folder).', '`.phat` in the current directory. `npm start` uses `.phat` in the clone'],
    DATABASE_URL: [
      'The connection string of an [external Postgres](#use-an-external-postgres-database). The database is created if it does not exist. A connection pooler such as PgBouncer must be in [session mode](#connection-limits-and-poolers).',
      'an embedded Postgres',
    ],
    PHAT_DB_CONNECTIONS: [
      'The most [database connections](#connection-limits-and-poolers) that the installation opens, in all its processes together. 15 are enough for a small one.',
      '85, or fewer if the database allows fewer',
    ],
    WORKERS_DATABASE_URL: [
      'A second connection string for the same database, with the role that the workers use. Without this variable, Phat Bricks creates a role for the workers. If Phat Bricks lacks permission to create roles, the workers use the role in `DATABASE_URL`.',
      'the role `<database>_workers`',
    ],
    PHAT_SECRETS_KEY: [
      'Comma-separated encryption keys for [secrets](secrets.md), each 32 bytes in hex. The first key encrypts; the others only decrypt.',
      'the keys in `keys.json`',
    ],
    PHAT_RELAYER_KEY: ['The private key of the account that pays for gas, 32 bytes in hex.', 'the key in `keys.json`'],
    PHAT_RELAYER_SIGNER: [
      'The URL of a [remote signer](relayer.md#relayer-key-and-remote-signer) that holds the relayer’s key. To use the signer for one chain only, write `eip155:8453=URL`. Separate several entries with commas.',
      'the relayer key signs locally',
    ],
    PHAT_RELAYER_ADDRESS: ['The account for which the remote signer signs.'],
    PHAT_KEEP_DETAILS: [
      'How long the details of runs are [kept](data-retention.md#how-long-runs-are-kept). `30 days` limits their age, and `1000 runs` limits their number for each deployment. `30 days, 1000 runs` applies both limits, and `all` keeps everything. Add `, delete after 90 days` to [delete whole runs](data-retention.md#delete-old-runs). Set it for both the engine and the web app.',
      'the value on the Settings page. A new installation keeps details for 30 days, and deletes no runs',
    ],
    PHAT_OS_USER: [
      'The operating system user that runs the embedded Postgres when you start as root. If the database’s folder already belongs to a user other than root, that user runs it instead.',
      'the first of `postgres`, `_postgres` and `nobody` that exists',
    ],
  },
  'Chains and engine': {
    CHAIN_RPC_URL: [
      'The RPC URL of the installation’s first chain. You can add more chains later. See [Add a chain](../chains.md).',
      'a local chain',
    ],
    PHAT_SUBSTRATE_RUNTIME: [
      'The absolute path of an Asset Hub runtime’s `.wasm` file. A new [local Asset Hub](local-asset-hub.md) uses this runtime, and so do the tests. An existing chain keeps its runtime.',
      'the runtime of 2022',
    ],
    ENGINE: [
      '`external` starts everything except the engine. See [Scaling](../scaling.md#run-an-engine-on-another-machine).',
      'the engine runs on this machine',
    ],
    ENGINE_PORT: [
      'The port on which `phat engine` serves `GET /health`, [probes and metrics](../monitoring.md). `npm start` chooses the port itself unless `ENGINE_HOST` is also set.',
      'a free port',
    ],
    ENGINE_HOST: [
      'The address on which the engine serves its probes and metrics. They require no token. `/health` is served only to the engine’s own machine.',
      '127.0.0.1',
    ],
    PHAT_COLLATERAL_URL: [
      'The service from which the engine, `phat deploy` and `phat approve` fetch Intel’s certificates and ratings (the collateral) for [nodes in enclaves](enclaves.md). It can be your own caching server (PCCS). It is contacted only for nodes that an enclave policy applies to.',
      `\`${INTEL_PCS_URL}\``,
    ],
    PHAT_POOL: [
      'The [open pool](open-pool.md) contract, as `eip155:CHAIN_ID:ADDRESS`, or `off`. Operators who have paid a deposit into this contract may connect their nodes. The installation must be connected to that chain. Set the variable for the web app, which reads the pool’s members at most every 5 seconds.',
      'the local chain’s pool, or none if you set `CHAIN_RPC_URL`',
    ],
    PHAT_THREADS: ['The number of threads that the workers of one engine share.', String(ENGINE_DEFAULTS.threads)],
    PHAT_HOST_RATE: [
      'The maximum number of requests per second that the whole installation sends to any one host. Give every engine and web process the same value. A short burst may reach twice this number. A higher value shortens the [delay that spreads out scheduled runs](scheduling.md#jitter). If a host has a lower [rate limit](rate-limits.md) of its own, workers follow that.',
      String(ENGINE_DEFAULTS.hostRate),
    ],
    PHAT_ALLOW_HOSTS: [
      'A comma-separated allowlist of [private hosts](#allow-private-hosts) that workers may reach, such as `127.0.0.1:8080`.',
      'none',
    ],
    PHAT_PROXY_URL: [
      'The [HTTP proxy](#use-an-outgoing-proxy) for outgoing connections, such as `http://USER:PASSWORD@proxy.internal:3128`.',
      'none',
    ],
    PHAT_PROXY_BYPASS: [
      'A comma-separated list of hosts that are reached without the proxy, such as `geth.internal:8545,.corp.example`.',
      'only `localhost`, `127.0.0.1` and `::1`',
    ],
    PHAT_PROXY_GUARD: [
      'Who keeps workflows out of private networks when a proxy is set: `local`, or [`proxy`](#let-the-proxy-guard-addresses).',
      '`local`',
    ],
    PHAT_IGNORE_BODY_ERRORS: [
      'A comma-separated list of hosts, or `*` for all hosts. A message to these hosts [counts as sent](#accepted-messages-that-count-as-failed) after any 2xx response, even if its body reports an error.',
      'none',
    ],
    PHAT_IPFS_GATEWAY: [
      'The comma-separated gateways from which [`phat verify`](command-line.md#verify) fetches `ipfs://` addresses.',
      'none',
    ],
    PHAT_ARWEAVE_GATEWAY: [
      'The comma-separated gateways from which `phat verify` fetches `ar://` addresses.',
      `\`${DEFAULT_ARWEAVE_GATEWAY}\``,
    ],
    PHAT_DEPLOYMENT_RUNS: [
      'The maximum runs per minute that [webhooks](api.md#webhooks) and signed actions may start for one deployment. Further requests are rejected with 429. Scheduled runs do not count. All processes share the count.',
      String(ENGINE_DEFAULTS.deploymentRuns),
    ],
    PHAT_OWNER_RUNS: [
      'The maximum runs per minute that webhooks and signed actions may start for all deployments of one owner together.',
      String(ENGINE_DEFAULTS.ownerRuns),
    ],
    PHAT_MAX_BACKLOG: [
      'The number of waiting runs at which webhooks and manual runs are rejected with 429. See [the backlog limit](api.md#backlog-limit).',
      String(ENGINE_DEFAULTS.maxBacklog),
    ],
    PHAT_RUNS_AT_ONCE: [
      'The maximum number of concurrent [scheduled runs](scheduling.md) across all engines. Further runs are queued, and are skipped if their deployment becomes due again first. A run no longer counts once it is only sending its result. The limit never delays runs that other triggers start.',
      String(ENGINE_DEFAULTS.runsAtOnce),
    ],
    PHAT_NETWORK_BLOCK_MS: [
      'The block time of the simulated worker network, in milliseconds. One engine advances the simulation, which pauses while no engine runs.',
      String(DEFAULT_NETWORK_BLOCK_MS),
    ],
    PHAT_COIN_PRICES: [
      'To show costs in US dollars, the web app fetches coin prices from five exchanges. It fetches them only while somebody views costs, and at most every ten minutes. `off` disables these requests. No prices are fetched for local chains and testnets.',
      '`on`',
    ],
    PHAT_FAULTS: [
      'For testing, the number of members of each committee that misbehave, such as `{"lie":1,"crash":1}`. The kinds of fault are `crash`, `lag`, `lie`, `collude` and `equivocate`.',
      'none',
    ],
    PHAT_WORKER_FAULTS: [
      'The percentage of all workers that [misbehave](fault-injection.md), such as `{"lie":5}`. Set it for both the engine and the web app.',
      'the values on the Strikes page',
    ],
  },
  Temporal: {
    TEMPORAL_ADDRESS: [
      'The `host:port` of a [Temporal](temporal.md#try-temporal) server that dispatches the runs. Set these variables on every engine. The default port is 7233.',
      'the built-in dispatcher',
    ],
    TEMPORAL_NAMESPACE: ['The namespace, which must exist.', '`default`'],
    TEMPORAL_API_KEY: ['An API key.', 'none'],
    TEMPORAL_TLS: ['Whether to connect with TLS: `true` or `false`.', '`true` if you set an API key or any variable below'],
    TEMPORAL_TLS_SERVER_CA_CERT_PATH: ['A PEM file with the CA that issued the server’s certificate.', 'the system’s CAs'],
    TEMPORAL_TLS_SERVER_CA_CERT_DATA: ['The CA’s certificate as PEM text, instead of a file.'],
    TEMPORAL_TLS_SERVER_NAME: ['The name in the server’s certificate.', 'the host in `TEMPORAL_ADDRESS`'],
    TEMPORAL_TLS_CLIENT_CERT_PATH: ['A PEM file with the client certificate, for mutual TLS.', 'none'],
    TEMPORAL_TLS_CLIENT_CERT_DATA: ['The client certificate as PEM text, instead of a file.'],
    TEMPORAL_TLS_CLIENT_KEY_PATH: ['A PEM file with the client certificate’s private key.', 'none'],
    TEMPORAL_TLS_CLIENT_KEY_DATA: ['The client certificate’s private key as PEM text, instead of a file.'],
  },
  'Logging and tracing': {
    PHAT_LOG_FORMAT: ['`json` prints one JSON object per line to standard output.', '`text`'],
    PHAT_LOG_LEVEL: [
      'The minimum log level of the engine and the web app: `debug`, `info`, `notice`, `warn` or `error`.',
      '`info`, or `notice` for text output',
    ],
    OTEL_EXPORTER_OTLP_ENDPOINT: ['The URL of the collector that receives traces.', 'tracing is off'],
    OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: ['The collector’s URL with its full path. It takes precedence over the variable above.'],
    OTEL_EXPORTER_OTLP_PROTOCOL: ['The protocol in which traces are sent: `http/protobuf`, `http/json` or `grpc`.', '`http/protobuf`'],
    OTEL_EXPORTER_OTLP_TRACES_PROTOCOL: ['The protocol for traces. It takes precedence over the variable above.'],
    OTEL_EXPORTER_OTLP_HEADERS: ['Comma-separated request headers, such as `authorization=Bearer%20…`.'],
    OTEL_SERVICE_NAME: ['The service name of all spans.', '`phat-bricks`'],
    OTEL_RESOURCE_ATTRIBUTES: ['Additional resource attributes, as `name=value`.'],
    OTEL_TRACES_SAMPLER: ['The sampler, such as `parentbased_traceidratio`.', '`parentbased_always_on`'],
    OTEL_TRACES_SAMPLER_ARG: ['The sampling ratio, such as `0.1`.', '1'],
    OTEL_TRACES_EXPORTER: [
      '`otlp` turns tracing on even if no endpoint is set, and then sends traces to a collector on `localhost`. `none` disables tracing.',
    ],
    OTEL_SDK_DISABLED: ['`true` disables tracing.'],
  },
  'Variables for CLI commands': {
    PHAT_SECRET_NAME: [
      'The value of `{secret:NAME}` in `phat dry-run`, `stress`, `draft`, `confirm`, `brick run` and `deploy --seal`. Replace `NAME` with the secret’s name.',
    ],
    PHAT_PASSPHRASE: [
      'The passphrase that encrypts and decrypts a [backup](../backup.md), or the file of `phat pack-engine`. Set it for scripts and scheduled jobs, where nobody can type the passphrase at a prompt.',
    ],
    PHAT_URL: [
      'The installation that `phat deploy`, `deployments`, `recover`, `runs`, `secrets`, `backtest` and `mcp` call, if `--url` is not given.',
    ],
    CI: ['If this is set, `phat deploy` does not ask about unconfirmed approvers, even at a terminal.', 'not set'],
    PHAT_TOKEN: ['The API token that commands send to the installation, if `--token-file` is not given.'],
    PHAT_KEY_PASSWORD: ['The password of an encrypted [key file](command-line.md#key-files), if `--password-file` is not given.'],
    NODE_TLS_REJECT_UNAUTHORIZED: [
      'With `0`, Node.js does not verify certificates, so a node opens no [sealed secret](secrets.md#sealed-secrets).',
    ],
    PHAT_NODE_DIR: ['The folder of an operator’s [node](../nodes.md), for `phat node`.', '`.phat-node`'],
    PHAT_DEBUG: ['Set it to any value to print the stack trace when a command fails with an unexpected error.'],
  },
}
