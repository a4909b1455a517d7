import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { evidenceSchema } from './evidence'

const read = (name: string) => JSON.parse(readFileSync(`e2e/released/528ff69b/${name}.json`, 'utf8'))
const RETRY = read('evidence-retry').run.act
const retryWith = (fields) => (file) => Object.assign(file.run, { act: { ...RETRY, act: { ...RETRY.act, ...fields } } })
const carryState = ({ act }) => Object.assign(act.terms, { carriesState: true })

// Released verifiers refuse a field that they do not know, so a new field needs the format that names its features.
test.each([
  ['a plain retry', retryWith({}), [true, true, true]],
  ['a late payday', retryWith({ paydayMs: 1 }), [false, false, true]],
  ['a call that is declared unpaid', retryWith({ unpaid: true }), [false, false, true]],
  ['due rows', (file) => Object.assign(file.run, { dueRows: { pay: [0] } }), [false, false, true]],
  ['terms that carry state', (file) => carryState(file.deployment.signedAct), [false, false, true]],
])('of the formats 5, 7 and 8, those that can hold %s are as released verifiers expect', (_, change, accepted) => {
  const files = ['evidence-retry', 'evidence-approvers', 'interrupted/evidence-release'].map(read)
  for (const file of files) change(file)
  expect(files.map((file) => evidenceSchema.safeParse(file).success)).toEqual(accepted)
})

test('only format 8 can hold a key change whose terms carry state', () => {
  const files = ['evidence-approvers', 'interrupted/evidence-release'].map(read)
  for (const file of files) carryState(file.deployment.keyChanges[0])
  expect(files.map((file) => evidenceSchema.safeParse(file).success)).toEqual([false, true])
})
