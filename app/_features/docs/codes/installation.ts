import type { CodeGroup } from './entry'
import { nodeConnectionCodes } from './node-connection'

/** Errors of the server, the API and the command line. */
export const installationCodes: CodeGroup = {
  id: 'installation',
  title: 'Server, API and command line',
  text: 'Every error response of the API has one of these codes, or a code from the groups above.',
  codes: {
    monitor_refused: {
      title: 'The outside monitor was not changed',
      cause: 'The monitor did not accept a ping at that URL, or PHAT_MONITOR_URL overrides the setting.',
      remedy: 'Copy the ping or push URL of an active check. For a monitor in your own network, set PHAT_MONITOR_URL.',
    },
    restore_unconfirmed: {
      title: 'A restore is not confirmed',
      cause: 'The installation was restored from a backup, so what was paused or revoked after that backup may be active again.',
      remedy: 'Sign in with the access token or a link from “phat admin”. Review the list on the Admin page, and confirm it.',
    },
    model_failed: {
      title: 'The language model request failed',
      cause: 'The endpoint is unreachable, rejects the API key or the model name, or is not OpenAI-compatible.',
      remedy:
        'Check the endpoint, key and model under Settings → Language model. An endpoint in your own network must be listed in PHAT_ALLOW_HOSTS. Rule-based drafting works without a model.',
    },
    offline: {
      title: 'The server is unreachable',
      cause: 'The browser could not connect to the server.',
      remedy: 'Check that Phat Bricks is running. Your input stays on the page.',
    },
    rehearsal_crashed: {
      title: 'The dry run crashed',
      cause: 'The part of the page that runs bricks failed to load, or ran out of memory.',
      remedy: 'Try again. If the error continues, reload the page; your workflow is not lost.',
    },
    bad_gateway: {
      title: 'Bad gateway',
      cause: 'The response came from a proxy or another server in front of Phat Bricks.',
      remedy: 'Check the reverse proxy, or the log of phat start.',
    },
    database_refused: {
      title: 'The database rejected a query',
      cause:
        'The database is reachable, but rejected the data. This is a bug in Phat Bricks, or the result of a manual change to the database.',
      remedy: 'Report the error, and include the engine’s log.',
    },
    database_down: {
      title: 'The database is unavailable',
      cause:
        'The database is not configured, or cannot take queries. For example, it is down, still starting or recovering, read-only, or out of connections.',
      remedy:
        'Check the log of phat start, or the server in DATABASE_URL. A change whose connection was lost may have been saved, so check before you repeat it.',
    },
    engine_down: {
      title: 'The engine is down or not set up',
      cause: 'No engine is running, or the web app lacks the settings that the engine creates when it first starts.',
      remedy: 'Run npx --no-install phat start, which sets up whatever is missing.',
    },
    temporal_sdk_missing: {
      title: 'Temporal’s SDK is not installed',
      cause:
        'TEMPORAL_ADDRESS is set, but the optional packages @temporalio/worker and @temporalio/client are missing, too old or damaged.',
      remedy: 'Install them with the command in the message, or unset TEMPORAL_ADDRESS to use the built-in dispatcher.',
    },
    temporal_unreachable: {
      title: 'Temporal is not responding',
      cause: 'The server is down or overloaded, or TEMPORAL_ADDRESS or the TLS settings are wrong. The engine’s log has the details.',
      remedy: 'Start the server or correct the settings. Runs wait in the database, and none is lost.',
    },
    temporal_denied: {
      title: 'Temporal denies access',
      cause: 'The API key or the client certificate is wrong, or may not write to the namespace.',
      remedy: 'Correct TEMPORAL_API_KEY or the certificate, and restart the engines. Runs wait in the database, and none is lost.',
    },
    dispatcher_mismatch: {
      title: 'The engines disagree about the dispatcher',
      cause: 'Some engines use Temporal and others do not, or they use different servers or namespaces. Runs continue meanwhile.',
      remedy: 'Give every engine the same TEMPORAL_ADDRESS and TEMPORAL_NAMESPACE, and restart those that differ.',
    },
    not_set_up: {
      title: 'The database is not initialised',
      cause: 'No engine has been started with this database yet.',
      remedy: 'Run npx --no-install phat start.',
    },
    settings_invalid: {
      title: 'Invalid configuration',
      cause: 'A setting is missing, or the settings file has an invalid field. The message names it.',
      remedy: 'Add the setting or correct the file, and restart. npx --no-install phat start sets up whatever is missing.',
    },
    vault_missing: {
      title: 'Key file not found',
      cause: 'The data folder has no key file, because the installation has never been started with this folder.',
      remedy: 'Run npx --no-install phat start once to generate the keys, or set PHAT_DIR to the correct folder.',
    },
    vault_damaged: {
      title: 'The key file is corrupted',
      cause: 'The key file exists, but cannot be read.',
      remedy: 'Restore it from a backup. This installation’s deployments cannot run without it.',
    },
    backup_refused: {
      title: 'The backup or restore cannot proceed',
      cause:
        'The command cannot use a folder, a file or the database. The message says why: for example, it is missing, already exists, is in use or is full.',
      remedy: 'Follow the instructions in the message, and run the command again. Existing data is unchanged.',
    },
    backup_unreadable: {
      title: 'The backup cannot be read',
      cause: 'The file is not a backup, is truncated or modified, or is from a newer version.',
      remedy: 'Copy the file again, use another backup, or upgrade Phat Bricks.',
    },
    passphrase_wrong: {
      title: 'Missing or wrong passphrase',
      cause: 'The passphrase is missing, is too short for a new file, or is not the one that encrypted the file.',
      remedy: 'Type the passphrase, pass a file with --passphrase-file, or set PHAT_PASSPHRASE.',
    },
    original_runs: {
      title: 'Another copy of this installation has run',
      cause:
        'Two copies of this installation have run: the original, and one restored from its backup. The copy that you are not looking at has registered a committee on the chain.',
      remedy:
        'Stop both copies, and note their open items, because a restore discards later work. Then make a new backup of the other copy, and restore it. Alternatively, restore the original backup once more.',
    },
    instance_replaced: {
      title: 'The keys belong to another installation',
      cause: 'The database was set up with different keys than those in the data folder.',
      remedy: 'Restore the data folder with the original keys, or start with a different database.',
    },
    engine_elsewhere: {
      title: 'This process cannot run the engine',
      cause: 'This process only reads and displays data, but was told to run the engine.',
      remedy: 'Start the engine with npx --no-install phat start or phat engine.',
    },
    no_file: {
      title: 'File not found or not readable',
      cause: 'The path given to the command does not exist, or you do not have permission to read it.',
      remedy: 'Check the path and its permissions.',
    },
    file_too_large: {
      title: 'The file is too large',
      cause: 'A command reads at most 512 MiB from a file or from standard input.',
      remedy: 'Check that this is the right file. Workflow and evidence files are never that large.',
    },
    recovery_busy: {
      title: 'Too many searches for deployments on nodes',
      cause: 'Each search for deployments to recover queries every operator’s node, so a web process allows only 30 in a minute.',
      remedy: 'Try again in the next minute.',
    },
    dry_runs_busy: {
      title: 'Too many concurrent dry runs',
      cause: 'The server has reached its limit of concurrent dry runs.',
      remedy: 'Wait a few seconds, and try again.',
    },
    server_busy: {
      title: 'The server is busy with large responses',
      cause:
        'Too many requests are waiting for one of the background processes that build large responses, or the temporary folder has no space for another large response.',
      remedy: 'Retry after the time in the Retry-After header. If the message names the temporary folder, free some space there.',
    },
    job_too_large: {
      title: 'The data is too large to process',
      cause:
        'A dry run, or a run’s response or evidence, needed more memory than the background process that handles it may use. Every worker holds its own copy of the data.',
      remedy: 'Request less data from the source, or use a smaller committee. GET runs/{id}?traces=false returns a run without its traces.',
    },
    job_crashed: {
      title: 'A job process crashed',
      cause: 'The process that handled the request could not start or was killed, for example because the machine ran out of memory.',
      remedy:
        'Try again, because the next request gets a new process. If the error continues, check the free memory and the web app’s log.',
    },
    client_left: {
      title: 'The client disconnected',
      cause: 'The client closed the connection before its response was ready, so the work was cancelled. This code appears only in logs.',
      remedy: 'If the disconnect was not intended, raise the timeout of the client or the proxy.',
    },
    stale_revision: {
      title: 'Edit conflict',
      cause: 'Someone saved a newer revision after you opened this one.',
      remedy: 'Compare the two revisions, and choose what to keep. Your changes are not lost.',
    },
    address_unknown: {
      title: 'Nothing exists at this URL',
      cause:
        'The API has no such path, or the id in the URL does not have a valid format. The link may have been truncated when it was copied.',
      remedy: 'Copy the link again, or find the item in its list.',
    },
    workflow_unknown: {
      title: 'Workflow not found',
      cause: 'This installation has no workflow with the id in the URL.',
      remedy: 'Look for it in the list of workflows.',
    },
    workflow_deleted: {
      title: 'The workflow was deleted',
      cause: 'A deleted workflow is hidden but not erased, and its deployments keep running.',
      remedy: 'Restore the workflow to continue working on it.',
    },
    revision_unknown: {
      title: 'Revision not found',
      cause: 'The workflow has no revision with that number.',
      remedy: 'Choose one from the workflow’s list of revisions.',
    },
    template_unknown: {
      title: 'Template not found',
      cause: 'This installation has no template with that name.',
      remedy: 'Choose one from the list of templates.',
    },
    share_unknown: {
      title: 'Shared workflow not found',
      cause: 'A short link works only on the installation that created it.',
      remedy: 'Ask for the workflow file, or for a link from this installation.',
    },
    brick_unknown: {
      title: 'Brick not found',
      cause: 'This installation has no brick with that name and version.',
      remedy: 'Choose one from the list of bricks, or upgrade the installation.',
    },
    deployment_unknown: {
      title: 'Deployment not found',
      cause: 'This installation has no deployment with this id, or the key owns none with this name.',
      remedy: 'Look for it in the list of deployments.',
    },
    operator_unknown: {
      title: 'Operator not found',
      cause:
        'This installation has no operator with this address. On the Network pages, this error means that no simulated worker belongs to the provider in the URL.',
      remedy: 'Look for it in the list of operators, or of providers.',
    },
    ...nodeConnectionCodes,
    run_unknown: {
      title: 'Run not found',
      cause: 'This installation has no run with the id in the URL, or its retention setting has deleted the run.',
      remedy: 'Look for it in the list of runs.',
    },
    document_unknown: {
      title: 'The run has stored no such document',
      cause: 'The run does not exist, or the brick that the URL names has not uploaded anything to IPFS, Filecoin or Arweave in that run.',
      remedy: 'Check the ids of the run and the brick, or wait until the upload is done.',
    },
    no_evidence: {
      title: 'The run has no evidence yet',
      cause: 'No worker has started on the run, or it ended before it had a committee, so there is nothing to replay.',
      remedy: 'Wait until the run has a committee. If the run has ended, its page says why.',
    },
    details_cleared: {
      title: 'The run’s details were pruned',
      cause:
        'The run is older than the retention period. Only its result, the reason for that result and its transactions are still stored.',
      remedy:
        'Pruned details cannot be recovered. To preserve other runs, pin them, download their evidence, or extend the retention period under Settings.',
    },
    setting_fixed: {
      title: 'Set by an environment variable',
      cause: 'An admin has set this value with an environment variable, so it cannot be changed in the app.',
      remedy: 'Change the environment variable and restart, or remove it to manage the setting in the app.',
    },
    bad_request: {
      title: 'Invalid request',
      cause: 'A field is missing, has the wrong type, or contains NUL or a lone surrogate. The message names the field.',
      remedy: 'Compare the request with the schema at /api/v1/openapi.json.',
    },
    not_json_type: {
      title: 'Unsupported content type',
      cause: 'The API accepts only JSON, but the request declares another content type.',
      remedy: 'Send the body with the content type application/json.',
    },
    host_refused: {
      title: 'Host header not allowed',
      cause: 'Without an access token, the server accepts only this machine’s own host names, so that no other site can impersonate it.',
      remedy: 'Open the app at http://127.0.0.1, or set PHAT_ACCESS_TOKEN to serve other host names.',
    },
    origin_refused: {
      title: 'Cross-origin request blocked',
      cause: 'A page on another site made the browser send this request, or a proxy changed its Host header.',
      remedy:
        'Use the app’s own pages, or a client that is not a browser. Configure a proxy to forward the Host header unchanged, including its port.',
    },
  },
}
