import type { CodeGroup } from './entry'

/** Errors of user scripts in the sandbox. */
export const scriptCodes: CodeGroup = {
  id: 'script',
  title: 'Scripts',
  text: 'A script runs in a sandbox that meters gas, memory and stack depth identically on every worker. It cannot affect the next script.',
  codes: {
    script_error: {
      title: 'Script error',
      cause: 'The script has a syntax error, threw an exception, or returned a value that is not plain JSON.',
      remedy:
        'Correct the line and column that the message names. Return only strings, finite numbers, booleans, null, arrays and objects.',
    },
    script_gas: {
      title: 'The script ran out of gas',
      cause: 'The script has an infinite loop, or does more work than its gas limit allows.',
      remedy: 'Reduce the work, or raise “Gas limit” under More settings.',
    },
    script_memory: {
      title: 'The script ran out of memory',
      cause: 'The script or its input needs more memory than the sandbox has.',
      remedy: 'Hold less data at a time, and select only the data that you need before the script.',
    },
    script_stack: {
      title: 'Stack overflow',
      cause: 'A function recurses without end, or the code or data is nested too deeply.',
      remedy: 'Use a loop instead of recursion.',
    },
    script_timeout: {
      title: 'Script timeout',
      cause: 'The worker’s machine was so slow that the script timed out before it reached its gas limit.',
      remedy: 'The script needs no change. This worker contributes no value, and the other workers decide the result.',
    },
  },
}
