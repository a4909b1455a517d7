import { expect, test } from 'vitest'
import { evidenceNeedsOf } from './features'

const grouped = { chains: { 'eip155:1': { group: true } } }

test.each([
  [[{}], undefined, 0, []],
  [[{ chains: { 'eip155:1': {} } }], undefined, 0, []],
  [[grouped], undefined, 6, []],
  [[grouped, { approvers: {} }], undefined, 7, []],
  [[{ enclave: {} }], undefined, 7, []],
  [[{ sealed: {} }], undefined, 7, []],
  [[grouped], 30_000, 8, ['group-gas']],
])('the terms %j with the gas per feed %s need the format %i and list %j', (terms, gasPerFeed, format, features) => {
  expect(evidenceNeedsOf(terms, { targets: { write: [{ gasPerFeed }] } })).toEqual({ format, features })
})

test.each([
  [{}, { isLatePayday: true }, 'late-paydays'],
  [{}, { isRereading: true }, 'rereadings'],
  [{}, { declaresUnpaid: true }, 'unpaid-calls'],
  [{}, { hasPayList: true }, 'pay-lists'],
  [{}, { hasPersonalSignature: true }, 'personal-signatures'],
  [{ carriesState: true }, {}, 'carried-state'],
])('the terms %j and a run with %j need %s', (terms, run, feature) => {
  expect(evidenceNeedsOf([terms], { targets: {}, ...run })).toEqual({ format: 8, features: [feature] })
})
