import { numberToHex } from 'viem'
import { expect, test, vi } from 'vitest'
import * as tokens from '../access/access-token'
import { createCredential } from '../access/credential-rows'
import { stubDatabase } from '../testing/stand-ins.fixture'
import * as rows from './invitation-rows'
import { withdrawNodeInvitation } from './invitations'

const pass = { endedMs: null, tokenId: null, expiresMs: Number.MAX_SAFE_INTEGER }

test.each([
  ['the access token', null, 'withdrawn'],
  ['a member', 'member', 'open'],
])('an invitation by %s is open until the access token changes', async (_, makerId, afterwards) => {
  const token = vi.spyOn(tokens, 'accessToken').mockReturnValue('first')
  const { tokenId } = await createCredential({ pass: { create: async ({ data }) => data } }, { kind: 'node_invitation', makerId })
  const row = { operator: null, pass: { ...pass, tokenId } }
  expect(rows.stateOf(row)).toBe('open')
  token.mockReturnValue('second')
  expect(rows.stateOf(row)).toBe(afterwards)
})

test.each([
  [null, ['ended', 'withdrawn']],
  ['node', ['node_invitation_invalid']],
])('only an unused invitation can be withdrawn: its operator is %s', async (operator, expected) => {
  const steps = []
  const row = { owner: numberToHex(1, { size: 20 }), needs: { chains: [], secrets: [] }, operator, pass }
  stubDatabase({ nodeInvitation: { findUnique: async () => row }, pass: { updateMany: async () => steps.push('ended') } })
  vi.spyOn(rows, 'withInvitationLock').mockImplementation((change) => change())
  const { state, code } = await withdrawNodeInvitation({ params: { id: 'a' } }).catch((error) => error)
  expect([...steps, state ?? code]).toEqual(expected)
})
