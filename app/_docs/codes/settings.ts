import type { CodeGroup } from './entry'

/** What can be wrong with how a brick is set. */
export const settingsCodes: CodeGroup = {
  id: 'settings',
  title: 'Settings of bricks',
  text: 'Found while you type. Some only warn: the workflow runs, but perhaps not as you meant.',
  codes: {
    bad_config: {
      title: 'A setting is wrong',
      cause: 'A setting of the brick is missing, out of range or not in the form it must have.',
      remedy: 'Select the brick and correct the field marked in the inspector.',
    },
    unknown_setting: {
      title: 'No such setting',
      cause: 'The brick does not have a setting of this name. It does nothing, and a default stands where it was meant to.',
      remedy: 'Press the fix to give it its right name, or take it out.',
    },
    bad_cron: {
      title: 'Not a schedule',
      cause: 'The text cannot be read as a cron schedule.',
      remedy: 'Write five fields: minute, hour, day, month, weekday, such as */5 * * * *.',
    },
    bad_time_zone: {
      title: 'Not a time zone',
      cause: 'No time zone has the name given.',
      remedy: 'Use a name such as UTC or Europe/Zurich.',
    },
    too_often: {
      title: 'The schedule counts seconds',
      cause: 'A run takes several seconds, so due times that fall into a run are skipped.',
      remedy: 'Run once a minute at most: write five fields.',
    },
    few_confirmations: {
      title: 'The block may still be replaced',
      cause: 'A trigger acts on the newest blocks of a public chain. If one is replaced, what its run wrote or sent stays.',
      remedy: 'Wait for more confirmations, or for a finalized block.',
    },
    wakes_itself: {
      title: 'Its own write may wake it',
      cause:
        'The workflow watches a contract that its write passes through, or blocks that its writes make. Runs that follow from its own write are skipped.',
      remedy: 'Nothing, if the write does not emit that event. Else filter it out, or put more blocks between two runs.',
    },
    too_many_blocks: {
      title: 'More blocks than runs',
      cause: 'The chain makes the blocks that New block waits for faster than its “Runs a minute” allow.',
      remedy: 'Put more blocks between two runs, or raise “Runs a minute”.',
    },
    heartbeat_short: {
      title: 'Every run writes',
      cause:
        'The value passes after a time that is over before the next run is due. So each run writes, and pays for it, even if nothing moved.',
      remedy: 'Set “At least every” longer than the time between two runs.',
    },
    known_draw: {
      title: 'Anyone can know the draw in advance',
      cause:
        'Workers must get the same numbers from Math.random, so these follow from when the run is due and from the code. Both are public.',
      remedy: 'Draw from something that nobody knows before the run, such as the hash of a block.',
    },
    scaled_twice: {
      title: 'Multiplied for the contract twice',
      cause:
        'The brick that writes makes an integer of the number by its decimals: with 8, 1.5 becomes 150000000. A brick before it has multiplied the number by as much already, as jobs of other oracles must.',
      remedy: 'Hand on the number as it is, without the multiplication.',
    },
    bad_formula: {
      title: 'The formula is wrong',
      cause: 'It cannot be read, names something that is not there, or mixes types that do not go together. The message marks the place.',
      remedy: 'Correct the formula at the mark. A formula looks like price * 1.02 or a > 3.',
    },
    bad_condition: {
      title: 'The two sides cannot be compared',
      cause: 'The values have no order or are of different types, or the value to compare with is missing.',
      remedy: 'Compare numbers or times, use “equals”, or change what is wired.',
    },
    bad_path: {
      title: 'The path is wrong',
      cause: 'The text is not a JSONPath.',
      remedy: 'Write a path such as $.data.price or $.items[0].value, or click the value in a reply.',
    },
    bad_fallback: {
      title: 'The value if it fails does not fit',
      cause: '“If it fails” is set to give a value, and that value is not of the type of the brick’s output.',
      remedy: 'Write a value of that type, such as 0 for a decimal, or let the worker abstain.',
    },
    auth_incomplete: {
      title: 'A way to sign in, but no key',
      cause: '“Sign in with” is chosen, and the key, or the name it goes under, is missing.',
      remedy: 'Keep the key under Settings, Secrets, and name it in the brick as {secret:NAME}.',
    },
    plain_key: {
      title: 'A key that everyone can read',
      cause:
        'A key stands in the address, a header or a field of the brick, and bundles are public. Only a warning, because some keys are meant to be.',
      remedy: 'Press “Keep it as a secret”, or keep it under Settings, Secrets, and write {secret:NAME} in its place.',
    },
    bad_header: {
      title: 'A header is not allowed',
      cause: 'Its name or its value cannot be sent, or it is one that the worker sets itself.',
      remedy: 'Take the header out, or correct it as the message says.',
    },
    body_not_sent: {
      title: 'The body is not sent',
      cause: 'GET and HEAD requests carry no body.',
      remedy: 'Choose POST, or take the body out.',
    },
    address_open: {
      title: 'An address is still to be given',
      cause: 'An imported job names an adapter, or takes its address from a request, and the question for it was left open.',
      remedy: 'Enter the address in the brick’s settings.',
    },
    inner_host: {
      title: 'An address that workers do not reach',
      cause:
        'It lies on the machine or in the network that a worker runs in, such as localhost or 192.168.0.4. Workers read only what is public.',
      remedy: 'Use an address that anyone on the internet can reach.',
    },
    insecure_url: {
      title: 'Read without encryption',
      cause: 'Over http anyone on the way can change the reply.',
      remedy: 'Use https if the source has it.',
    },
    credentials_in_url: {
      title: 'A password in the URL',
      cause: 'A bundle is public, and so is every URL in it.',
      remedy: 'Take it out of the URL and keep it as a secret.',
    },
    pair_not_listed: {
      title: 'A market does not list the pair',
      cause: 'The exchange does not trade this pair, so it is left out.',
      remedy: 'Choose another market for the pair, or take this one out.',
    },
    quote_mismatch: {
      title: 'Another currency is quoted',
      cause: 'The market quotes a stablecoin, not the currency of the pair. While the coin leaves its peg, the price is off by as much.',
      remedy: 'Convert it with the coin’s own price, or leave the market out.',
    },
    duplicate_source: {
      title: 'Two sources with one name',
      cause: 'Own sources are told apart by their names.',
      remedy: 'Give one of the two another name.',
    },
    unknown_parameter: {
      title: 'No such parameter',
      cause: 'Decimals or a value are set for a parameter that the function or event does not have.',
      remedy: 'Correct the parameter’s name, or take it out.',
    },
  },
}
