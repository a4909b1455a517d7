import type { PublicFeed } from '@/app/_schemas'

const MAX_NAMED_FEEDS = 3

/** The texts of the verification on a status page. */
export const verifyTexts = {
  title: 'Verification',
  intro: {
    public: 'Your browser checks the committee’s signatures over the value, and replays the run from its evidence.',
    withheld: 'Your browser checks that a quorum of the committee signed the value shown.',
  },
  start: 'Verify the newest run',
  nothingWritten: 'No signed report is available for the values shown.',
  notLoaded: 'The verification could not be started. Reload the page, and try again.',
  outdated: 'A newer value has been written since this check.',
  verdicts: {
    replayed: 'Signatures and replay are valid',
    signed: 'The signatures are valid',
    notReplayed: 'Signed, not replayed',
    incomplete: 'Only partly verified',
    failed: 'Verification failed',
  },
  nameOf(feeds: readonly PublicFeed[]): string {
    const named = feeds.slice(0, MAX_NAMED_FEEDS).map(({ description, chainName }) => `${description} on ${chainName}`)
    return `${named.join(', ')}${feeds.length > named.length ? ` and ${feeds.length - named.length} more` : ''}`
  },
  passed: 'passed',
  failed: 'failed',
  value: {
    title: (run: number, feeds: number) => `The report of run ${run} contains the ${feeds === 1 ? 'value' : `${feeds} values`} shown`,
    otherFeed: 'The report is for another feed or deployment.',
    otherPayload: 'The report is for a different payload.',
    otherValue: (amount: string) => `The report contains ${amount}.`,
    otherTime: 'The report contains this value, but is not from the time shown.',
    malformed: 'The report is malformed.',
  },
  quorum: {
    title: 'A quorum of the committee signed it',
    count: (signed: number, n: number, q: number) => `${signed} of ${n} members signed, and ${q} are needed.`,
    otherCommittee: 'The run’s committee is not the one shown. After a change of committee, this lasts until the next write.',
  },
  replay: {
    title: 'The run replays from its evidence',
    detail: (checks: number) => `${checks} checks passed, from the recorded responses to the signed report.`,
    otherRun: 'The evidence does not contain the report of the value shown.',
  },
  notChecked: {
    title: 'Not checked',
    noProof: (feed: string) => `${feed}: no recent run with stored signatures wrote the value shown.`,
    replay: (why: string) => `The run was not replayed, so its sources’ responses, its agreement and its workflow were not checked. ${why}`,
    earlierRun: (feed: string) => `${feed}: an earlier run wrote the value shown, and was not replayed.`,
    why: {
      uses_secret: 'The workflow uses a secret, so its evidence is private.',
      receives_messages: 'The workflow receives webhook messages, so its evidence is private.',
      not_published: 'The owner has not made its evidence public.',
      no_run: 'No recent run has evidence.',
    },
    chain: 'The value and the committee’s keys come from this server, and were not compared with the chain.',
    simulated: 'The workers are simulated, so their signatures do not show that independent parties agreed.',
  },
} as const
