import { expect, test } from 'vitest'
import { fieldsOfChoice } from './retries'

const remedy = 'Grant the job. Once the report has expired, you can have the call signed again.'

test.each([
  [{ kind: 'sign_stored' }, {}],
  [
    { kind: 'sign_stored', warning: { reason: 'It was made.', remedy: 'Look.' } },
    { needsDeclaration: true, remedy: 'Grant the job. It was made. Look.' },
  ],
  [{ kind: 'read_again' }, { readsAgain: true, remedy: expect.stringMatching(/^Grant the job\. A retry reads the source again/) }],
  [
    { kind: 'refused', reason: 'No.', remedy: 'Run it.' },
    { canRetry: false, remedy: 'Grant the job. No. Run it.' },
  ],
])('an item of an earlier release says what its retry does: %j', (choice, fields) => {
  expect(fieldsOfChoice(choice, remedy)).toEqual(fields)
})
