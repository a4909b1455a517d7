import type { CodeGroup } from './entry'

/** Errors of HTTP requests and chain reads. */
export const sourceCodes: CodeGroup = {
  id: 'source',
  title: 'Data sources',
  text: 'A worker that cannot read its source contributes no value. The run continues if enough workers (a quorum) can read it.',
  codes: {
    address_unsupported: {
      title: 'An address gives no source',
      cause: 'The chain has no contract there, or the contract gives no price that can be guarded. The message says what was found.',
      remedy: 'Check the chain. Enter the address of a token, a pool of Uniswap v3’s kind, a Curve stable pool, a vault or a feed.',
    },
    http_timeout: {
      title: 'Request timeout',
      cause: 'The source did not send a complete response within the brick’s timeout.',
      remedy: 'Add a second source, or raise “Timeout” if the brick has that setting.',
    },
    rpc_error: {
      title: 'The RPC call failed',
      cause: 'The RPC node returned an error: the call reverted, the block does not exist, or the method is not supported.',
      remedy: 'Check the contract, the function, its arguments and the block.',
    },
    chain_not_permitted: {
      title: 'The chain is not in the bundle’s permissions',
      cause: 'A brick tried to read a chain that is not among the chains that the deployed workflow declares.',
      remedy: 'Deploy a workflow that declares the chain, so that the owner’s signature covers it.',
    },
    chain_method_refused: {
      title: 'RPC method not allowed',
      cause: 'A brick called an RPC method that changes the node’s state, is reserved for the node’s administrator, or is too expensive.',
      remedy: 'Use read methods such as eth_call, eth_getBalance, eth_getLogs and eth_getBlockByNumber.',
    },
    no_contract: {
      title: 'The contract call returned no data',
      cause: 'There was no contract at this address in this block, or the contract does not have the function.',
      remedy: 'Check the chain, the address and the function.',
    },
    address_missing: {
      title: 'Missing contract address',
      cause: 'The brick reads a contract, but its address is empty.',
      remedy: 'Enter the contract’s address.',
    },
    address_checksum: {
      title: 'Invalid address checksum',
      cause:
        'The upper- and lower-case letters of an address form a checksum. This address has a wrong checksum, so it probably contains a typo.',
      remedy: 'Copy the address again from its source.',
    },
    block_not_given: {
      title: 'Missing block number or hash',
      cause: 'The brick is set to read at a specific block, but “Block number or hash” is empty.',
      remedy: 'Enter the block, or set “At block” to “Final at time”.',
    },
    block_search: {
      title: 'No block found for the time',
      cause: 'The brick searched for the block at the requested time, but reached the workflow’s limit of RPC requests before finding it.',
      remedy: 'Read at a more recent time.',
    },
    faster_than_finality: {
      title: 'The schedule is faster than the chain’s finality',
      cause: 'A run reads a block from before the previous run’s write, so a keeper performs the same upkeep several times.',
      remedy: 'Run less often, or set “Finality” to latest if a reorg of the newest blocks is acceptable.',
    },
    reply_not_text: {
      title: 'The response is parsed as JSON',
      cause:
        'A source that parses its response as JSON is connected to a CSV or XML brick, so it fails before that brick receives the text.',
      remedy: 'Set “Response format” of HTTP fetch, or “Content” of Storage read, to text.',
    },
    unpinned_block: {
      title: 'Workers may read different blocks',
      cause: 'The latest block changes while the workers send their requests, so they may get different values.',
      remedy: 'Set “At block” to “Final at time”, which reads the final block at the run’s time.',
    },
    http_unreachable: {
      title: 'The source is unreachable',
      cause: 'The DNS lookup failed, the host refused or dropped the connection, or its certificate is not trusted.',
      remedy: 'Check the URL and whether the source is up, or add more sources.',
    },
    http_status: {
      title: 'HTTP error status',
      cause:
        'The source returned an error status that has no code of its own, such as 400 or 405. The request is not valid for this source.',
      remedy: 'Check the URL, method, query and headers against the source’s documentation.',
    },
    http_rate_limited: {
      title: 'Rate limited by the source (429)',
      cause:
        'The source answered 429, too many requests. The workers slowed down, but the source did not accept the request before the run’s deadline.',
      remedy: 'Run less often, use fewer workers, raise “Timeout”, or add an API key with a higher quota.',
    },
    http_rate_limited_locally: {
      title: 'Rate limited by this installation',
      cause:
        'All workers share one IP address, so the installation limits their requests to each host. This request would have timed out while waiting.',
      remedy: 'Spread the schedules over the minute, or raise PHAT_HOST_RATE if the host allows more requests.',
    },
    http_banned: {
      title: 'IP address banned (418)',
      cause: 'Exchanges return 418 to an IP address that kept sending requests after a 429. A ban lasts from minutes to days.',
      remedy: 'Remove the source until the ban ends, and run less often.',
    },
    http_unauthorised: {
      title: 'Unauthorised or forbidden (401, 403, 407)',
      cause: 'The API key is missing, wrong or lacks permission, or the source blocks the worker’s network.',
      remedy: 'Check the key and the headers, or use another source.',
    },
    http_payment: {
      title: 'Payment required (402)',
      cause: 'The API key’s plan does not include this request, or its credit is used up.',
      remedy: 'Change the plan, or use another source.',
    },
    http_blocked_region: {
      title: 'Region blocked (451)',
      cause: 'For legal reasons, the source does not serve the worker’s region.',
      remedy: 'Remove the source, or use one that is available to every worker.',
    },
    http_not_found: {
      title: 'Not found (404, 410)',
      cause: 'The resource at this path does not exist, or has been removed.',
      remedy: 'Check the path and the name of the resource. Status 410 means that it was removed permanently.',
    },
    http_service_ended: {
      title: 'The API has been retired (Sunset)',
      cause: 'The source rejected the request, and the date in its Sunset header has passed.',
      remedy: 'Use the API’s successor or another source. Retrying does not help, whatever the status code is.',
    },
    http_server: {
      title: 'Server error (5xx, 408, 425)',
      cause: 'The source’s server failed or was not ready, and retries failed too.',
      remedy: 'The error may be temporary. Add a second source, so that runs do not depend on this one.',
    },
    http_refused_address: {
      title: 'Private address blocked (SSRF protection)',
      cause:
        'The URL resolves to a private, local or reserved IP address. Workers connect only to public addresses and to hosts that an admin has allowed.',
      remedy:
        'Use a public URL, or ask an admin to add the host and port to PHAT_ALLOW_HOSTS and restart. If operators run the workflow, each must do that on their node.',
    },
    http_scheme: {
      title: 'Invalid URL or scheme',
      cause: 'The text is not a URL, or its scheme is neither http nor https.',
      remedy: 'Enter the full URL, such as https://api.example.com/price.',
    },
    http_credentials: {
      title: 'The request URL contains credentials',
      cause: 'The URL that the worker would call contains a user name or password, and a deployed workflow is public.',
      remedy: 'Remove the credentials from the URL.',
    },
    http_redirect: {
      title: 'Redirect not followed',
      cause:
        'The source sent a redirect that workers do not follow. It leads to another host or into a loop, or it would turn a POST or PUT into a GET without its body.',
      remedy: 'Enter the final URL in the brick, or approve the other host under “Redirect hosts”.',
    },
    bad_redirect_host: {
      title: 'A redirect host is invalid',
      cause: '“Redirect hosts” takes host names, separated by commas. Only the first of at least three labels may contain a *.',
      remedy: 'Write a host such as files.example.com or *.example.com, without https:// and path.',
    },
    http_too_large: {
      title: 'The response is too large',
      cause: 'The response exceeds the workflow’s size limit for responses.',
      remedy: 'Request less data, for example with a narrower path, a single item or fewer fields.',
    },
    http_truncated: {
      title: 'Truncated response',
      cause: 'The connection closed before the response was complete: it has fewer bytes than it declares.',
      remedy: 'The error may be temporary. If it continues, use another source.',
    },
    http_encoding: {
      title: 'The response cannot be decoded',
      cause:
        'The response’s compression or encoding is unsupported, or differs from what its headers say. This error also occurs if the response is not valid HTTP.',
      remedy: 'Request plain UTF-8 JSON, or use another source.',
    },
    host_not_permitted: {
      title: 'The host is not in the allowed hosts',
      cause: 'The workflow tried to send a request to a host that is not on the list of hosts that its owner signed.',
      remedy: 'Deploy a workflow that declares the host.',
    },
    requests_exceeded: {
      title: 'Request limit exceeded',
      cause: 'The run made more requests than the limit that was signed when the workflow was deployed.',
      remedy: 'Use fewer sources, or redeploy so that the owner signs a higher limit.',
    },
    bytes_exceeded: {
      title: 'Download limit exceeded',
      cause: 'The total size of the run’s responses is above the limit that was signed when the workflow was deployed.',
      remedy: 'Request less data, or redeploy so that the owner signs a higher limit.',
    },
    time_exceeded: {
      title: 'Time limit exceeded',
      cause:
        'The worker took much longer than the workflow’s time limit. That worker contributes no value to the run, because a partial result would depend on its timing.',
      remedy: 'Use a dry run to find the source that hangs, and lower its “Timeout”.',
    },
    reply_unstorable: {
      title: 'The response is not valid text',
      cause: 'The response contains a NUL character or a lone surrogate, which cannot be stored in the run’s record.',
      remedy: 'Use a source that returns text or JSON.',
    },
    source_error: {
      title: 'The market returned no price',
      cause: 'The exchange responded, but the response has no price for this pair.',
      remedy: 'Check that the exchange lists the pair, or remove the market.',
    },
    stale_price: {
      title: 'Stale price',
      cause:
        'The price is older than its max age allows, or the market’s ticker is frozen. A ticker counts as frozen if it has no volume, an empty order book, or a last trade outside the book.',
      remedy: 'Choose a more active market, or allow an older price.',
    },
    too_few_sources: {
      title: 'Too few price sources',
      cause: 'Fewer markets returned a usable price than “Min sources” requires.',
      remedy: 'Add more markets, or lower “Min sources”.',
    },
    demo_market_off: {
      title: 'The demo market is unavailable',
      cause: 'The workflow reads the simulated demo market, which is available only in local mode.',
      remedy: 'Use a real source, or run the workflow in local mode.',
    },
    not_recorded: {
      title: 'The request is not in the recording',
      cause:
        'A replay made a request for which no response was recorded. The original run either did not make that request, or got no response to it.',
      remedy: 'Replay with a recording of the same workflow.',
    },
  },
}
