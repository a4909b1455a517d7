import { expect, test } from 'vitest'
import { unprotectedSealWarnings } from './seals'

const hash = `0x${'11'.repeat(32)}` as const
const sealed = [{ name: 'API_KEY', hosts: ['api.example.com'], hash }]
const approvers = { threshold: 1, keys: [hash] }

test('only the version that adds or changes the approvers of a deployment with seals is told to rotate the key', () => {
  expect(unprotectedSealWarnings({ approvers }, { sealed })).toMatchObject([
    { code: 'seal_without_approvers', remedy: expect.stringMatching(/replace the key at its source.*--seal API_KEY/) },
  ])
  expect(unprotectedSealWarnings({ approvers }, { sealed, approvers: { threshold: 1, keys: [`0x${'22'.repeat(32)}`] } })).toMatchObject([
    { message: expect.stringContaining('the former approvers’ keys') },
  ])
  expect(unprotectedSealWarnings({}, { sealed })).toEqual([])
  for (const running of [undefined, {}, { approvers, sealed }]) expect(unprotectedSealWarnings({ approvers }, running)).toEqual([])
})
