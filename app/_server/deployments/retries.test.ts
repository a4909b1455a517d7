import { expect, test } from 'vitest'
import { stubInstallation } from '../testing/stand-ins.fixture'
import { retryFieldsOf } from './retries'

const id = `0x${'01'.repeat(32)}` as const
const released = {
  runId: id,
  slot: 0,
  canRetry: true,
  remedy: 'Grant the job. Once the report has expired, you can have the call signed again.',
}

test.each([
  [{ kind: 'sign_stored' }, {}],
  [{ kind: 'read_again' }, { readsAgain: true, remedy: expect.stringMatching(/^Grant the job\. A retry reads the source again/) }],
  [
    { kind: 'refused', reason: 'No.', remedy: 'Run it.' },
    { canRetry: false, remedy: 'Grant the job. No. Run it.' },
  ],
])('an item of an earlier release says what its retry does: %j', async (choice, fields) => {
  stubInstallation({ chooseRetry: async () => choice })
  expect(await retryFieldsOf(id, released)).toEqual(fields)
})
