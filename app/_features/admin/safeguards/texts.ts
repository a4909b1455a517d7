/** The texts of the outside monitor and of the review of a restore. */
export const safeguardTexts = {
  failed: 'The monitor’s state did not load',
  monitor: {
    title: 'Outside monitor',
    hint: 'alerts you if this installation stops',
    url: 'Ping URL',
    placeholder: 'Ping URL from Healthchecks.io or Uptime Kuma',
    save: 'Save',
    remove: 'Remove',
    failed: 'The monitor was not changed',
    fixed: 'set by PHAT_MONITOR_URL',
    lastPing: 'last ping',
    lastBackup: 'Last backup',
    never: 'never',
  },
  restore: {
    title: 'Review the restore',
    lead: 'These are as they were in the backup, made',
    task: 'Pause or revoke again what should not be active.',
    effect: { held: 'Nothing runs until you confirm.', running: 'Deployments are running. Archiving and pings wait until you confirm.' },
    more: (count: number) => `and ${count} more`,
    isReplacement: 'The original installation is stopped for good',
    notChecked: 'First confirm that the original is stopped.',
    confirm: 'Confirm restore',
    done: 'The restore was confirmed.',
    failed: 'The restore was not confirmed',
  },
} as const
