/** Texts about the webhook messages that trigger a deployment. */
export const messageTexts = {
  title: 'Webhook',
  hint: 'Each message starts one run, even if it is delivered more than once.',
  from: (sender: string) => `Messages from ${sender}`,
  url: 'Webhook URL',
  here: 'Only this machine can reach 127.0.0.1. Other senders need a public URL:',
  open: 'Open to others',
  example: 'A signed message, sent with curl',
  key: 'key.pem is the sender’s private key.',
  secret: 'SECRET is the secret that the sender shares with this workflow.',
  test: 'Send a test message',
  testHint: 'Sends the trigger’s sample message, which starts a real run.',
  tested: 'The test message was accepted, and its run has started',
  testFailed: 'The test message was rejected',
  throttled: {
    lead: 'Too many webhook requests.',
    text: 'The Runs tab lists those that were rejected. Invalid requests do not use up your sender’s rate limit, but can delay its messages. If your sender did not send them, block them at a proxy.',
  },
  last: {
    title: 'Recent messages',
    failed: 'The messages did not load',
    missing: {
      unwritten:
        'Recent messages are missing from this list, because the database has not stored their entries yet. This is being retried.',
      older: 'Older messages are not listed. Those that were accepted are in the list of runs.',
    },
    columns: { outcome: 'Message', why: 'Result', at: 'Received' },
    outcomes: {
      started: { tone: 'ok', word: 'Accepted', text: 'The message started a run.' },
      repeated: { tone: 'neutral', word: 'Duplicate', text: 'The message was received before, and started no new run.' },
      skipped: { tone: 'idle', word: 'Skipped', text: 'Another run was in progress, so this message’s run was skipped.' },
      greeted: { tone: 'neutral', word: 'Handshake', text: '' },
      refused: { tone: 'bad', word: 'Rejected', text: '' },
    },
    times: (count: string) => `${count} times`,
    isTest: 'test',
    run: 'View run',
  },
} as const
