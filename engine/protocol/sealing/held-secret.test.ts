import { expect, test } from 'vitest'
import { heldSecretOf } from './held-secret'

const owner = `0x${'11'.repeat(20)}`
const held = (terms, hosts = ['a.example']) =>
  heldSecretOf({ name: 'KEY', hosts }, { id: 'ID', owner, terms: { committee: { operators: [] }, ...terms } })

test('simulated workers hold no secret, and operators set one that is not sealed', () => {
  expect(held({ committee: { n: 4 } })).toBeUndefined()
  for (const terms of [{}, { sealed: [{ name: 'OTHER' }] }])
    expect(held(terms)).toEqual({ isSealed: false, command: expect.stringContaining(`secret set KEY --owner ${owner} --host a.example`) })
})

test('a host with other characters is quoted in the command', () => {
  expect(held({}, ["a'b.example"])?.command).toContain("--host 'a'\\''b.example'")
})

test('the command that seals a secret again keeps the approvers and the enclave', () => {
  const sealed = [{ name: 'OTHER' }, { name: 'KEY' }]
  expect(held({ sealed })).toEqual({ isSealed: true, command: expect.stringMatching(/--seal KEY .*--approver none --enclave off$/) })
  expect(held({ sealed, approvers: {}, enclave: {} })?.command).toMatch(/--approvals M --enclave POLICY_FILE$/)
})
