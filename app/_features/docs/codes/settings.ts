import type { CodeGroup } from './entry'

/** Errors and warnings about a brick's settings. */
export const settingsCodes: CodeGroup = {
  id: 'settings',
  title: 'Brick settings',
  text: 'These problems are found while you type. Some are only warnings: the workflow runs, but may not do what you intended.',
  codes: {
    bad_config: {
      title: 'Invalid setting',
      cause: 'A setting of the brick is missing, out of range or in the wrong format.',
      remedy: 'Select the brick, and correct the field that is marked in the inspector.',
    },
    unknown_setting: {
      title: 'Unknown setting',
      cause: 'The brick has no setting with this name. The value is ignored, and the setting that you meant keeps its default.',
      remedy: 'Apply the fix to correct the name, or remove the setting.',
    },
    bad_cron: {
      title: 'Invalid cron expression',
      cause: 'The text cannot be parsed as a cron schedule.',
      remedy: 'Enter five fields (minute, hour, day, month and weekday), such as */5 * * * *.',
    },
    bad_time_zone: {
      title: 'Unknown time zone',
      cause: 'There is no time zone with this name.',
      remedy: 'Use a name such as UTC or Europe/Zurich.',
    },
    too_often: {
      title: 'The schedule fires too often',
      cause: 'The schedule has a field for seconds. A run takes several seconds, and runs that are due during that time are skipped.',
      remedy: 'Use five fields, so that the workflow runs at most once a minute.',
    },
    finality_differs: {
      title: 'Operators’ nodes use another finality',
      cause:
        'An operator’s node detects a chain’s finality itself, and never takes it from the installation. With “Chain default”, it may then wait longer, or read another block.',
      remedy: 'Choose an explicit “Finality” in the brick. You sign that setting, so every node applies it.',
    },
    few_confirmations: {
      title: 'Too few confirmations',
      cause:
        'The trigger acts on the newest blocks of a public chain. If a reorg replaces such a block after it has started a run, that run’s writes and messages are not undone.',
      remedy: 'Wait for more confirmations, or for a finalized block.',
    },
    wakes_itself: {
      title: 'The workflow may trigger itself',
      cause:
        'The workflow’s own write could fire its trigger, because the write causes the event or block that the trigger watches. Such runs are skipped.',
      remedy:
        'No action is needed if the write does not emit that event. Otherwise, filter the event out, or increase the number of blocks between runs.',
    },
    too_many_blocks: {
      title: 'Blocks arrive faster than the run limit',
      cause: 'The New block trigger would fire more often than its “Max runs per minute” setting allows.',
      remedy: 'Increase the number of blocks between runs, or raise “Max runs per minute”.',
    },
    heartbeat_short: {
      title: 'The heartbeat is too short',
      cause:
        'The heartbeat would expire if a run skipped its write. Every run therefore writes and pays for gas, even if the value has not changed.',
      remedy: 'Set “Heartbeat” to at least twice the time between two runs, plus a minute.',
    },
    known_draw: {
      title: 'Random numbers are predictable',
      cause:
        'Anyone can predict Math.random in a script. All workers must get the same numbers, so it is seeded with the run’s scheduled time and the script’s code.',
      remedy:
        'Use the Random brick instead. Its numbers come from a public randomness beacon, and are published only after the run’s scheduled time.',
    },
    demo_beacon: {
      title: 'The demo beacon is predictable',
      cause:
        'The Random brick uses the demo randomness beacon, whose numbers anyone can predict, and its result is used outside the local test chains. The editor shows a warning, and you cannot deploy the workflow to a chain that is not local.',
      remedy: 'Set “Beacon” to drand quicknet.',
    },
    scaled_twice: {
      title: 'The value is scaled twice',
      cause:
        'The brick that writes scales the number to an integer: with 8 decimals, 1.5 becomes 150000000. An earlier brick has already multiplied it by the same factor. This is common in jobs that were written for other oracles.',
      remedy: 'Remove the multiplication, and pass the unscaled number.',
    },
    bad_formula: {
      title: 'Invalid formula',
      cause: 'The formula has a syntax error, uses an unknown name or mixes incompatible types. The message marks the position.',
      remedy: 'Correct the formula at the marked position. Examples of valid formulas are price * 1.02 and a > 3.',
    },
    bad_condition: {
      title: 'The values cannot be compared',
      cause: 'The values have different types or cannot be ordered, or the value to compare with is missing.',
      remedy: 'Compare numbers or times, test for equality instead, or connect a different value.',
    },
    bad_path: {
      title: 'Invalid JSONPath',
      cause: 'The text is not a valid JSONPath expression.',
      remedy: 'Enter a path such as $.data.price or $.items[0].value, or click the value in a response.',
    },
    bad_fallback: {
      title: 'The fallback value has the wrong type',
      cause: '“On error” is set to use a fallback, but “Fallback value” does not have the type of the brick’s output.',
      remedy: 'Enter a value of that type, such as 0 for a decimal, or set “On error” to abstain.',
    },
    auth_incomplete: {
      title: 'Incomplete authentication settings',
      cause: 'A method is selected under “Authentication”, but the key, or the name under which it is sent, is missing.',
      remedy: 'Store the key under Settings → Secrets, and refer to it in the brick as {secret:NAME}.',
    },
    nonce_repeats: {
      title: 'The nonce of a signature repeats',
      cause: 'A nonce is fixed or made from the time in seconds, so workers that sign in the same second send the same one.',
      remedy: 'Use {timestampMs} if the API needs a number, and otherwise {nonce}.',
    },
    plain_key: {
      title: 'API key in plain text',
      cause:
        'The brick’s URL, a header or a field contains an API key, and a deployed workflow is public. This is only a warning, because some API keys are meant to be public. If the key is a wallet’s private key, you get an error instead.',
      remedy: 'Choose “Store it as a secret”, or store the key under Settings → Secrets and replace it with {secret:NAME}.',
    },
    bad_header: {
      title: 'Invalid header',
      cause: 'The header’s name or value cannot be sent, or the worker sets this header itself.',
      remedy: 'Remove the header, or correct it as the message describes.',
    },
    body_not_sent: {
      title: 'The request body is ignored',
      cause: 'GET and HEAD requests cannot have a body.',
      remedy: 'Change the method to POST, or remove the body.',
    },
    address_open: {
      title: 'Missing URL in an imported job',
      cause: 'The imported job uses an adapter or takes its URL from a request, and no URL was entered during the import.',
      remedy: 'Enter the URL in the brick’s settings.',
    },
    setting_missing: {
      title: 'A required setting is missing',
      cause:
        'The brick has no default for this setting. In code, a value that is undefined, such as an unset environment variable, is missing.',
      remedy: 'Enter a value.',
    },
    bytes32_suspect: {
      title: 'A bytes32 value that is probably mistyped',
      cause:
        'A bytes32 takes 0x and 64 hexadecimal digits, or a text of up to 32 bytes. This value is too long, looks like a mistyped hash, or is a number that would be encoded as text.',
      remedy: 'Enter 0x and 64 hexadecimal digits. For a number, the message shows what to enter to send it as a number or as text.',
    },
    inner_host: {
      title: 'Private or local host',
      cause:
        'The URL points to the worker’s own machine or network, such as localhost or 192.168.0.4. Workers connect only to public addresses and to hosts that an admin has allowed.',
      remedy:
        'Use a public URL, or ask an admin to allow the host by restarting Phat Bricks with a setting such as PHAT_ALLOW_HOSTS=127.0.0.1:8080. If operators run the workflow, each must allow the host on their node. The warning is not shown for a host that the installation allows.',
    },
    insecure_url: {
      title: 'Unencrypted HTTP',
      cause: 'The URL uses http, so anyone on the network path can change the response.',
      remedy: 'Use https if the source supports it.',
    },
    token_in_evidence: {
      title: 'A fetched token is readable in evidence',
      cause: 'One request fetches a value that another sends as a credential. Both are recorded in each run’s evidence, in plain text.',
      remedy:
        'Choose OAuth2 under “Authentication”, and remove the bricks that fetch the token. Revoke the tokens in evidence that you have shared.',
    },
    secret_over_http: {
      title: 'A secret is sent unencrypted',
      cause: 'A brick uses a secret in a plain http request to another machine, so anyone on the network path can read the request.',
      remedy: 'Use https. If the workflow has already run, replace the key at its source. Deployed workflows keep running.',
    },
    credentials_in_url: {
      title: 'Credentials in the URL',
      cause: 'The URL contains a password. A deployed workflow is public, including every URL in it.',
      remedy: 'Remove the password from the URL, and store it as a secret.',
    },
    pair_not_listed: {
      title: 'The market does not list the pair',
      cause: 'The exchange does not trade this pair, so the brick does not use this exchange.',
      remedy: 'Choose a market that lists the pair, or remove this one.',
    },
    quote_mismatch: {
      title: 'Different quote currency',
      cause:
        'The market quotes a stablecoin instead of the pair’s currency. If the stablecoin loses its peg, the price is wrong by the same proportion.',
      remedy: 'Convert the price with the stablecoin’s own price, or remove the market.',
    },
    sources_not_compared: {
      title: 'The sources are never compared',
      cause:
        'A List or a Formula takes the median or mean of values from several APIs, exchanges, feeds or contracts, however far apart they are. If one of three sources is down and another is wrong, the result is halfway to the wrong value.',
      remedy:
        'If the values are sources of the same number, choose “Replace with one Sources brick”, which keeps the feed’s address. If that is not offered, remove the obstacle that the message names, or add a Sources brick yourself and keep the bricks after it. If the values measure different things, nothing needs to change.',
    },
    duplicate_source: {
      title: 'Duplicate source name',
      cause: 'Two custom sources have the same name, and sources are identified by name.',
      remedy: 'Rename one of the two sources.',
    },
    unknown_parameter: {
      title: 'Unknown parameter',
      cause: 'Decimals or a value are set for a parameter that the function or event does not have.',
      remedy: 'Correct the parameter’s name, or remove the entry.',
    },
  },
}
