const ACCEPT = 'I accept this'
const accept = (what: string) => ({ label: ACCEPT, missing: `${what} Select “${ACCEPT}” under “Before you sign”, or undo the change.` })

/** Texts of the deploy sheet’s list of consequences. Each consequence has a result, its cause, and what to do instead. */
export const consequenceTexts = {
  title: 'Before you sign',
  signedTitle: 'Warnings',
  notBlocking: 'You can sign anyway',
  repeats: (count: number) => `${count} more of this kind`,
  stillChecking: (isStressing: boolean, isRehearsing: boolean) =>
    isStressing && isRehearsing
      ? 'The stress test and the rehearsal are still running, and may add warnings.'
      : `The ${isStressing ? 'stress test' : 'rehearsal'} is still running, and may add warnings.`,
  confirm: { consumers: accept('This version breaks consumers.'), state: accept('This version discards state.') },
  confirmRisk: accept('A warning needs your confirmation.'),
  confirmDemo: {
    label: 'Deploy with demo data anyway',
    missing: 'The workflow uses demo data. Use real sources, or confirm that under “Before you sign”.',
  },
  data: {
    dryRunRefused: {
      result: 'Runs may write nothing.',
      cause: 'The last dry run was refused.',
      remedy: 'Open it under Checks to see why.',
    },
    stress: (summary: string, paysFromSafe: boolean) => ({
      result: 'If a source sends bad data, a wrong value can get through.',
      cause: `Stress test: ${summary}`,
      remedy: paysFromSafe
        ? 'Keep the allowance low, because it limits what a wrong amount can pay. Open the stress test in the editor to add a guard or another source.'
        : 'Open the stress test in the editor to add a guard.',
    }),
  },
  targetFailed: 'Runs will fail until a target contract is fixed.',
  throwawayController: (chain: string) => ({
    result: `If this browser’s data is lost, nobody can recover the deployment’s account on ${chain}.`,
    cause: 'Its controller is your throwaway key.',
    remedy: 'Enter a controller whose key you keep safe.',
  }),
  noRelayer: (chain: string) => ({
    result: `Nothing can be written to ${chain}.`,
    cause: 'No relayer key is set for this chain.',
    remedy: 'Ask an admin to set one.',
  }),
  remedies: {
    no_controller: 'Enter a controller now. Adding one later changes the address.',
    short_history: 'Say what will read the feed, or choose Full history. Changing that later changes the address.',
  },
} as const
